import { writeFile } from "node:fs/promises";
import { generateAssetModules } from "./asset-modules.ts";

for (const { path, text } of await generateAssetModules()) {
  await writeFile(new URL(`../../${path}`, import.meta.url), text);
  console.log(`${path} (${Math.round(text.length / 1024)} KB)`);
}
