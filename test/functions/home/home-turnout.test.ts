// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { watchOperation } from "#functions/jobs/watch-operation.handler.ts";
import { agreeTo } from "#test/functions/votes/vote-fixture.ts";
import { homeFixture } from "./home-fixture.ts";

it("warns a vote's organisers of a missed quorum for as long as they can act", async () => {
  const deps = await homeFixture();
  onTestFinished(() => deps.close());
  await deps.nominate(1, "kon-tum");
  await deps.startVote(1, "cluster");
  const people = ["an-lam-dong", "desk", "an-gia-lai", "council-1"];
  const listWarned = async () => {
    const rows = await Promise.all(people.map(deps.rows));
    return people.filter((_, index) => rows[index]?.join().includes("chưa đủ số phiếu"));
  };
  const checkAt = (now: string) => {
    deps.setNow(now);
    return watchOperation(deps, { outages: [] });
  };
  for (const voter of ["an-gia-lai", "an-dak-lak"]) await deps.cast(voter, agreeTo(1));
  await checkAt("2022-10-11T01:00:00.000Z");
  expect(await listWarned()).toEqual([]);
  await checkAt("2022-10-14T01:00:00.000Z");
  expect(await listWarned()).toEqual(["an-lam-dong", "desk"]);
  deps.setNow("2022-10-16T10:00:01.000Z");
  expect(await listWarned()).toEqual([]);
  deps.setNow("2022-10-14T02:00:00.000Z");
  for (const voter of ["an-dak-nong", "an-lam-dong"]) await deps.cast(voter, agreeTo(1));
  await checkAt("2022-10-14T02:05:00.000Z");
  expect(await listWarned()).toEqual([]);
});
