import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";

it("gives the fonts to exactly the functions that draw a PDF", () => {
  const specs = Object.entries<FunctionSpec>(manifest);
  // Handlers that draw the same document share their list of providers in a file beside them.
  const withNeighbours = (path: string) => [
    path,
    ...[...readFileSync(path, "utf8").matchAll(/(?:Providers|Dependencies)[^;]*from "(\.\/[^"]+)"/gu)].map(
      ([, name = ""]) => join(dirname(path), name),
    ),
  ];
  const drawsPdf = (path: string) =>
    withNeighbours(path).some((file) => /providers\.draw(?!Code)[A-Z]/u.test(readFileSync(file, "utf8")));
  const drawing = specs.filter(([, { entry, routes = {} }]) => [entry ?? Object.values(routes)].flat().some(drawsPdf));
  const withFonts = specs.filter(([, { env }]) => env.includes("FONTS_FOLDER"));
  expect(withFonts.map(([name]) => name)).toEqual(drawing.map(([name]) => name));
});
