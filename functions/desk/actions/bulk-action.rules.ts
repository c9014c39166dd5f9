import { nominationFormId, canReassignStage } from "#functions/nominations/stages/desk-actions.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { DeskRow } from "../board/desk.rules.ts";
import type { SeatChoice } from "./reassign.rules.ts";

/** Actions that the desk can apply to several nominations at once. `run` restarts the workflow. */
export const bulkActions = ["remind", "reassign", "run"] as const;
export type BulkAction = (typeof bulkActions)[number];

export const parseBulkAction = (text: string | null): BulkAction | undefined => bulkActions.find((act) => act === text);

/** Maximum number of nominations in one bulk action: one page of a holder's queue. */
export const maxBulkSelection = 50;

/** `hasMore` says that the list of these rows continues. */
export function bulkUrl(rows: readonly DeskRow[], hasMore = false): string {
  const ids = rows.slice(0, maxBulkSelection).map(({ nomination }) => `n=${nomination.id}`);
  const more = hasMore || rows.length > maxBulkSelection ? ["more=yes"] : [];
  return `${routes.deskBulkAction()}?${[...ids, ...more].join("&")}`;
}

/** A nomination selected for a bulk action, with its current stage and recorded stall. */
export type SelectedNomination = DeskRow & {
  readonly nomination: Nomination;
  readonly stage: StageRecord | undefined;
  readonly mayRemind: boolean;
  readonly isOwnCase: boolean;
};

/**
 * Returns the form value of a selected nomination: its id and form version, so that a duplicate submission can be
 * detected.
 */
export const selectionValue = ({ nomination }: Pick<SelectedNomination, "nomination">): string =>
  `${nomination.id} ${nominationFormId(nomination)}`;

export function canApplyBulkAction(
  act: BulkAction,
  { nomination, stage, stall, mayRemind, isOwnCase }: SelectedNomination,
): boolean {
  if (act === "run") return stall?.kind === "adrift";
  if (!stage || stage.answer) return false;
  return act === "reassign" ? canReassignStage(nomination) && !isOwnCase : mayRemind;
}

export const commonSeatChoices = (choices: readonly (readonly SeatChoice[])[]): readonly SeatChoice[] =>
  (choices[0] ?? [])
    .filter(({ value }) => choices.every((list) => list.some((seat) => seat.value === value)))
    .map((common) => choices.flat().find(({ value, barsDesk }) => value === common.value && barsDesk) ?? common);
