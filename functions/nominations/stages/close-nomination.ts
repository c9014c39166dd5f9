import type { Ending, Nomination, StageOutcome } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { CloseNominationInput, CloseNominationOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { step } from "../../platform/step.ts";
import { listDecided } from "../nomination.mails.ts";
import { listOf } from "../by-sheet/people-list.rules.ts";
import { toOfficers } from "../tell-people.ts";
import { ended } from "./stages.mails.ts";

type Input = CloseNominationInput;

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** Ends a nomination, voids its links and tells its officers. A repeat finds it closed. */
export const closeNomination =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ nominationId, outcome }: Input): Promise<CloseNominationOutput> => {
    const { links, mailer, nominations } = world;
    const nomination = await nominations.find(nominationId);
    if (!nomination) throw new NotFound(nominationId);
    const { ending, reason } = endingOf(outcome);
    const closes = nomination.state !== "closed";
    const after = closes ? closed(nomination, { ending, reason }, world.clock.now()) : nomination;
    const listId = ending === "decided" ? listOf(after) : undefined;
    const mails = await toOfficers(world)(after, (facts) =>
      listId === undefined ? ended(facts, ending, reason) : listDecided(facts, listId),
    );
    // All people of one list share a mail, which whoever is first writes.
    const together = closes && listId === undefined;
    if (closes) {
      const event = { kind: "closed", at: after.since, actor: { kind: "system" } } as const;
      await nominations.save({
        before: nomination,
        after,
        events: [{ ...event, facts: { ending, reason } }],
        ...(together && { mails }),
      });
    }
    await links.void(nominationId, ending === "withdrawn" ? "withdrawn" : "superseded");
    await (together ? mailer.sendWritten(...mails) : mailer.send(...mails));
    return { ending };
  };

const closed = (
  { holder: _holder, due: _due, ...nomination }: Nomination,
  { ending, reason }: ReturnType<typeof endingOf>,
  now: Instant,
): Nomination => ({
  ...nomination,
  state: "closed",
  ending,
  ...(reason !== "" && { endingReason: reason }),
  since: now,
  updatedAt: now,
});

/** How a nomination ends when its last stage came out like this, and the reason to show. */
const endingOf = (outcome: StageOutcome): { readonly ending: Ending; readonly reason: string } => {
  switch (outcome.outcome) {
    case "advanced":
      return { ending: "decided", reason: "" };
    case "rejected":
    case "not-chosen":
      return { ending: outcome.outcome, reason: outcome.reason };
    case "withdrawn":
    case "lapsed":
      return { ending: outcome.outcome, reason: "" };
    case "returned":
      return { ending: "lapsed", reason: "" };
  }
};

export const handler = step({
  name: "close-nomination",
  input: CloseNominationInput,
  output: CloseNominationOutput,
  run: inject(dependencies, closeNomination),
});
