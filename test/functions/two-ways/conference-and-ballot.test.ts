// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, it } from "vitest";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { recordMeeting } from "#functions/votes/bloc-meeting/record-meeting.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { provinces, signedInAs } from "#test/support/sample-registry.ts";
import { compareWays } from "./compare-ways.ts";
import { unitCircumstances } from "./unit-circumstances.ts";

const homes = ["kon-tum", "gia-lai", "dak-lak"];
const ids = homes.map((_, index) => anId("n", index + 1));
const first = anId("n", 1);
const members = Object.keys(provinces);

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeAll(async () => {
  deps = await voteFixture({ flagsPerCluster: 2 });
  for (const [index, home] of homes.entries()) await deps.nominate(index + 1, home, { appraisedScore: 90 - index });
});
afterAll(() => deps.close());

/** The agreeing votes of each nominee, of four. */
type Votes = readonly number[];

const request = (form?: URLSearchParams) =>
  aSignedInRequest(signedInAs("an-lam-dong"), {
    query: new URLSearchParams("season=nam-2022&body=cluster&cluster=tay-nguyen"),
    ...(form && { method: "POST", form }),
  });

const readLeftOut = (html: string) => parse(html).querySelector("[aria-labelledby=left-out] dl")?.textContent;

const readConcerns = (html: string) =>
  parse(html)
    .querySelectorAll(".concerns li")
    .map(({ textContent }) => textContent);

async function byBallot(votes: Votes) {
  const { html } = parsePage(await openSessionRoute(deps, request()));
  const listed = ids.filter((id) => html.includes(`value="${id}"`));
  const closes = addSeconds(deps.clock.now(), 6 * 86_400);
  const form = new URLSearchParams({ id: anId("s", 1), title: "Bình xét", date: toLocalDate(closes), time: "17:00" });
  for (const id of listed) form.append("nominations", id);
  const concerns = readConcerns(parsePage(await openSessionRoute(deps, request(form))).html);
  await deps.open(1, { nominations: listed, date: toLocalDate(closes) });
  const step = { sessionId: anId("s", 1), round: 1 };
  await deps.steps.invite({ ...step, taskToken: "token" });
  for (const member of members) {
    const choices = ids.flatMap((id, index): [string, string][] => {
      // In this order, nobody agrees to more nominees than there are places.
      const others = index === 1 ? ["lam-dong", "dak-nong"] : ["dak-nong", "lam-dong"];
      const position = [...homes.toSpliced(index, 1), ...others].indexOf(member);
      const choice = position < votes[index]! ? "agree" : "disagree";
      return listed.includes(id) && position >= 0 ? [[`choice-${id}`, choice]] : [];
    });
    const { status, text } = parsePage(await deps.cast(`an-${member}`, Object.fromEntries(choices)));
    if (status >= 400) throw new Error(`Ballot of ${member}: ${text}`);
  }
  deps.setNow(addSeconds(closes, 86_400));
  await deps.steps.tally(step);
  const chosen = (await deps.loadSession(1)).results[0]!.candidates.filter(({ outcome }) => outcome === "chosen");
  const order = chosen.toSorted((a, b) => b.agree - a.agree || a.nominationId.localeCompare(b.nominationId));
  return {
    listed,
    concerns,
    leftOut: readLeftOut(html),
    results: [order.map(({ nominationId }) => nominationId).join(" ")],
  };
}

/** Tries every way to give the two places, and returns those that are stored without a question. */
async function byConference(votes: Votes) {
  const { html } = parsePage(await recordMeeting(deps, request()));
  const listed = ids.filter((id) => html.includes(`name="rank-${id}"`));
  const rankings = [[], ...listed.flatMap((a) => [[a], ...listed.filter((b) => b !== a).map((b) => [a, b])])];
  const votesOf = (id: string) => votes[ids.indexOf(id)]!;
  const results = new Set<string>();
  for (const ranking of rankings) {
    const form = new URLSearchParams({ date: "08/10/2022" });
    for (const member of members) form.append("attendees", `lm-${member}`);
    for (const id of listed) {
      form.set(`rank-${id}`, ranking.includes(id) ? String(ranking.indexOf(id) + 1) : "none");
      form.set(`agree-${id}`, String(votesOf(id)));
    }
    const { location } = parsePage(await recordMeeting(deps, request(form)));
    const meeting = location && (await deps.sessions.findMeeting(location.split("/").at(-1)!));
    if (!meeting) continue;
    const ranked = meeting.entries.flatMap(({ nominationId, rank }) => (rank === undefined ? [] : nominationId));
    // Equal votes may stand in either order.
    results.add((new Set(ranked.map(votesOf)).size === 1 ? ranked.toSorted() : ranked).join(" "));
  }
  return { listed, concerns: readConcerns(html), leftOut: readLeftOut(html), results: [...results] };
}

async function change(fields: Partial<Nomination>) {
  const before = (await deps.nominations.find(first))!;
  await deps.nominations.save({ before, after: { ...before, ...fields }, events: [] });
}

it("lists and counts in a conference as in a ballot", () =>
  compareWays({
    deps,
    seed: 69,
    circumstances: {
      ...unitCircumstances(deps, "htx-kon-tum", "HTX kon-tum", "FLAG_VCA"),
      frozen: () => freezeAsDesk(deps, first),
      objected: () => change({ objected: deps.clock.now() }),
      objectionAnswered: () => change({ against: 1 }),
      published: () => change({ published: { from: deps.clock.now(), until: "2022-10-20T16:59:59.999Z" } }),
      withdrawn: () => withdrawDossier(deps, first, { ...signedInAs("hoa").seats[0]!, organisationId: "htx-kon-tum" }),
      scoredLowest: () => change({ appraisedScore: 70 }),
    },
    inputs: [
      [3, 3, 3],
      [3, 4, 0],
      [4, 2, 1],
      [2, 2, 2],
    ],
    mixedRuns: 6,
    settle: async () => refreshConcerns(deps, await deps.nominations.findMany(ids)),
    first: byBallot,
    second: byConference,
    meantDifferences: [
      {
        reason: "A ballot may agree to only two of three nominees, so half passes. A conference keeps two thirds",
        applies: ({ input }, { listed, results }) =>
          listed.length > 2 && ids.some((id, index) => input[index] === 2 && results[0]!.includes(id)),
        expected: ({ results }, votes) => ({
          results: [
            results[0]!
              .split(" ")
              .filter((id) => votes[ids.indexOf(id)]! > 2)
              .join(" "),
          ],
        }),
      },
    ],
  }));
