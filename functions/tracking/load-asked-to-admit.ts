import type { AskedToAdmit } from "#functions/nominations/dossier/view/unlisted.page.tsx";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { canContactHolder } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadJoinRecord } from "#functions/registry/join/join-approval.ts";
import { type AskedPerson, loadAsked } from "#functions/who-may-act/asked/load-asked.ts";
import { joinWork } from "#functions/work/registry/join-work.rules.ts";
import type { NominationStatus } from "./status.rules.ts";

/** Loads who is asked to confirm a dossier's unit. Undefined unless the unit waits to join the registry. */
export async function loadAskedToAdmit(
  deps: Pick<Deps, "clock" | "registry">,
  viewer: Viewer,
  { nomination, owner }: NominationStatus,
): Promise<AskedToAdmit | undefined> {
  const isWaiting = owner.joining !== undefined && owner.joining.answer === undefined;
  if (!isWaiting) return undefined;

  const [work] = joinWork(await loadJoinRecord(deps, owner), deps.clock.now());
  if (!work) return undefined;

  const { responsible, successors } = await loadAsked(deps, work);
  const toContact = ({ person: { name, phone }, role }: AskedPerson) => ({
    name,
    phone: canContactHolder(viewer, nomination, role) ? phone : undefined,
  });
  return { responsible: responsible.map(toContact), successors: successors.map(toContact) };
}
