// @module-tag long

import { afterEach, beforeEach, expect, it } from "vitest";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { demoReviewerFor, demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { markAsCorrected } from "#infra/scenarios/demo/sample-documents.ts";
import { appraisalFieldsFor } from "#infra/scenarios/demo/score.ts";
import { submitNomination, uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import { answerObjection } from "#infra/scenarios/demo/steps/objections.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByLink } from "#infra/scenarios/demo/steps/sign.ts";
import { castByMail } from "#infra/scenarios/demo/steps/vote.ts";
import { isNationalAward } from "#schemas/catalogue/awards.ts";
import { Nomination } from "#schemas/nominations/nomination.ts";
import { advanceToNoon, voteToday } from "#test/journeys/deadlines/deadline-steps.ts";
import { buildProposal } from "#test/journeys/support/create-nomination.ts";
import { findEmailedLinks } from "#test/journeys/support/http-helpers.ts";
import { readRows, unpackOldFolder } from "./old-folder.ts";

const objectedId = "n-sd3oqz6pxbkvvklt";
const returnedId = "n-s3950zxulqysai8e";
/** The open vote gives the cluster's three flags to others. */
const returnedFlagId = "n-yz926phiqzme88fl";

let folder: Awaited<ReturnType<typeof unpackOldFolder>>;
let host: Host;
beforeEach(async () => {
  folder = await unpackOldFolder("format-15-open-vote");
  host = await startHost({ dataDir: folder.data, port: 0, env: {} });
});
afterEach(async () => {
  closeBrowsers();
  await host.close();
  await folder[Symbol.asyncDispose]();
});

it("carries the waiting executions of 0.14.0 to their decisions, without a restart", async () => {
  const waitingIds = (await listNational()).filter(({ holder }) => holder).map(({ id }) => id);
  expect(waitingIds).toHaveLength(10);
  await answerObjection(host.url, demoUsers.desk, objectedId, {
    finding: "unfounded",
    answer: "Đã xác minh: đơn vị không nợ khoản nào.",
  });
  await approveAll("appraisal");
  for (const voter of Object.values(demoUsers.voters))
    await castByMail(host.url, voter, "Bình xét Cờ thi đua", () => "agree");

  // Six days later, the old definition has timed out into today's steps.
  await advanceToNoon(host, "2022-10-25");
  await resubmit();
  await approveAll("province-review");
  await approveAll("appraisal");

  await advanceToNoon(host, "2022-11-10");
  for (const [season, listed] of Map.groupBy(await listAt("council-vote"), ({ seasonId }) => seasonId))
    await voteToday(
      host,
      season,
      "council",
      listed.map(({ nominee }) => nominee.name),
    );
  await draftDecision(host.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  await host.settled();
  for (const link of await findEmailedLinks(host.url, demoUsers.chairman, "/sign/")) await signByLink(host.url, link);

  const ended = (await listNational()).filter(({ id }) => waitingIds.includes(id));
  expect(ended.map(({ id, ending }) => [id, ending])).toEqual(
    waitingIds.map((id) => [id, id === returnedFlagId ? "lapsed" : "decided"]),
  );
  const executions = host.executions().filter(({ name }) => waitingIds.includes(name));
  expect(executions.map(({ status }) => status)).toEqual(waitingIds.map(() => "SUCCEEDED"));
});

async function listNational() {
  await host.settled();
  const rows = readRows(folder.data).filter(({ SK }) => SK === "NOMINATION");
  return rows
    .map((row) => Nomination.parse(row))
    .filter(({ award, state }) => isNationalAward(award) && state !== "draft");
}

async function listAt(stage: string) {
  return (await listNational()).filter(
    ({ state, route, current }) => state === "in-stage" && route[current]?.name === stage,
  );
}

async function approveAll(stage: "appraisal" | "province-review") {
  for (const { nominee, ownerId, province, scoreSheet } of await listAt(stage)) {
    const reviewer = stage === "appraisal" ? demoUsers.desk : demoReviewerFor(province);
    await reviewByMail(host.url, reviewer, nominee.name, {
      answer: "approve",
      ...(scoreSheet && { extraFields: appraisalFieldsFor(ownerId) }),
    });
  }
}

async function resubmit() {
  const { officer, files } = buildProposal({});
  const minutes = await Promise.all(files.filter(({ slot }) => slot === "minutes").map(markAsCorrected));
  await uploadAndWaitForChecks(host.url, returnedId, officer, minutes);
  await submitNomination(host.url, returnedId, officer, "again");
}
