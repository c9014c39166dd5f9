// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { type SubmissionFixture, submissionFixture } from "./submission-fixture.ts";

let deps: SubmissionFixture;
beforeEach(async () => {
  deps = await submissionFixture();
});
afterEach(() => deps.close());

const seasonId = aProvincialSeason().id;
const proposal = `?alliance=lm-kon-tum&season=${seasonId}&kind=proposal`;
const list = `?commend=${seasonId}`;

it.each([
  { query: proposal, number: "7", date: "10/10/2022" },
  { query: proposal, number: "", date: "12/10/2022" },
  { query: list, number: "7", date: "10/10/2022" },
  { query: list, number: "", date: "12/10/2022" },
])("suggests $date when a paper numbered $number is drawn again at $query", async ({ query, number, date }) => {
  const { id: listed } = await deps.saveAtDispatch({ id: anId("n", 1) });
  const heading = { number, date: "10/10/2022", signer: "Trần Bình", signsAs: "own", addressee: "Tỉnh" };
  const { location } = parsePage(
    await deps.request("lan", query, { fields: { ...heading, listed, lines: "HTX Pô Kô" } }),
  );

  deps.setNow("2022-10-12T03:00:00.000Z");
  const again = parsePage(await deps.request("lan", `${query}&draft=${location?.split("/").at(-1)}`));
  expect(again.hidden("date")).toBe(date);
});
