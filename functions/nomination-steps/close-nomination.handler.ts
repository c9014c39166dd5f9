import * as providers from "#functions/adapters/providers.ts";
import { saveMove } from "#functions/nominations/lifecycle/save-nomination.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { step } from "#functions/serving/step.ts";
import { CloseNominationInput, CloseNominationOutput } from "#schemas/runtime/steps.ts";
import { announceEnding, buildEndingMails, revokeLinks, toClosing } from "./announce-ending.ts";

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];
type StepDeps = DepsFrom<typeof dependencies>;

/** Workflow step that closes a nomination, voids its links and emails its result. Idempotent. */
export async function closeNomination(
  deps: StepDeps,
  { nominationId, outcome }: CloseNominationInput,
): Promise<CloseNominationOutput> {
  const nomination = await deps.nominations.find(nominationId);
  if (!nomination) throw new NotFound(`Nomination ${nominationId} was not found`);
  const closing = toClosing(outcome, nomination.award);
  const { ending } = closing;

  // A withdrawal, a refusal or an earlier attempt of this step has already written the ending.
  if (nomination.state === "closed") {
    await announceEnding(deps, nomination, closing);
    return { ending };
  }

  const { mails } = await saveMove(deps, {
    move: { name: "close", ...closing },
    before: nomination,
    actor: { kind: "system" },
    at: deps.clock.now(),
    buildMails: (closed) => buildEndingMails(deps, closed, closing),
  });
  await revokeLinks(deps, nominationId, ending);
  await deps.mailer.sendQueued(...mails);
  return { ending };
}

export const handler = step({
  name: "close-nomination",
  input: CloseNominationInput,
  output: CloseNominationOutput,
  run: inject(dependencies, closeNomination),
});
