import { getStageRule } from "../../schemas/catalogue/stages.ts";
import type { ListedNomination } from "../../schemas/nomination.ts";
import type { Seat } from "../../schemas/registry.ts";
import type { Stall, StageRecord } from "../../schemas/stage.ts";
import type { UnreachedRecipient } from "../platform/mails/unreached.rules.ts";
import { sameSitePath } from "../platform/pure/same-site-path.ts";
import { isFrozen } from "../nominations/freeze.rules.ts";
import { isCoveredBySession, type SessionScope } from "../nominations/waiting/waiting.rules.ts";

/** An open nomination with the details that the desk's list shows. */
export type DeskRow = {
  readonly nomination: ListedNomination;
  readonly holder: { readonly organisation: string; readonly people: readonly string[] };
  readonly overdue: boolean;
  /** Working days until the due date: negative when overdue, undefined without a due date. */
  readonly daysLeft: number | undefined;
  readonly unreached: readonly UnreachedRecipient[];
  /** Every holder of the seat is recused, so the desk must reassign the review. */
  readonly allRecused: boolean;
  /** The stall that the sweep recorded, if the nomination has not changed since. */
  readonly stall?: Stall | undefined;
};

/**
 * Returns whether the desk can send a reminder for a nomination. It cannot while the nomination is
 * frozen, or for a running vote or a signature, which have their own reminders. `sessions` are the
 * unfinished sessions.
 */
export const canRemindHolder = (
  nomination: ListedNomination,
  sessions: readonly SessionScope[],
): boolean => {
  const { state, route, current } = nomination;
  if (isFrozen(nomination)) return false;
  if (state === "returned") return true;
  const stage = route[current];
  if (state !== "in-stage" || !stage) return false;
  switch (getStageRule(stage.name).kind) {
    case "review":
      return true;
    case "vote":
      return !isCoveredBySession(sessions, nomination, stage.name);
    case "signature":
      return false;
  }
};

/** Returns whether every holder of a review stage's seat is recused. */
export const areAllHoldersRecused = (
  stage: Pick<StageRecord, "kind" | "recused"> | undefined,
  holders: readonly string[],
): boolean =>
  stage?.kind === "review" &&
  holders.length > 0 &&
  holders.every((personId) => stage.recused?.includes(personId));

/**
 * Builds the redirect URL after a desk action: the nomination's page, or the desk's list with its
 * filters. The query carries the outcome and the ids of any `mails`.
 */
export const deskReturnUrl = (
  to: string | null | undefined,
  outcome: "reminded" | "reassigned" | "changed" | "before",
  mails: readonly string[] = [],
): string => {
  const [path = "", query = ""] = sameSitePath(to).split("?");
  const isNomination = /^\/nominations\/n-[0-9a-z]{16}$/.test(path);
  const next = new URLSearchParams(path === "/desk" ? query : "");
  next.set("said", outcome);
  next.delete("mail");
  for (const mail of mails) next.append("mail", mail);
  return `${isNomination ? path : "/desk"}?${next.toString()}`;
};

/** Returns a seat's string key, `role@organisationId`, for use in maps and forms. */
export const seatKey = ({ role, organisationId }: Seat): string => `${role}@${organisationId}`;
