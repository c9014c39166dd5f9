// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { showSession } from "#functions/votes/session/view/show-session.handler.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";

let deps: BlocFixture;

// Unit 2 stays silent, so it has five agreeing votes against the four of unit 3.
beforeAll(async () => {
  const season = aProvincialSeason({ flagsPerCluster: 1, meritsPerCluster: 1 });
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 6))], season });
  await deps.nominate(2, 71);
  await deps.nominate(3, 98);
  await deps.openVote("can-bo-1", [2, 3]);
  for (const unit of [1, 3, 4, 5, 6]) await deps.cast(unit, [2, 3], () => true);
  await deps.count();
  await deps.announce();
});
afterAll(() => deps.close());

const readResult = async () =>
  parsePage(await showSession(deps, deps.request("can-bo-2", "/", undefined, { id: deps.sessionId })));

it("shows the scores that ranked the nominees", async () => {
  const cells = (await readResult()).text.matchAll(/Điểm thẩm định (\d+)/gu);
  expect(Array.from(cells, ([, score]) => score)).toEqual(["98", "71"]);
});

it("names the flag's winner before the runner-up", async () => {
  expect((await readResult()).text).toMatch(
    /2 đối tượng được chọn .*?Cờ thi đua của Ủy ban nhân dân tỉnh HTX mẫu 03 .*?Bằng khen của Chủ tịch Ủy ban nhân dân tỉnh HTX mẫu 02/u,
  );
});
