import type { Nomination } from "../../schemas/nomination.ts";
import type { Instant } from "../../schemas/primitives.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import { after } from "../../schemas/values/dates.ts";
import { resumeAnswered } from "../nominations/answer-stage.ts";
import type { World } from "../ports/deps.ts";

/** What was done to bring a nomination and its workflow together. */
export type Healed = "resumed" | "started" | "restarted" | "sound";

/** Where a nomination stands, and whether its workflow is known to have given up. */
export type Standing = {
  readonly nomination: Nomination;
  readonly stage: StageRecord | undefined;
  readonly gaveUp: boolean;
};

/** Seconds within which a workflow does what is its turn to do. */
const secondsToMove = 600;

/**
 * Whether a workflow has left undone what it does by itself: open the stage, take an answer, prolong what is
 * overdue. Of all others the records say that they run, and nobody has to ask.
 */
const isIdle = (
  { nomination, stage }: Pick<Standing, "nomination" | "stage">,
  now: Instant,
): boolean => {
  const turn = !stage ? nomination.since : stage.answer ? stage.answeredAt : stage.due;
  return (turn ?? "") <= after(now, -secondsToMove);
};

/**
 * Brings a nomination and its workflow together again: an answer that was saved and not passed on
 * is passed on; a nomination without a workflow gets one, and so does one whose workflow gave up, from
 * where it stands. Answers nothing by itself, and throws where it could not help.
 */
export const healNomination =
  ({ clock, nominations, executions }: Pick<World, "clock" | "executions" | "nominations">) =>
  async (standing: Standing): Promise<Healed> => {
    const { nomination, stage, gaveUp } = standing;
    const told = stage && (await resumeAnswered({ executions })(stage));
    const doubtful = gaveUp || isIdle(standing, clock.now());
    const there = doubtful ? await executions.look("nomination", nomination) : "running";
    switch (there) {
      case "running":
        if (told === "unheard") throw new Error("a workflow could not be told of an answer");
        return told === "resumed" ? "resumed" : "sound";
      case "absent":
        await executions.startNomination(nomination);
        return "started";
      case "ended": {
        const next = { ...nomination, runs: (nomination.runs ?? 1) + 1 };
        // Counted first: a start that fails is found absent by the next sweep.
        await executions.startNomination(
          await nominations.save({ before: nomination, after: next, events: [] }),
        );
        return "restarted";
      }
    }
  };
