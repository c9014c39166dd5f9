import { stageOf } from "../../schemas/catalogue/stages.ts";
import type { ListedNomination } from "../../schemas/nomination.ts";
import type { Seat } from "../../schemas/registry.ts";
import type { Stall, StageRecord } from "../../schemas/stage.ts";
import type { Unreached } from "../platform/mails/unreached.rules.ts";
import { sameSitePath } from "../platform/pure/same-site-path.ts";
import { isFrozen } from "../nominations/freeze.rules.ts";
import { isVotedOn, type Voting } from "../nominations/waiting/waiting.rules.ts";

/** One open nomination as the desk sees it. */
export type DeskRow = {
  readonly nomination: ListedNomination;
  readonly holder: { readonly organisation: string; readonly people: readonly string[] };
  readonly overdue: boolean;
  /** Negative when it is overdue; absent without a due date. */
  readonly daysLeft: number | undefined;
  readonly unreached: readonly Unreached[];
  /** Nobody who holds the seat may judge it: the desk has to give the review to somebody. */
  readonly nobodyMayReview: boolean;
  /** Why it does not move, where the sweep found that and nothing was done since. */
  readonly stall?: Stall | undefined;
};

/**
 * Whether asking again makes sense: a vote under way and a signature have mails of their own, and
 * while a nomination is frozen its clock stands still.
 * `sessions` are those that are not finished.
 */
export const mayRemind = (nomination: ListedNomination, sessions: readonly Voting[]): boolean => {
  const { state, route, current } = nomination;
  if (isFrozen(nomination)) return false;
  if (state === "returned") return true;
  const stage = route[current];
  if (state !== "in-stage" || !stage) return false;
  switch (stageOf(stage.name).kind) {
    case "review":
      return true;
    case "vote":
      return !isVotedOn(sessions, nomination, stage.name);
    case "signature":
      return false;
  }
};

/** Whether everybody who holds a review's seat has been found not to be one who may judge it. */
export const nobodyMayReview = (
  stage: Pick<StageRecord, "kind" | "recused"> | undefined,
  holders: readonly string[],
): boolean =>
  stage?.kind === "review" &&
  holders.length > 0 &&
  holders.every((personId) => stage.recused?.includes(personId));

/** The desk's list as it was left, or the page of a nomination, told what became of an act, and by which `mails`. */
export const backToDesk = (
  to: string | null | undefined,
  said: "reminded" | "reassigned" | "changed" | "before",
  mails: readonly string[] = [],
): string => {
  const [path = "", query = ""] = sameSitePath(to).split("?");
  const isNomination = /^\/nominations\/n-[0-9a-z]{16}$/.test(path);
  const next = new URLSearchParams(path === "/desk" ? query : "");
  next.set("said", said);
  next.delete("mail");
  for (const mail of mails) next.append("mail", mail);
  return `${isNomination ? path : "/desk"}?${next.toString()}`;
};

/** A seat in one word, by which lists find it and forms name it. */
export const seatKey = ({ role, organisationId }: Seat): string => `${role}@${organisationId}`;
