// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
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

it("opens a council member's scan to every possible reader until the readings match, and then to two", async () => {
  const { opinions, whoOpensScan } = await enterOpinion("council", "desk", "council-5");
  const possibleReaders = ["admin", "council-1", "council-2", "council-3", "council-4", "desk"];
  expect(await whoOpensScan()).toEqual(possibleReaders);

  await opinions.submitReading("council-2", "council-5", { [`choice-${anId("n", 1)}`]: "disagree" });
  expect(await whoOpensScan()).toEqual(possibleReaders);

  await opinions.submitReading("council-3", "council-5", agreeTo(1));
  expect(await whoOpensScan()).toEqual(["council-3", "desk"]);
});

it("closes a cluster member's scan to the administrator once the desk's reading matches", async () => {
  const { opinions, whoOpensScan } = await enterOpinion("cluster", "an-lam-dong", "an-kon-tum");
  expect(await whoOpensScan()).toEqual(["admin", "an-lam-dong", "desk"]);

  await opinions.submitReading("desk", "an-kon-tum", agreeTo(1));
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

it("tells both readers and the member who can open the scan", async () => {
  const { opinions } = await enterOpinion("council", "desk", "council-5");
  const pages = [await opinions.entryPage("desk", "council-5"), await opinions.entryPage("council-2", "council-5")];
  for (const { body } of pages) expect(body).toContain("quản trị viên và mọi thành viên Hội đồng");
});
