// @module-tag long

import { SFNClient, StopExecutionCommand } from "@aws-sdk/client-sfn";
import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { executionArnOf } from "#infra/local/emulators/states/api/operation.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { sendProposal } from "#infra/scenarios/demo/steps/province.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { issueSubmissionByMail } from "#infra/scenarios/demo/steps/submission.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { createProvincialNomination, giaLaiSeason } from "../provinces/provincial-season.ts";
import { countTransitions } from "../support/count-transitions.ts";
import { createSubmittedNomination, type TestNomination } from "../support/create-nomination.ts";
import { operatorClientConfig, type SeasonHost, startSeasonHost } from "../support/season-host.ts";
import { advanceToNoon, enterDeadlineFromTomorrow, voteToday } from "./deadline-steps.ts";

const reviewer = demoUsers.reviewerIn["Gia Lai"];

let host: SeasonHost;
let client: SFNClient;
beforeEach(async () => {
  host = await startSeasonHost({ clockStart: Date.parse("2022-09-05T08:30+07:00") });
  client = new SFNClient(operatorClientConfig(host, "states"));
});
afterEach(async () => {
  client.destroy();
  await host[Symbol.asyncDispose]();
});

async function readRecord({ id }: TestNomination) {
  await host.settled();
  return Nomination.parse(
    (await host.items("work")).find(({ PK, SK }) => PK === `NOMINATION#${id}` && SK === "NOMINATION"),
  );
}

const approve = (address: string, { name }: TestNomination) =>
  reviewByMail(host.url, address, name, { answer: "approve" });

async function advanceToLastDay(nomination: TestNomination) {
  const { due } = await readRecord(nomination);
  await advanceToNoon(host, toLocalDate(due!));
}

/** Lists the executions whose page shows a timeout in its history. */
async function listTimedOut() {
  const executions = (await (await fetch(`${host.url}/_local/executions`)).json()) as Record<string, string>[];
  const names = [];
  for (const { machine, name } of executions) {
    const response = await fetch(`${host.url}/_local/executions/${machine}/${name}`, {
      headers: { accept: "text/html" },
    });
    if (
      parse(await response.text())
        .querySelector(".history")!
        .text.includes("States.Timeout")
    )
      names.push(name);
  }
  return names;
}

it("shows no timeout for a flag whose five stages each answer on their last day", async () => {
  const season = {
    id: "co-thang-chin",
    name: "Cờ thi đua năm 2022",
    kind: "annual",
    year: 2022,
    campaignId: "kinh-te-tap-the-2021-2025",
    opens: "2022-09-01",
    closes: "2022-09-23",
    councilMeets: "2022-12-20",
    awards: ["FLAG_VCA"],
    flagsPerCluster: 3,
  };
  await host.invoke("LoadRegistry", { seasons: [season] });
  const flag = await createSubmittedNomination(host, { season: season.id, award: "FLAG_VCA" });

  await advanceToLastDay(flag);
  await approve(reviewer, flag);
  await issueSubmissionByMail(host.url, reviewer, {
    number: "7",
    signer: "Trần Thị Bình",
    dossiers: 1,
    list: { alliance: "lien-minh-htx-gia-lai", season: season.id },
  });
  await advanceToLastDay(flag);
  await voteToday(host, season.id, "cluster", [flag.name]);
  await advanceToLastDay(flag);
  await reviewByMail(host.url, demoUsers.desk, flag.name, { answer: "approve", score: "90" });
  await advanceToLastDay(flag);
  await voteToday(host, season.id, "council", [flag.name]);
  await advanceToLastDay(flag);
  await signByMail(host.url, demoUsers.chairman, "Cờ thi đua");

  expect(await readRecord(flag)).toMatchObject({ ending: "decided", since: expect.stringContaining("2023-01-11") });
  expect(await listTimedOut()).toEqual([]);
  expect(await countTransitions(client, flag.id)).toBe(14);
});

it("shows no timeout for a proposal that is sent on its last day", async () => {
  await host.invoke("LoadRegistry", { seasons: [{ ...giaLaiSeason, opens: "2022-09-01", closes: "2022-09-16" }] });
  const proposal = await createProvincialNomination(host, { person: "Siu Một" });

  await advanceToLastDay(proposal);
  await sendProposal(await signedInBrowser(host.url, reviewer), {
    alliance: giaLaiSeason.allianceId!,
    season: giaLaiSeason.id,
    signer: "Trần Thị Bình",
    dossiers: 1,
  });

  expect(await readRecord(proposal)).toMatchObject({ state: "closed", since: expect.stringContaining("2022-10-14") });
  expect(await listTimedOut()).toEqual([]);
});

it("lets a correction lapse on its day, although it was shortened after the submission", async () => {
  const nomination = await createSubmittedNomination(host, { person: "Siu Hai" });
  await approve(reviewer, nomination);
  await enterDeadlineFromTomorrow(host, "revision", "2");
  await advanceToNoon(host, "2022-09-06");
  await reviewByMail(host.url, demoUsers.desk, nomination.name, {
    answer: "return",
    slot: "text",
    reason: "Thiếu số liệu năm 2021.",
  });

  await advanceToNoon(host, "2022-09-29");
  expect(await readRecord(nomination)).toMatchObject({ state: "returned" });
  await advanceToNoon(host, "2022-09-30");
  expect(await readRecord(nomination)).toMatchObject({ ending: "lapsed" });
  expect(host.executions()).toMatchObject([{ status: "SUCCEEDED" }]);
  expect(await listTimedOut()).toEqual([]);
});

it("gives a restarted execution one short timeout, and then the planned time to draft and sign", async () => {
  const nomination = await createSubmittedNomination(host, { person: "Siu Ba" });
  await approve(reviewer, nomination);
  const { due } = await readRecord(nomination);
  await client.send(new StopExecutionCommand({ executionArn: executionArnOf("suy-ton-nomination", nomination.id) }));

  await advanceToNoon(host, "2022-09-14");
  expect(await readRecord(nomination)).toMatchObject({ runs: 2, due });
  const restarted = host.executions().find(({ status }) => status === "RUNNING")!;

  await approve(demoUsers.desk, nomination);
  await advanceToLastDay(nomination);
  await draftDecision(host.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  await advanceToLastDay(nomination);
  await signByMail(host.url, demoUsers.chairman, "Bằng khen");

  expect(await readRecord(nomination)).toMatchObject({ ending: "decided" });
  expect(await listTimedOut()).toEqual([restarted.name]);
  expect(await countTransitions(client, restarted.name)).toBe(17);
});
