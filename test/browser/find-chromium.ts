import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

const names = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];

/**
 * Returns the browser that `CHROMIUM` names, or else the first on PATH. `CHROMIUM=none` skips the
 * browser tests. A named browser that does not exist fails them.
 */
export const findChromium = (): string | undefined => {
  const named = process.env["CHROMIUM"] ?? "";
  if (named === "none") return undefined;
  if (named !== "") return named;
  return (process.env["PATH"] ?? "")
    .split(delimiter)
    .flatMap((folder) => names.map((name) => join(folder, name)))
    .find((file) => existsSync(file));
};
