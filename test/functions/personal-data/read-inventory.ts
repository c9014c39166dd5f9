import { readFileSync } from "node:fs";
import { join } from "node:path";

const path = join(import.meta.dirname, "../../../functions/personal-data/INVENTORY.md");

export const inventory = readFileSync(path, "utf8")
  .split("\n")
  .filter((line) => line.startsWith("| `"))
  .flatMap((line) => {
    const [kinds = "", personalData = "", exported = "", fate = ""] = line
      .split("|")
      .slice(1)
      .map((cell) => cell.trim());
    return [...kinds.matchAll(/`([^`]+)`/gu)].map(([, kind = ""]) => ({
      kind,
      pattern: new RegExp(`^${kind.replaceAll("*", ".*")}$`, "su"),
      personalData,
      exported,
      fate,
    }));
  });

/** `key` is an object's key, or a row's `PK/SK`. */
export const findKind = (key: string) => inventory.find(({ pattern }) => pattern.test(key));
