import { decorationArtifact, type ArtifactTag, type StructureTag } from "../file/tag.ts";
import { createTextWriter } from "../shaping/text-operators.ts";
import type { PageSize } from "./measures.ts";
import { formatPdfNumber, type SignatureField, type Pen, type SharedPdfResources } from "./pen.ts";

/**
 * Creates a pen that collects drawing operators into one tagged content stream. With `isPage` false, it draws an
 * untagged form XObject that several pages share.
 */
export function createPagePen(pageSize: PageSize, shared: SharedPdfResources, isPage = true): Pen {
  const { font, drawing } = shared;
  const operators: string[] = [];
  const marks: StructureTag[] = [];
  const fields: SignatureField[] = [];
  let currentTag: StructureTag | ArtifactTag = decorationArtifact;
  let openTag: StructureTag | ArtifactTag | undefined;
  /** The distance from the top edge to the origin of the PDF coordinates. */
  let base = isPage ? pageSize.height : 0;

  const toPdfY = (y: number) => base - y;

  const closeMarkedContent = () => {
    if (openTag) operators.push("EMC");
    openTag = undefined;
  };

  const write = (content: string) => {
    if (isPage && openTag !== currentTag) {
      closeMarkedContent();
      operators.push(
        currentTag.role === "Artifact" ? beginArtifact(currentTag) : beginTagged(currentTag, marks.length),
      );
      if (currentTag.role !== "Artifact") marks.push(currentTag);
      openTag = currentTag;
    }
    operators.push(content);
  };

  const withTag: Pen["withTag"] = (tag, draw) => {
    const before = currentTag;
    currentTag = tag;
    draw();
    currentTag = before;
  };

  const drawShared: Pen["drawShared"] = (key, top, draw) => {
    const name = drawing(key, () => {
      const inner = createPagePen(pageSize, shared, false);
      draw(inner);
      return inner;
    });
    const lower = formatPdfNumber(toPdfY(top));
    write(lower === "0" ? `/${name} Do` : `q 1 0 0 1 0 ${lower} cm /${name} Do Q`);
  };

  const drawGrid = (edges: readonly number[], top: number, bottom: number) => {
    const [high, low] = [formatPdfNumber(toPdfY(top)), formatPdfNumber(toPdfY(bottom))];
    const [left, right] = [formatPdfNumber(edges[0] ?? 0), formatPdfNumber(edges.at(-1) ?? 0)];
    const across = [high, low].map((y) => `${left} ${y} m ${right} ${y} l`);
    const down = edges.map((x) => `${formatPdfNumber(x)} ${high} m ${formatPdfNumber(x)} ${low} l`);
    write(`0.5 w ${[...across, ...down].join(" ")} S`);
  };

  return {
    pageSize,
    toPdfY,
    marks,
    fields,
    withTag,

    content: () => {
      closeMarkedContent();
      return operators.join("\n");
    },

    withOrigin: (top, draw) => {
      const before = base;
      closeMarkedContent();
      operators.push(`q 1 0 0 1 0 ${formatPdfNumber(toPdfY(top))} cm`);
      base = top;
      draw();
      base = before;
      closeMarkedContent();
      operators.push("Q");
    },

    drawShared,

    withColour: (colour, draw) => {
      closeMarkedContent();
      operators.push(`q ${colour} rg`);
      draw();
      closeMarkedContent();
      operators.push("Q");
    },

    drawText: (words, x, baseline, { extraSpacing = 0, continues = false } = {}) => {
      const writer = createTextWriter(font);
      words.forEach(({ text, style, size, spaced }, index) => {
        if (index > 0 && spaced) {
          writer.write(" ", style, size);
          if (extraSpacing > 0) writer.move((extraSpacing * 1000) / size);
        }
        writer.write(text, style, size);
        // An invisible trailing space stops screen readers from joining two words across lines.
        if (continues && index === words.length - 1) writer.write(" ", style, size);
      });
      write(`BT ${formatPdfNumber(x)} ${formatPdfNumber(toPdfY(baseline))} Td ${writer.finish()} ET`);
    },

    drawLine: (x1, y1, x2, y2, width = 0.5) => {
      const from = `${formatPdfNumber(x1)} ${formatPdfNumber(toPdfY(y1))} m`;
      write(`${formatPdfNumber(width)} w ${from} ${formatPdfNumber(x2)} ${formatPdfNumber(toPdfY(y2))} l S`);
    },

    drawGrid: (edges, top, bottom) => {
      // Table rows differ only in height, so their borders are shared between rows.
      const height = bottom - top;
      if (!isPage) drawGrid(edges, top, bottom);
      else {
        drawShared(`grid ${edges.join(" ")} ${formatPdfNumber(height)}`, top, (sharedPen) => {
          sharedPen.drawGrid(edges, 0, height);
        });
      }
    },

    raw: (content) => {
      write(`q ${content} Q`);
    },

    rotatedText: (text, style, size, { x, y, angle }) => {
      const [cos, sin, back] = [Math.cos(angle), Math.sin(angle), -Math.sin(angle)].map((part) =>
        formatPdfNumber(part, 4),
      );
      const matrix = [cos, sin, back, cos, formatPdfNumber(x), formatPdfNumber(y), "Tm"].join(" ");
      const writer = createTextWriter(font);
      writer.write(text, style, size);
      return `BT ${matrix} ${writer.finish()} ET`;
    },

    addSignatureField: (area, alt) => {
      fields.push({ area, tag: { role: "Form", alt } });
    },
  };
}

const beginTagged = ({ role }: StructureTag, id: number) => `/${role} <</MCID ${id}>> BDC`;

const beginArtifact = ({ kind }: ArtifactTag) =>
  kind === undefined ? "/Artifact BMC" : `/Artifact <</Type /${kind}>> BDC`;
