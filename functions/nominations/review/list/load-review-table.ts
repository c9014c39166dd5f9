import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { awaitsReview, selectReviewCounts, sumCounts, toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { compareNominees } from "#schemas/values/name-order.ts";
import { isHandOver } from "#schemas/values/wait.ts";
import { loadConcerns } from "../../concerns/load-concerns.ts";
import { sharedDocumentSlots, submittedListId } from "../../people-list/people-list.rules.ts";
import { findListedRepeats } from "../../repeats/find-repeats.ts";
import { loadReviewingSeats } from "../../stages/pending-work.ts";
import type { PendingStage } from "../../stages/waiting.rules.ts";
import { findMoveReason, type ListReviewContent } from "../review-content.rules.ts";
import { isHeldBy, loadListForReviewer } from "./load-list-for-reviewer.ts";
import { buildQueueRows, findSeparateReason, parseTablePath } from "./review-queue.rules.ts";

type TableDeps = Pick<Deps, "clock" | "hasher" | "nominations" | "peopleLists" | "registry">;

export const reviewsPerPage = 60;

/** Each costs the page two requests. */
const maxListsRead = 4;

/** What a table's address names: an alliance's reviews at a seat, or a people list. */
export type TableScope = Pick<ListReviewContent, "name" | "nextTable" | "total"> & {
  readonly seats: readonly PersonRole[];
  /** Set for a people list. */
  readonly members?: readonly Nomination[];
  readonly loadPage: (
    cursor: string | undefined,
  ) => Promise<{ readonly items: readonly Nomination[]; readonly next?: string | undefined }>;
};

/** Throws `NotFound` if the address is not this reviewer's. */
export async function loadTableScope(deps: TableDeps, link: Link, path: string): Promise<TableScope> {
  const seats = await loadReviewingSeats(deps, link.personId);
  const table = parseTablePath(path, seats);
  if (!table) return loadListScope(deps, link, path);
  const { seat, allianceId } = table;
  const [alliance, counts] = await Promise.all([
    deps.registry.findOrganisation(allianceId),
    deps.nominations.countOpen(seats),
  ]);
  if (!alliance?.kind.endsWith("-alliance")) throw new NotFound(`Alliance ${allianceId} was not found`);
  const rows = buildQueueRows(selectReviewCounts(counts, seats));
  const index = rows.findIndex((row) => row.path === path);
  return {
    seats,
    name: alliance.kind === "provincial-alliance" ? alliance.province : alliance.name,
    total: sumCounts(rows[index]?.counts ?? []),
    nextTable: rows[index + 1]?.path,
    loadPage: (cursor) => deps.nominations.listReviewsOfAlliance(seat, allianceId, { limit: reviewsPerPage, cursor }),
  };
}

async function loadListScope(deps: TableDeps, link: Link, listId: string): Promise<TableScope> {
  const { list, all, seats } = await loadListForReviewer(deps, link, listId);
  const owner = await deps.registry.findOrganisation(list.ownerId);
  const members = all.toSorted((a, b) => compareNominees(a.nominee, b.nominee));
  return {
    seats,
    members,
    name: owner?.name ?? list.ownerId,
    total: selectInReview(members, seats).length,
    nextTable: undefined,
    loadPage: (cursor) => {
      const start = Math.max(
        0,
        members.findIndex(({ id }) => id === cursor),
      );
      const rest = selectInReview(members.slice(start), seats);
      return Promise.resolve({
        items: rest.slice(0, reviewsPerPage),
        next: rest[reviewsPerPage]?.id,
      });
    },
  };
}

export const selectInReview = (nominations: readonly Nomination[], seats: readonly PersonRole[]): Nomination[] =>
  nominations.filter((nomination) => {
    const count = toOpenCount(nomination);
    return count !== undefined && awaitsReview(count) && isHeldBy(seats, nomination);
  });

export async function loadReviewTable(
  deps: TableDeps & Pick<Deps, "submissions">,
  { personId }: Link,
  scope: TableScope,
  cursor: string | undefined,
): Promise<ListReviewContent> {
  const { items, next } = await scope.loadPage(cursor);
  const held = selectInReview(items, scope.seats);
  const [stages, units, documents, concernsById, listedById] = await Promise.all([
    deps.nominations.findCurrentStages(held),
    deps.registry.findOrganisations([...new Set(held.map(({ nominee }) => nominee.organisationId))]),
    loadSharedDocuments(deps, held),
    loadConcerns(deps, held),
    findListedRepeats(deps, held),
  ]);
  const unanswered = held.flatMap((nomination) => {
    const stage = stages.find(({ nominationId }) => nominationId === nomination.id);
    return stage?.kind === "review" && !stage.answer ? [{ nomination, stage }] : [];
  });
  const pending = unanswered
    .filter(({ stage }) => !stage.recused?.includes(personId))
    .toSorted((a, b) => compareNominees(a.nomination.nominee, b.nomination.nominee));
  const isWhole = cursor === undefined && next === undefined;
  return {
    name: scope.name,
    nextTable: scope.nextTable,
    now: deps.clock.now(),
    reviews: pending.map((review) => {
      const concerns = concernsById.get(review.nomination.id) ?? [];
      const listed = listedById.get(review.nomination.id);
      return { ...review, concerns, listed, separateReason: findSeparateReason(review.nomination, concerns) };
    }),
    total: pending.length + (isWhole ? 0 : Math.max(0, scope.total - held.length)),
    recusedCount: unanswered.length - pending.length,
    movedBecause: await loadLatestMoveReason(deps, pending),
    next,
    unitNames: new Map(units.map(({ id, name }) => [id, name])),
    documents,
  };
}

/** Dossiers that are moved together share their reason, so one history is read. */
async function loadLatestMoveReason({ nominations }: TableDeps, reviews: readonly PendingStage[]) {
  const moves = reviews.flatMap((review) => {
    const move = review.nomination.wait?.extensions?.findLast(isHandOver);
    return move && move.at >= review.stage.openedAt ? [{ ...review, at: move.at }] : [];
  });
  const [latest] = moves.toSorted((a, b) => b.at.localeCompare(a.at));
  return latest && findMoveReason(await nominations.listEvents(latest.nomination.id), latest.stage);
}

async function loadSharedDocuments(
  { peopleLists }: TableDeps,
  nominations: readonly Nomination[],
): Promise<ListReviewContent["documents"]> {
  const ids = [...new Set(nominations.flatMap((one) => submittedListId(one) ?? []))];
  const entries = ids.slice(0, maxListsRead).map(async (id) => {
    const [list, files] = await Promise.all([peopleLists.find(id), peopleLists.listFiles(id)]);
    const papers = list ? sharedDocumentSlots(list, files) : [];
    return [id, papers.flatMap((paper) => (paper.unfinished ? [] : paper.files))] as const;
  });
  return new Map(await Promise.all(entries));
}
