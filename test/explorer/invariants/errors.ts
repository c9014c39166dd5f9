import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { World } from "../world/world.ts";

/** Returns a function that reports failed workflows, and the errors that were logged since its last call. */
export function watchErrors(world: World) {
  const path = join(world.host.folder, "logs", "functions.jsonl");
  const failed = new Set<string>();
  let offset = 0;

  const readNewLines = (): string => {
    if (!existsSync(path)) return "";
    const { size } = statSync(path);
    if (size === offset) return "";
    const wasRotated = size < offset;
    const rest = readFileSync(wasRotated ? `${path}.old` : path).toString("utf8", offset);
    offset = size;
    return wasRotated ? rest + readFileSync(path, "utf8") : rest;
  };

  return () => {
    for (const { name, status } of world.host.executions()) {
      if (["RUNNING", "SUCCEEDED"].includes(status) || failed.has(name)) continue;
      failed.add(name);
      world.fail("no failed workflow", `${name.split("-")[0]} ${status}`, `${name} ended ${status}`);
    }
    for (const line of readNewLines().split("\n")) {
      if (!line.includes("ERROR") || world.cutOffs.isAboutDeadRequest(line)) continue;
      const { name, level, text }: Record<"name" | "level" | "text", string> = JSON.parse(line);
      if (level === "ERROR") world.fail("no logged error", name, `${name}: ${text.slice(0, 900)}`);
    }
  };
}
