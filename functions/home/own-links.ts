import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { selectCurrentLinks } from "#functions/votes/session/current-links.rules.ts";
import type { TaskRow, Work } from "#functions/who-may-act/asked/task.rules.ts";
import { loadWorkOfLink } from "#functions/work/records/load-linked-work.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import type { WorkDeps } from "#functions/work/records/work-deps.ts";
import { type Link, linkedTaskKinds } from "#schemas/auth/link.ts";

/** Finds the viewer's row that a button names, among those that only a personal link opens. */
export async function findLinkedRow(
  deps: WorkDeps,
  viewer: Viewer,
  form: URLSearchParams,
): Promise<TaskRow | undefined> {
  const { rows } = await loadTasks(deps, viewer);
  return rows.find(
    ({ kind, href, group }) =>
      href === undefined && kind === form.get("task") && (group === undefined || group.key === form.get("subject")),
  );
}

/** Loads only links whose signature holds, so a row written into the table gains nothing. */
export async function loadOwnLinks(
  deps: WorkDeps & Pick<Deps, "links">,
  { person, seats }: Viewer,
  { kind, subject }: Work,
): Promise<Link[]> {
  const purpose = linkedTaskKinds.find((one) => one === (kind === "refusal" ? "seat" : kind));
  const signed = purpose === undefined ? [] : await deps.links.listUnrevoked(subject.id, purpose);
  const own = signed.filter(
    ({ email, expires }) => email.toLowerCase() === person.email.toLowerCase() && expires > deps.clock.now(),
  );
  // An office may have several links to one dossier, and have answered some.
  const open = await mapInBatches(selectCurrentLinks(own, seats), async (link) =>
    (await loadWorkOfLink(deps, link)).length > 0 ? [link] : [],
  );
  return open.flat();
}
