import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

const names = ["chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"];

/**
 * The browser that `CHROMIUM` names, or else the first one on the path. `CHROMIUM=none` leaves the
 * browser tests out. A named browser that does not exist fails those tests instead.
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
