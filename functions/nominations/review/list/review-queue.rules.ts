import { getAward } from "#schemas/catalogue/awards.ts";
import { isPaperDossier } from "#schemas/nominations/assisted-writing.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { OpenCount } from "#schemas/nominations/stage.ts";
import { type LocalDate, Slug } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { listConcerns, needsOwnAnswer } from "#schemas/rules/concerns.rules.ts";
import { toOpenCount } from "#schemas/rules/open-counts.rules.ts";
import { submittedListId } from "../../people-list/people-list.rules.ts";
import { buildReviewPath } from "../../stages/waiting.rules.ts";

/** One alliance's reviews at one seat. */
export type QueueRow = {
  /** The path of its review table, relative to the reviewer's link. */
  readonly path: string;
  readonly allianceId: string;
  readonly counts: readonly OpenCount[];
  /** Undefined if all are on hold. */
  readonly due: LocalDate | undefined;
};

const buildTablePath = ({ role, placeId, allianceId }: OpenCount): string => `${role}_${placeId}_${allianceId}`;

export function findTablePath(nomination: ListedNomination): string | undefined {
  const count = toOpenCount(nomination);
  return count && buildTablePath(count);
}

/** Undefined unless the path names a table at one of `seats`. */
export function parseTablePath(path: string, seats: readonly Seat[]) {
  const [role, organisationId, ...rest] = path.split("_");
  const seat = seats.find((one) => one.role === role && one.organisationId === organisationId);
  const allianceId = Slug.safeParse(rest.join("_")).data;
  return seat && allianceId !== undefined ? { seat, allianceId } : undefined;
}

/** Groups the counters of reviews into rows, earliest due date first. */
export function buildQueueRows(reviews: readonly OpenCount[]): QueueRow[] {
  const sortKey = ({ due = "9", path }: QueueRow) => `${due} ${path}`;
  return [...Map.groupBy(reviews, buildTablePath)]
    .map(([path, counts]) => ({
      path,
      counts,
      allianceId: counts[0]?.allianceId ?? "",
      due: counts.flatMap(({ due }) => due ?? []).toSorted()[0],
    }))
    .toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1));
}

/** Why a dossier needs an answer of its own. */
export type SeparateReason = "concern" | "paper" | "resubmitted" | "scored" | "ranked";

export function findSeparateReason(
  nomination: ListedNomination,
  concerns: readonly Concern[],
): SeparateReason | undefined {
  if (concerns.some(needsOwnAnswer)) return "concern";
  if (isPaperDossier(nomination)) return "paper";
  if (nomination.dossierVersion > 1) return "resubmitted";
  if (nomination.scoreSheet) return "scored";
  return getAward(nomination.award).perCluster ? "ranked" : undefined;
}

/** What became of one answer for many dossiers. */
export type GroupResult = {
  /** How many carry this very answer, whether it was written now or by the same form before. */
  readonly approved: number;
  /** How many the time budget did not reach. */
  readonly left: number;
  readonly refused: readonly string[];
  /** Those on which another answer stands, with its author. */
  readonly standing: readonly { readonly nominee: string; readonly by: string }[];
};

/** Returns where reviewing starts: at a table, if that saves opening several dossiers. */
export function chooseFirstPath(first: ListedNomination, waiting: readonly ListedNomination[]): string {
  const table = findTablePath(first);
  const together = waiting.filter(
    (one) => findTablePath(one) === table && !findSeparateReason(one, listConcerns(one, { now: one.updatedAt })),
  );
  return table !== undefined && together.length > 1 ? table : (submittedListId(first) ?? buildReviewPath(first));
}

/** The tables in which the reviewer has held dossiers back on her way here. */
export const listKeptTables = (query: URLSearchParams): string[] =>
  query.getAll("kept").filter((path) => /^[\w-]+$/u.test(path));

/** Carries those tables on to another page. */
export function withKeptTables(path: string, shownQuery: URLSearchParams, cursor?: string): string {
  const query = new URLSearchParams(cursor === undefined ? {} : { from: cursor });
  for (const table of listKeptTables(shownQuery)) query.append("kept", table);
  return query.size === 0 ? path : `${path}?${query.toString()}`;
}
