import { transform } from "esbuild";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";

type AssetModule = { readonly path: string; readonly text: string };

type Asset = { readonly key: string; readonly path: string; readonly bytes: Uint8Array };

const root = new URL("../../", import.meta.url);
const fontFolder = "node_modules/@fontsource/be-vietnam-pro/files/be-vietnam-pro";
const fonts = {
  "regular-vietnamese": "vietnamese-400-normal",
  "regular-latin": "latin-400-normal",
  "semibold-vietnamese": "vietnamese-600-normal",
  "semibold-latin": "latin-600-normal",
} as const;

/**
 * What `functions/platform/assets` shall hold: one module with the addresses, small enough for every
 * page, and one with the bytes for the one route that shows them. Names carry a digest, so a browser
 * may keep what it has for ever.
 */
export const generateAssetModules = async (): Promise<readonly AssetModule[]> => {
  const fontAssets = await Promise.all(
    Object.entries(fonts).map(async ([name, file]) =>
      createAsset(name, "woff2", await readFile(new URL(`${fontFolder}-${file}.woff2`, root))),
    ),
  );
  const assets = [
    createAsset("stylesheet", "css", await buildStylesheet(fontAssets)),
    createAsset("upload", "js", await minifyFile("functions/platform/assets/upload.js", "js")),
    createAsset("compare", "js", await minifyFile("functions/platform/assets/compare.js", "js")),
    createAsset("back", "js", await minifyFile("functions/platform/assets/back.js", "js")),
    createAsset("passkey", "js", await minifyFile("functions/platform/assets/passkey.js", "js")),
    createAsset("icon", "svg", await readFile(new URL("functions/platform/assets/icon.svg", root))),
    ...fontAssets,
  ];
  return [
    { path: "functions/platform/assets/paths.ts", text: renderPathsModule(assets) },
    { path: "functions/platform/assets/contents.ts", text: renderContentsModule(assets) },
  ];
};

const createAsset = (name: string, extension: string, bytes: Uint8Array): Asset => {
  const digest = createHash("sha256").update(bytes).digest("hex").slice(0, 12);
  const key = name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  return { key, path: `/assets/${name}.${digest}.${extension}`, bytes };
};

const minifyFile = async (file: string, loader: "css" | "js", change = (text: string) => text) => {
  const source = change(await readFile(new URL(file, root), "utf8"));
  const { code } = await transform(source, { loader, minify: true, legalComments: "none" });
  return Buffer.from(code);
};

const buildStylesheet = (fontAssets: readonly Asset[]) =>
  minifyFile("functions/platform/assets/style.css", "css", (source) =>
    fontAssets.reduce((text, { path }) => {
      const plain = path.replace("/assets/", "").replace(/\.\w+\.woff2$/, ".woff2");
      return text.replaceAll(`url("${plain}")`, `url("${path}")`);
    }, source),
  );

const generatedHeader =
  "// Made by `npm run assets` from functions/platform/assets and the font package. Do not edit.\n";

const renderPathsModule = (assets: readonly Asset[]) =>
  `${generatedHeader}
/** Where the browser finds the stylesheet, the script, the icon and the fonts. */
export const assetPaths = {
${assets.map(({ key, path }) => `  ${key}: "${path}",\n`).join("")}} as const;
`;

const renderContentsModule = (assets: readonly Asset[]) =>
  `${generatedHeader}
/** What lies at each address, base64. */
export const assetContents: Readonly<Record<string, string>> = {
${assets.map(({ path, bytes }) => `  "${path}":\n    "${Buffer.from(bytes).toString("base64")}",\n`).join("")}};
`;
