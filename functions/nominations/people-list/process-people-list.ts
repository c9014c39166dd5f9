import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination, NominationSummary } from "#schemas/nominations/nomination.ts";
import type { ListedPerson, PeopleList } from "#schemas/nominations/people-list.ts";
import { isWaiting, type SubmitAttempt } from "#schemas/nominations/submit-attempt.ts";
import type { Instant } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { changeDraft } from "../dossier/change-draft.ts";
import { buildMailsForOfficers, loadHolderName } from "../dossier/recipients.ts";
import { buildNameClaim, loadIndexedNominations } from "../dossier/season-nominations.ts";
import { buildDraftNomination } from "../eligibility/new-nomination.rules.ts";
import { saveDraft } from "../lifecycle/save-nomination.ts";
import { submitDossier } from "../submit/submit-dossier.ts";
import { buildSubmitAttempt, buildSubmitAttemptEvent, digestText } from "../submit/timely-attempt.rules.ts";
import type { PeopleListTarget } from "./check-people.rules.ts";
import { discardRow } from "./discard-row.ts";
import { listDiscardedMail, listSubmittedMail } from "./people-list.mails.ts";
import {
  nominationIdForRow,
  toListedNominee,
  addSharedDocuments,
  judgeListSubmitAttempt,
  sharedDocumentSlots,
  takesFiles,
} from "./people-list.rules.ts";

export type PeopleListDeps = Parameters<typeof submitDossier>[0] & Pick<Deps, "peopleLists">;

type ListJob = Awaited<ReturnType<typeof loadListJob>> & { readonly seat: SubmitAttempt["seat"] };

export async function loadListJob(deps: Pick<Deps, "peopleLists" | "registry">, list: PeopleList) {
  const [season, owner, people, files] = await Promise.all([
    deps.registry.findSeason(list.seasonId),
    deps.registry.findOrganisation(list.ownerId),
    deps.peopleLists.listPeople(list.id),
    deps.peopleLists.listFiles(list.id),
  ]);
  if (!season || !owner)
    throw new NotFound(`Season ${list.seasonId} or organisation ${list.ownerId} of list ${list.id} was not found`);
  const purpose: PeopleListTarget = { season, owner, award: list.award };
  return { list, people, files, purpose, papers: sharedDocumentSlots(list, files) };
}

export const loadListMembers = (
  { nominations, hasher }: Pick<Deps, "hasher" | "nominations">,
  { list, people }: Pick<ListJob, "list" | "people">,
): Promise<Nomination[]> => nominations.findMany(people.map((person) => nominationIdForRow(hasher, list, person)));

/** Number of people processed between saves of the list's progress. */
const batchSize = 24;

/**
 * Drafts, submits or withdraws the nominations of a people list, depending on its state, until done or out of time.
 * Idempotent: no person is nominated twice, and an officer's edits are preserved.
 */
export async function processPeopleList(
  deps: PeopleListDeps,
  job: ListJob,
  isOutOfTime: () => boolean,
): Promise<PeopleList> {
  const { season, owner } = job.purpose;
  const isSubmitting = job.list.state === "submitted" && job.list.done < job.people.length;
  const nominated = isSubmitting ? await loadIndexedNominations(deps, season, owner.id) : [];
  let { list } = job;
  while (list.done < job.people.length && !isOutOfTime()) {
    const people = job.people.slice(list.done, list.done + batchSize);
    const batch = { ...job, list, people, nominated, seat: list.press?.seat ?? job.seat };
    if (list.state === "discarded")
      await mapInBatches(people, (person) =>
        discardRow(deps, nominationIdForRow(deps.hasher, list, person), batch.seat),
      );
    else await (list.state === "submitted" ? submitDrafts : createDrafts)(deps, batch);
    const done = list.done + people.length;
    const isFinished = done === job.people.length && !takesFiles(list);
    const mails = isFinished ? await buildResultMails(deps, { ...job, list }) : [];
    const next = { ...list, done, ...(isFinished && { press: undefined, rowDigests: undefined }) };
    list = await savePeopleList(deps, next, mails);
  }
  return list;
}

async function buildResultMails(deps: PeopleListDeps, job: ListJob): Promise<Mail[]> {
  const members = await loadListMembers(deps, job);
  const first = members.find(({ state }) => state === "in-stage") ?? members[0];
  if (!first) return [];
  const holder = await loadHolderName(deps, first);
  const result = { listId: job.list.id, members };
  return buildMailsForOfficers(deps, first, (context) =>
    job.list.state === "discarded" ? listDiscardedMail(context, result) : listSubmittedMail(context, holder, result),
  );
}

/**
 * Saves a people list with its emails and returns it. After a write conflict, returns the stored list instead and sends
 * nothing, since the page and the sweep may finish one list at once.
 */
async function savePeopleList(
  { mailer, peopleLists }: Pick<Deps, "mailer" | "peopleLists">,
  list: PeopleList,
  mails: readonly Mail[],
): Promise<PeopleList> {
  try {
    const saved = await peopleLists.save(list, [], mails);
    await mailer.sendQueued(...mails);
    return saved;
  } catch (error) {
    const stored = await peopleLists.find(list.id);
    if (error instanceof StaleWrite && stored) return stored;
    throw error;
  }
}

async function createDrafts(deps: PeopleListDeps, { list, people, seat, purpose }: ListJob): Promise<void> {
  const home = await findResponsibleAlliance(deps, purpose.owner);
  if (!home) throw new NotFound(`No alliance was found for organisation ${purpose.owner.id}`);
  const by = { actor: actorFromSeat(seat), at: deps.clock.now() };
  await mapInBatches(people, async (person) => {
    const { achievements, earlierAwards, merit } = person;
    const { id: listId, seasonId, award, ownerId } = list;
    const created = buildDraftNomination(
      {
        id: nominationIdForRow(deps.hasher, list, person),
        listId,
        seasonId,
        award,
        ownerId,
        ...home,
        nominee: toListedNominee(person, ownerId),
        achievements,
        earlierAwards,
        ...(merit !== undefined && { merit }),
      },
      by,
    );
    // The whole list shares one timestamp, so that pagination can skip past it.
    await tryWrite(
      saveDraft(deps, {
        ...created,
        after: { ...created.after, createdAt: list.at },
        exclusive: buildNameClaim(purpose.season, created.after),
      }),
    );
  });
}

/** Submits every remaining draft. A draft that cannot be submitted is left as it is, and its page shows why. */
async function submitDrafts(
  deps: PeopleListDeps,
  job: ListJob & { readonly nominated: readonly NominationSummary[] },
): Promise<void> {
  const { list, people, papers, seat, nominated } = job;
  const submitOne = async (person: ListedPerson) => {
    const nominationId = nominationIdForRow(deps.hasher, list, person);
    const textDigest = list.rowDigests?.[person.row];
    const isAsPressed = (row: Nomination) => textDigest === undefined || digestText(deps.hasher, row) === textDigest;
    const { nomination } = await changeDraft(deps, nominationId, async (current) => {
      if (current.state !== "draft") return undefined;
      const at = deps.clock.now();
      const change = addSharedDocuments(current, await deps.nominations.listFiles(nominationId), { papers, at });
      const press =
        isAsPressed(current) && !isWaiting(current.press) ? buildRowSubmitAttempt(job, textDigest, at) : undefined;
      if (!press || current.press?.at === press.at) return change;
      const event = buildSubmitAttemptEvent(press.at, { actor: actorFromSeat(seat), at });
      return { ...change, after: { ...current, press, updatedAt: at }, events: [...(change?.events ?? []), event] };
    });
    // Until the workflow has opened a stage, an earlier attempt may have been interrupted.
    if (nomination.visit > 0 || !isAsPressed(nomination) || isWaiting(nomination.press)) return undefined;
    const seenVersion = nomination.version;
    return (await submitDossier(deps, { nominationId, seat, seenVersion, listNominations: nominated })).outcome;
  };
  // The page and the sweep may work on one row at once, and the receipt must not miss it.
  await mapInBatches(people, async (person) => (await submitOne(person)) === "changed-meanwhile" && submitOne(person));
}

/** From the closing day on, each draft gets the list's timely attempt, and a day of grace if it is refused. */
function buildRowSubmitAttempt(
  { list, files, seat, purpose }: ListJob,
  textDigest: string | undefined,
  now: Instant,
): SubmitAttempt | undefined {
  const { closes } = purpose.season;
  const status = judgeListSubmitAttempt(list, files, now);
  if (!status?.counts || toLocalDate(now) < closes || toLocalDate(status.pressedAt) > closes) return undefined;
  return {
    ...buildSubmitAttempt(seat, status.pressedAt, files),
    ...(textDigest !== undefined && { textDigest }),
    stoppedAt: now,
  };
}
