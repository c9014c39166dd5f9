import { expect, it, onTestFinished } from "vitest";
import { alignSignatureDeadline } from "#functions/decisions/sign/align-signature-deadline.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays, setEnteredDaysOff } from "#schemas/values/working-days.ts";
import { decisionFixture } from "../decision-fixture.ts";

it("moves a signature's deadline off an entered day, together with its dossiers", async () => {
  const deps = await decisionFixture();
  onTestFinished(() => deps.close());
  const before = await deps.nominate();
  const { id } = await deps.draft([before]);
  await deps.nominations.save({ before, after: { ...before, decisionId: id }, events: [] });
  await requestSignature(deps, { decisionId: id, taskToken: "parked" });
  const due = signatureDue((await alignSignatureDeadline(deps, id))!);
  onTestFinished(setEnteredDaysOff([toLocalDate(due)]));
  await sweepDeadlines(deps);
  await sweepDeadlines(deps);
  const next = dueAfterWorkingDays(due, 1);
  expect([signatureDue(await deps.getDecision(id)), (await deps.nominations.find(before.id))?.due]).toEqual([
    next,
    next,
  ]);
});
