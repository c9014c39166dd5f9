import type { NewEvent } from "../../../schemas/event.ts";
import type { StageOutcome } from "../../../schemas/nomination.ts";
import type { Session } from "../../../schemas/session.ts";
import { resultSentence } from "../results.rules.ts";
import type { PublishedResult } from "../secrecy.rules.ts";
import { voteWords } from "../votes.messages.ts";

/** What a result means for its nomination: the end of its stage, if anything was decided, and a line on its timeline. */
type Announcement = {
  readonly outcome: StageOutcome | undefined;
  readonly event: Pick<NewEvent, "kind" | "facts">;
};

/** What a nomination is told; nothing when it rests, or was withdrawn. */
export const announcedAs = (
  session: Pick<Session, "id" | "title" | "body" | "results" | "chairDecision">,
  result: PublishedResult,
): Announcement | undefined => {
  const reason = resultSentence(result, session.results.length, "vi");
  const about = {
    stage: session.body === "cluster" ? "cluster-vote" : "council-vote",
    session: session.id,
    title: session.title,
    reason,
  };
  const facts = {
    ...about,
    ...(!result.withheld && {
      agree: String(result.agree),
      disagree: String(result.disagree),
      returned: String(result.returned),
      abstain: String(result.abstain),
    }),
    recused: String(result.recused),
    absent: String(result.absent),
    basis: String(result.basis),
    needed: String(result.needed),
    ...(result.why === "chair-decided" &&
      session.chairDecision && {
        chair: session.chairDecision.name,
        chairReason: session.chairDecision.reason,
      }),
  };
  switch (result.outcome) {
    case "chosen":
      return { outcome: { outcome: "advanced" }, event: { kind: "voted", facts } };
    case "returned": {
      const reasons = result.withheld ? [voteWords.vi.withheldReturn] : result.reasons;
      return {
        outcome: { outcome: "returned", reasons: reasons.map((one) => ({ reason: one })) },
        event: { kind: "returned", facts },
      };
    }
    case "not-chosen":
      if (result.why === "withdrawn") return undefined;
      return { outcome: { outcome: "not-chosen", reason }, event: { kind: "not-chosen", facts } };
    case "waiting":
      if (result.why === "frozen") return undefined;
      return {
        outcome: undefined,
        event: { kind: "undecided", facts: { ...about, why: result.why } },
      };
    case "second-round":
      return undefined;
  }
};
