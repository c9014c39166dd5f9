import { statSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { readTextFile, writeFileAtomically } from "../data-folder/state-files.ts";

/** `declared`: the operator has declared a copy live, and the host has yet to act on it. */
const SendingState = z.enum(["live", "held", "declared"]);
export type SendingState = z.infer<typeof SendingState>;

const statePath = (folder: string) => join(folder, "sending.txt");

/** The inode survives renaming and moving within a file system, but not copying. */
const identifyFolder = (folder: string) => String(statSync(folder, { bigint: true }).ino);

/** Stores whether the data in this very folder may send emails and call webhooks. */
export function writeSendingState(folder: string, state: SendingState): void {
  writeFileAtomically(statePath(folder), `${state} ${identifyFolder(folder)}`);
}

/** Returns the stored state: `held` if the folder is a copy, undefined if it has none yet. */
export function readSendingState(folder: string): SendingState | undefined {
  const text = readTextFile(statePath(folder));
  if (text === undefined) return undefined;
  const [state, folderId] = text.trim().split(" ");
  return folderId === identifyFolder(folder) ? SendingState.catch("held").parse(state) : "held";
}
