import { open, rename } from "node:fs/promises";

/** Writes a file atomically, through a synced temporary file and a rename, so that a crash never leaves it partial. */
export async function writeDurably(path: string, content: string | Uint8Array, mode = 0o644): Promise<void> {
  const tempPath = `${path}.draft`;
  const file = await open(tempPath, "w", mode);
  try {
    await file.writeFile(content);
    await file.sync();
  } finally {
    await file.close();
  }
  await rename(tempPath, path);
}
