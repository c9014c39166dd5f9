import { type AwardCode, isNationalAward } from "../../../schemas/catalogue/awards.ts";
import type { NominationEnding, Nomination, StageOutcome } from "../../../schemas/nominations/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { CloseNominationInput, CloseNominationOutput } from "../../../schemas/runtime/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { step } from "../../platform/step.ts";
import { buildMailsForOfficers } from "../dossier/recipients.ts";
import { listDecidedMail } from "../people-list/people-list.mails.ts";
import { submittedListId } from "../people-list/people-list.rules.ts";
import { nominationEndedMail } from "./stages.mails.ts";

type Input = CloseNominationInput;

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** Workflow step that closes a nomination, voids its links and emails its officers. Idempotent. */
export async function closeNomination(
  deps: DepsFrom<typeof dependencies>,
  { nominationId, outcome }: Input,
): Promise<CloseNominationOutput> {
  const { links, mailer, nominations } = deps;
  const nomination = await nominations.find(nominationId);
  if (!nomination) throw new NotFound(`Nomination ${nominationId} was not found`);
  const { ending, reason } = toEnding(outcome, nomination.award);
  const isClosing = nomination.state !== "closed";
  const after = isClosing ? toClosedNomination(nomination, { ending, reason }, deps.clock.now()) : nomination;
  const listId = ending === "decided" ? submittedListId(after) : undefined;
  // The alliance's own decision is also the answer, which has its own email.
  const mails =
    after.provinceSubmission?.kind === "decision"
      ? []
      : await buildMailsForOfficers(deps, after, (facts) =>
          listId === undefined
            ? nominationEndedMail(facts, ending, after.endingReason ?? reason)
            : listDecidedMail(facts, listId),
        );
  // A people list shares one email, so it is sent separately instead of being saved with each
  // nomination.
  const saveMailsWithChange = isClosing && listId === undefined;
  if (isClosing) {
    const event = { kind: "closed", at: after.since, actor: { kind: "system" } } as const;
    await nominations.save({
      before: nomination,
      after,
      events: [{ ...event, facts: { ending, reason } }],
      ...(saveMailsWithChange && { mails }),
    });
  }
  await links.revoke(nominationId, ending === "withdrawn" ? "withdrawn" : "superseded");
  await (saveMailsWithChange ? mailer.sendQueued(...mails) : mailer.send(...mails));
  return { ending };
}

const toClosedNomination = (
  { holder: _holder, due: _due, wait: _wait, ...nomination }: Nomination,
  { ending, reason }: ReturnType<typeof toEnding>,
  now: Instant,
): Nomination => ({
  ...nomination,
  state: "closed",
  ending,
  ...(reason !== "" && { endingReason: reason }),
  since: now,
  updatedAt: now,
});

/** Maps the last stage's outcome to the nomination's ending and the reason to show. */
const toEnding = (
  outcome: StageOutcome,
  award: AwardCode,
): { readonly ending: NominationEnding; readonly reason: string } => {
  switch (outcome.outcome) {
    case "advanced":
      return { ending: isNationalAward(award) ? "decided" : "proposed", reason: "" };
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
