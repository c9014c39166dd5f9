import { IssuedPaper } from "../../../schemas/decision.ts";
import type { PaperReader } from "../../ports/decisions.ts";
import { startEffort, usualLimits } from "../inspection/effort.ts";
import { findObjects, unpackStream } from "../inspection/pdf-objects.ts";
import { isNamed } from "../inspection/pdf-reader.ts";

/** Reads the data that the drawing of a decision attaches to it. */
export const readPaper: PaperReader = (pdf) => {
  try {
    const effort = startEffort(usualLimits);
    const { streams } = findObjects(Buffer.from(pdf.buffer, pdf.byteOffset, pdf.length), effort);
    const attached = streams.filter(({ dictionary }) =>
      isNamed(dictionary, "Type", "EmbeddedFile"),
    );
    const [data, ...more] = attached;
    if (!data || more.length > 0) return undefined;
    return IssuedPaper.parse(JSON.parse(unpackStream(data, effort).toString("utf8")));
  } catch {
    // A file that cannot be read says nothing; why does not matter to who asks.
    return undefined;
  }
};
