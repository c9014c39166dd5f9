// @module-tag premerge

import { describe, expect, it, onTestFinished } from "vitest";
import { signingStepDue } from "#functions/decisions/external/signing.rules.ts";
import { showHelp } from "#functions/help/show-help.handler.ts";
import { followIntake } from "#functions/jobs/follow-intake.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { awaitRevision } from "#functions/nomination-steps/await-revision.handler.ts";
import type { TimedWait } from "#schemas/catalogue/stages.ts";
import { deadlineFacts, signatureDue } from "#schemas/rules/deadline.rules.ts";
import { buildHoldExtension } from "#schemas/rules/held-days.rules.ts";
import { getAllowedDays, setEnteredDeadlines } from "#schemas/values/allowed-days.ts";
import { addSeconds, endOfDay, startOfDay } from "#schemas/values/dates.ts";
import { dueOfWait } from "#schemas/values/working-days.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { answerStage } from "#test/support/answer-stage.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { freezeAsDesk, unfreezeAsDesk } from "#test/support/freezing.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const plannedSeconds = 31 * 86_400;
const monday = "2022-10-10T03:00:00.000Z";
const tuesday = "2022-10-11T03:00:00.000Z";

function enter(wait: TimedWait, workingDays: number, from = "2022-10-11") {
  onTestFinished(setEnteredDeadlines([{ wait, workingDays, from }]));
}

async function openDesk() {
  const deps = await deskFixture();
  onTestFinished(() => deps.close());
  return deps;
}

it("takes the row of the day on which a wait began, in whatever order they were entered", () => {
  onTestFinished(
    setEnteredDeadlines([
      { wait: "revision", workingDays: 3, from: "2022-11-01" },
      { wait: "revision", workingDays: 15, from: "2022-10-11" },
      { wait: "revision", workingDays: 10 },
      { wait: "decision", workingDays: 20, from: "2022-10-20" },
    ]),
  );
  const starts = [endOfDay("2022-10-10"), startOfDay("2022-10-11"), endOfDay("2022-10-31"), startOfDay("2022-11-01")];
  expect(starts.map((since) => getAllowedDays("revision", since))).toEqual([10, 15, 15, 3]);
});

it.each([
  [2, "2022-10-13"],
  [20, "2022-11-08"],
])("gives %i days only to the signatures that are asked for from the first day", (days, lastDay) => {
  enter("decision", days);
  const renewed = endOfDay("2023-01-31");

  expect(signatureDue({ openedAt: monday, due: renewed })).toBe(endOfDay("2022-10-24"));
  expect(signatureDue({ openedAt: tuesday, due: renewed })).toBe(endOfDay(lastDay));
});

it.each([2, 60])("keeps a waiting cluster's date when later votes get %i days", async (days) => {
  const deps = await openDesk();
  const route = [{ name: "cluster-vote", secondsToAnswer: plannedSeconds } as const];
  const waiting = await deps.nominate(1, { seasonId: "nam-2022", award: "FLAG_VCA", route });
  expect(waiting.clusterId).toBeDefined();

  enter("cluster-vote", days);
  deps.setNow(tuesday);
  expect((await followIntake(deps, waiting)).due).toBe(waiting.due);
});

it("leaves out a reminder that would precede the request", () => {
  enter("cluster-vote", 2);
  const wait = { party: "cluster-leader", since: tuesday, due: dueOfWait("cluster-vote", tuesday) } as const;
  expect(deadlineFacts(wait, tuesday).reminders).toEqual(["2022-10-14T00:00:00.000Z", "2022-10-18T00:00:00.000Z"]);
});

it.each([
  ["officer", "revision"],
  ["administrator", "council-vote"],
  ["province", "province-review"],
] as const)("states the days in force in the help for %s", async (role, wait) => {
  enter(wait, 37);
  const request = aSignedInRequest(signedInAs("admin"), { params: { role } });
  const readAt = async (now: string) => parsePage(await showHelp({ clock: { now: () => now } }, request)).text;

  expect(await readAt(monday)).not.toContain("37 ngày");
  expect(await readAt(tuesday)).toContain("37 ngày làm việc");
});

describe("the least time after a hold", () => {
  it.each([
    ["province-review", "2022-11-01"],
    ["revision", "2022-10-27"],
  ] as const)("is a correction's own, if %s has two days", async (wait, lastDay) => {
    enter(wait, 2, "2022-10-01");
    const deps = await openDesk();
    const { id } = await deps.nominate(1);
    await answerStage(deps, id, { outcome: "returned", reasons: [{ reason: "Thiếu chữ ký" }] });
    await awaitRevision(deps, { nominationId: id, current: 0, visit: 2, taskToken: "revision" });

    deps.setNow("2022-10-25T03:00:00.000Z");
    await freezeAsDesk(deps, id);
    await unfreezeAsDesk(deps, id);
    expect((await deps.nomination(1)).due).toBe(endOfDay(lastDay));
  });

  it.each([
    ["signing", "2022-10-24"],
    ["confirming", "2022-10-20"],
  ] as const)("is the office's own for %s, if the chairman has two days", (step, lastDay) => {
    enter("decision", 2, "2022-10-01");
    const due = signingStepDue(monday, step);
    const extensions = [{ at: monday, from: due, to: due, reason: "external-signing" } as const];
    const held = aNominationInStage(monday, ["decision"], { wait: { extensions } });

    const stage = { kind: "signature", stage: "decision", openedAt: monday, due } as const;
    expect(buildHoldExtension(held, stage, "2022-10-17T03:00:00.000Z").to).toBe(endOfDay(lastDay));
  });
});

describe("a correction's timeout", () => {
  async function returnDossier() {
    const deps = await openDesk();
    const { id } = await deps.nominate(1, { route: [{ name: "appraisal", secondsToAnswer: plannedSeconds }] });
    await answerStage(deps, id, { outcome: "returned", reasons: [{ reason: "Thiếu chữ ký" }] });
    const input = { nominationId: id, current: 0, visit: 2, taskToken: "first" };
    await awaitRevision(deps, input);
    return { deps, input };
  }

  it("keeps a link that was sent since the return", async () => {
    const { deps, input } = await returnDossier();
    deps.setNow(tuesday);
    const holder = {
      role: "officer",
      organisationId: "htx-po-ko",
      personId: "hoa",
      email: "hoa@poko.example",
    } as const;
    const token = await deps.tokenOf({
      ...holder,
      purpose: "report",
      subjectId: input.nominationId,
      occasion: 1,
      expires: endOfDay("2022-12-31"),
    });

    deps.setNow(addSeconds(monday, plannedSeconds));
    await awaitRevision(deps, { ...input, taskToken: "second" });
    expect(await deps.links.find(token)).not.toHaveProperty("void");
  });

  it.each([
    ["on the day after the grace", ["2022-10-13", "2022-11-03"], "lapsed"],
    ["not on the last day of grace", ["2022-10-13", "2022-11-02"], undefined],
    ["not straight after a long outage", ["2022-11-03", "2022-11-03"], undefined],
    ["a working day after a long outage", ["2022-11-03", "2022-11-05"], "lapsed"],
  ])("is applied by the sweep, %s", async (_when, days, outcome) => {
    enter("revision", 2, "2022-10-01");
    const { deps } = await returnDossier();

    for (const day of days) {
      deps.setNow(startOfDay(day));
      expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
    }
    expect((await deps.stage(1, 2)).answer?.outcome).toBe(outcome);
  });
});
