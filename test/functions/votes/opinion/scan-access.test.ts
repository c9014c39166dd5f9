// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import type { Mail } from "#schemas/messaging/mail.ts";
import { anId } from "#test/support/a-session.ts";
import { listWhoLearns } from "#test/support/ask-as-everybody.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";
import { createOpinionFixture } from "./opinion-fixture.ts";

const sessionId = anId("s", 1);

/** Opens a vote in which the first reader has entered the absent member's opinion. */
async function enterOpinion(body: "cluster" | "council", firstReader: string, member: string) {
  const deps = await voteFixture();
  onTestFinished(() => deps.close());
  const opinions = createOpinionFixture(deps);
  const route = [{ name: "council-vote" as const, secondsToAnswer: 1_000 }];
  await deps.nominate(1, "gia-lai", body === "council" ? { award: "MERIT_CHAIR", route } : {});
  await deps.open(1, {}, body);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
  await opinions.uploadScan(member, "y-kien.pdf");
  await opinions.submitReading(firstReader, member, agreeTo(1));

  const whoOpensScan = () =>
    listWhoLearns("store.example", ({ person }) => [opinions.entryPage(person.id, member, undefined, { scan: true })]);
  return { deps, opinions, whoOpensScan };
}

const askedIds = ({ mails }: { readonly mails: readonly Mail[] }) =>
  mails.filter(({ kind }) => kind === "opinion-to-compare").map(({ to }) => to.personId);

it("opens a council member's scan to its first reader and the chair, before and after the readings match", async () => {
  const { deps, opinions, whoOpensScan } = await enterOpinion("council", "desk", "council-5");
  expect(askedIds(deps)).toEqual(["council-1"]);
  expect(await whoOpensScan()).toEqual(["council-1", "desk"]);
  expect(await opinions.list("council-2")).not.toContain("/opinions/council-5");

  await opinions.submitReading("council-1", "council-5", agreeTo(1));
  expect(await whoOpensScan()).toEqual(["council-1", "desk"]);
});

it("opens a scan that is not yet entered only to its uploader, even if a colleague adds a page", async () => {
  const { opinions } = await enterOpinion("council", "desk", "council-5");
  await opinions.uploadScan("council-4", "y-kien.pdf");
  const open = (personId: string) => opinions.entryPage(personId, "council-4", undefined, { scan: true });
  expect(await listWhoLearns("store.example", ({ person }) => [open(person.id)])).toEqual(["desk"]);

  await opinions.uploadScan("council-4", "trang-2.pdf", {}, "add", "admin");
  expect((await opinions.entryPage("admin", "council-4")).body).not.toContain("y-kien.pdf");
});

it("asks the second reader whom the first names with her entry", async () => {
  const { deps, opinions } = await enterOpinion("council", "desk", "council-5");
  await opinions.uploadScan("council-4", "y-kien.pdf");
  await opinions.submitReading("desk", "council-4", { ...agreeTo(1), second: "council-2" });
  expect(askedIds(deps)).toEqual(["council-1", "council-2"]);
});

it("passes the scan to another second reader until closing, drops the former's reading, and logs it", async () => {
  const { deps, opinions, whoOpensScan } = await enterOpinion("council", "desk", "council-5");
  await opinions.submitReading("council-1", "council-5", { [`choice-${anId("n", 1)}`]: "disagree" });
  deps.setNow("2022-10-16T09:30:00.000Z");
  const name = () => opinions.entryPage("desk", "council-5", { step: "second", second: "council-3" });
  await Promise.all([name(), name()]);

  expect(askedIds(deps)).toEqual(["council-1", "desk", "council-3"]);
  expect(await whoOpensScan()).toEqual(["council-3", "desk"]);
  expect((await opinions.submitReading("council-1", "council-5", agreeTo(1))).status).toBe(409);
  expect(String((await opinions.memberPage("council-5")).body).match(/đọc lại lúc/gu)).toHaveLength(2);

  await opinions.submitReading("council-3", "council-5", agreeTo(1));
  expect(await deps.ballotBoxes.findOpinion(sessionId, 1, "council-5")).toHaveProperty("ready");
});

it.each([
  ["the member herself", "desk", "council-5"],
  ["somebody of the first reader's body", "desk", "admin"],
  ["anybody, by a colleague of the first reader", "admin", "council-3"],
])("does not take as the second reader %s", async (_name, namer, second) => {
  const { opinions, whoOpensScan } = await enterOpinion("council", "desk", "council-5");
  expect((await opinions.entryPage(namer, "council-5", { step: "second", second })).status).toBe(422);
  expect(await whoOpensScan()).toEqual(["council-1", "desk"]);
});

it("gives an opinion that names no second reader to the default", async () => {
  const { deps, whoOpensScan } = await enterOpinion("cluster", "an-lam-dong", "an-kon-tum");
  const { secondReaders: _named, ...older } = (await deps.ballotBoxes.findOpinion(sessionId, 1, "an-kon-tum"))!;
  await deps.ballotBoxes.saveOpinion(older, deps.clock.now());
  expect(await whoOpensScan()).toEqual(["an-lam-dong", "desk"]);
});

it("does not open a first round's scan again in the second, which takes a new one", async () => {
  const { deps, opinions, whoOpensScan } = await enterOpinion("cluster", "an-lam-dong", "an-kon-tum");
  await opinions.submitReading("desk", "an-kon-tum", agreeTo(1));
  const open = await deps.loadSession(1);
  for (const personId of ["an-dak-lak", "an-dak-nong", "an-lam-dong"]) await deps.cast(personId, agreeTo(1));
  await deps.steps.tally({ sessionId, round: 1 });
  const counted = await deps.loadSession(1);
  const results = counted.results.map((result) => ({
    ...result,
    candidates: result.candidates.map((one) => ({ ...one, outcome: "second-round" as const })),
  }));
  await deps.sessions.save({ ...counted, state: "open", round: 2, closesAt: open.closesAt, results });
  expect(await whoOpensScan()).toEqual([]);

  deps.setNow("2022-10-11T01:00:00.000Z");
  await opinions.uploadScan("an-kon-tum", "vong-2.pdf");
  expect(await whoOpensScan()).toEqual(["an-lam-dong"]);
});
