import { join } from "node:path";
import { StartFailure } from "#infra/local/errors.ts";
import { readSendingState } from "../../backup/sending-state.ts";
import { assertFolderUsable } from "../../data-folder/data-folder.ts";
import { assertOwnData, readSystemId } from "../../data-folder/system-id.ts";
import { wasFolderUsed } from "../../data-folder/used-folder.ts";
import { type Machine, paths } from "./machine.ts";
import type { Settings } from "./settings-file.ts";
import { askYesOrNo, type Terminal } from "./terminal.ts";

/**
 * `lost` has no data and is not known to be new. `held` is restored and not yet live. `moved` has live data, but its
 * service is disabled.
 */
export type SystemState = "held" | "live" | "lost" | "moved" | "new";

export type Operator = { readonly terminal: Terminal | undefined; readonly isDeclaredNew: boolean };

export async function findSystemState(machine: Machine, saved: Settings, operator: Operator): Promise<SystemState> {
  if (findStartedSystemId(machine) === undefined) return (await isNewSystem(machine, saved, operator)) ? "new" : "lost";

  const dataDir = join(machine.root, paths.data);
  assertFolderUsable(dataDir);
  assertOwnData(dataDir, saved);

  const sending = readSendingState(dataDir);
  if (sending === "held") return "held";
  if (sending === "declared") return "live";

  // Setup enables the service before its first start, so only a person can have disabled it since.
  const { isOk: isEnabled } = await machine.run("systemctl", "is-enabled", "suy-ton");
  return isEnabled ? "live" : "moved";
}

/** A first start that failed may leave keys, but no data that `SYSTEM_ID` would accept. */
export function findStartedSystemId({ root }: Machine): string | undefined {
  const dataDir = join(root, paths.data);
  const id = readSystemId(dataDir);
  return id !== undefined && wasFolderUsed(dataDir) ? id : undefined;
}

async function isNewSystem(machine: Machine, saved: Settings, { terminal, isDeclaredNew }: Operator): Promise<boolean> {
  const evidence = describeEarlierSystem(machine, saved);
  if (evidence !== undefined && isDeclaredNew) {
    throw new StartFailure(
      `this system is not new, because ${evidence}: run setup without --new, and restore the data by "Recover" in the manual; nothing was changed`,
    );
  }
  if (evidence !== undefined) return false;
  if (isDeclaredNew || !terminal) return isDeclaredNew;

  return askYesOrNo(
    terminal,
    "This machine has no data. If it replaces a server or a lost disk, answer no.\nIs this a new system, which has never been used?",
  );
}

export function describeEarlierSystem({ root }: Machine, { SYSTEM_ID }: Settings): string | undefined {
  if (SYSTEM_ID) return `SYSTEM_ID in ${paths.settings} names system ${SYSTEM_ID}`;
  const id = readSystemId(join(root, paths.backup));
  return id === undefined ? undefined : `${paths.backup} holds a backup of system ${id}`;
}
