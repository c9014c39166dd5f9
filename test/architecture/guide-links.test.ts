import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");
const guides = globSync(["README.md", "{functions,infra,schemas,test,workflows}/**/*.md"], { cwd: root });

it("links the guides only to files and headings that exist", () => {
  const deadLinks = guides.flatMap((guide) =>
    listRelativeLinks(guide)
      .filter((link) => !leadsSomewhere(guide, link))
      .map((link) => `${guide}: ${link}`),
  );

  expect(guides).toContain(join("infra", "UPGRADING.md"));
  expect(deadLinks).toEqual([]);
});

it("repeats no heading within a guide, because a link would lead to the first", () => {
  const repeats = guides.flatMap((guide) =>
    listAnchors(guide)
      .filter((anchor, index, anchors) => anchors.indexOf(anchor) < index)
      .map((anchor) => `${guide}#${anchor}`),
  );

  expect(repeats).toEqual([]);
});

function listRelativeLinks(guide: string): string[] {
  return readProse(guide).match(/(?<=\]\()[^):]+(?=\))/gu) ?? [];
}

function leadsSomewhere(guide: string, link: string): boolean {
  const [path, anchor] = link.split("#");
  const target = path ? join(dirname(guide), path) : guide;
  if (!existsSync(join(root, target))) return false;

  return anchor === undefined || listAnchors(target).includes(anchor);
}

/** GitHub makes a heading's anchor by dropping its punctuation and joining its words with hyphens. */
function listAnchors(guide: string): string[] {
  const headings = readProse(guide).match(/(?<=^#+ ).+/gmu) ?? [];
  return headings.map((heading) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, "")
      .replaceAll(" ", "-"),
  );
}

function readProse(guide: string): string {
  return readFileSync(join(root, guide), "utf8").replaceAll(/```.*?```/gsu, "");
}
