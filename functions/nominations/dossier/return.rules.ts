import { isVoteStage, type StageName } from "#schemas/catalogue/stages.ts";
import type { ListedNomination, Nomination, ReturnReason } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { nominationDeadline } from "#schemas/rules/deadline.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";

export type ReturnRequests = {
  /** A voter names no part, so the system cannot tell whether a change meets her reason. */
  readonly ofWhole: readonly string[];
  readonly ofParts: readonly ReturnReason[];
};

/** Both kinds of reason are stored alike, and only the stage that returned the dossier tells them apart. */
export function readReturnReasons(stage: StageName | undefined, reasons: readonly ReturnReason[]): ReturnRequests {
  if (!isVoteStage(stage)) return { ofWhole: [], ofParts: reasons };
  const alike = Map.groupBy(reasons, ({ reason }) =>
    reason
      .toLowerCase()
      .replaceAll(/\s/gu, "")
      .replace(/[.,;:!?…]+$/u, ""),
  );
  return { ofWhole: [...alike.values()].flatMap(([first]) => first?.reason ?? []), ofParts: [] };
}

/** Empty unless the dossier is with its unit after a return. */
export const listReturnRequests = ({ state, route, current, returnReasons }: Nomination): ReturnRequests =>
  readReturnReasons(route[current]?.name, state === "returned" ? returnReasons : []);

/** Lists the reasons for a page that edits some parts of a returned dossier. */
export function listReasonsAbout(nomination: Nomination, isEdited: (slot: ReturnReason["slot"]) => boolean): string[] {
  const { ofWhole, ofParts } = listReturnRequests(nomination);
  return [...ofWhole, ...ofParts.filter(({ slot }) => isEdited(slot)).map(({ reason }) => reason)];
}

/** The last day on which a returned dossier can be resubmitted. A hold has none, because its end moves that day. */
export function findLapseDay(nomination: ListedNomination): LocalDate | undefined {
  if (nomination.state !== "returned") return undefined;
  const lapsesAt = nominationDeadline(nomination, nomination.since)?.lapsesAt;
  return lapsesAt === undefined ? undefined : toLocalDate(lapsesAt);
}
