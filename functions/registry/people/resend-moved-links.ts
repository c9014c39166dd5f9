import type { Link } from "../../../schemas/auth/link.ts";
import type { Person, PersonRole } from "../../../schemas/registry/registry.ts";
import { resentLinkMail } from "../../auth/resent-link.mails.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import type { Deps } from "../../ports/deps.ts";
import { selectCurrentLinks } from "../../work/records/current-links.rules.ts";
import { loadWorkOfLink } from "../../work/records/load-linked-work.ts";
import type { WorkDeps } from "../../work/records/work-deps.ts";
import { rowTitle } from "../../work/row-text.rules.ts";
import { groupTasks, listRequests } from "../../work/task.rules.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";

export type ResendDeps = WorkDeps & Pick<Deps, "hasher" | "links" | "mailer" | "publicUrl">;

/**
 * Emails a person new links for the open tasks whose links went to their former address. A member's
 * own ballot is left to `inviteAtNewAddress`. `occasion` is the idempotency key.
 */
export async function resendMovedLinks(
  deps: ResendDeps,
  person: Person,
  formerEmail: string,
  occasion: string,
): Promise<void> {
  const now = deps.clock.now();
  const [sent, seats] = await Promise.all([
    deps.taskSources.listLinksSentTo(formerEmail, now),
    deps.registry.listSeatsByPerson(person.id, toLocalDate(now)),
  ]);
  const moved = selectCurrentLinks(sent, seats).filter(
    ({ personId, purpose, deputyFor }) =>
      personId === person.id && (purpose !== "ballot" || deputyFor !== undefined),
  );
  await resendLinks(deps, person, moved, occasion);
}

/** Reviews, ballots, ties and pledges have their own ways to a seat's holder. */
const requestPurposes: readonly Link["purpose"][] = ["facts", "question", "scores"];

/** Emails a person whose seat moves to a successor new links for that seat's open requests. Idempotent. */
export async function resendLinksOfSeat(
  deps: ResendDeps,
  person: Person,
  seat: PersonRole,
  organisationId: string,
): Promise<void> {
  const sent = await deps.taskSources.listLinksSentTo(person.email, deps.clock.now());
  const open = selectCurrentLinks(sent, [seat]).filter(({ purpose }) =>
    requestPurposes.includes(purpose),
  );
  await resendLinks(deps, person, open, organisationId, { organisationId });
}

async function resendLinks(
  deps: ResendDeps,
  person: Person,
  links: readonly Link[],
  occasion: string,
  changes: Partial<Pick<Link, "organisationId">> = {},
): Promise<void> {
  const now = deps.clock.now();
  await mapInBatches(links, async ({ subjectId, purpose, hash }) => {
    // Only a link whose signature holds is copied.
    const signed = await deps.links.listUnrevoked(subjectId, purpose);
    const link = signed.find((candidate) => candidate.hash === hash);
    if (!link) return;
    const work = await loadWorkOfLink(deps, link);
    const [row] = groupTasks(
      work.flatMap((one) => listRequests(one, now)),
      now,
    );
    if (!row) return;
    const id = `link-moved-${deps.hasher(`${occasion} ${hash}`).slice(0, 32)}`;
    const title = rowTitle(row, "vi");
    const facts = { id, publicUrl: deps.publicUrl, name: person.name, title };
    await deps.mailer.send({
      ...resentLinkMail({ ...facts, due: row.deadline?.due }, { ...link, ...changes }),
      subject: `Đường dẫn mới – ${title}`.slice(0, 200),
    });
  });
}
