// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, it } from "vitest";
import { formatConcernMark } from "#functions/nominations/concerns/concerns.messages.ts";
import { loadDossierConcerns } from "#functions/nominations/concerns/load-concerns.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { formatAwardHistory } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { reviewTable } from "#functions/nominations/review/list/review-list.handler.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { buildReviewPath } from "#functions/nominations/stages/waiting.rules.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { NewEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { compareWays } from "./compare-ways.ts";
import { unitCircumstances } from "./unit-circumstances.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let reviewPath = "";
let served: [string, string][] = [];
const id = anId("n", 1);
const tablePath = `desk_${nationalAllianceId}_lm-kon-tum`;
const tokens = new Map<string, string>();

beforeAll(async () => {
  const desk = { role: "desk", organisationId: nationalAllianceId, from: "2022-10-01" } as const;
  deps = await deskFixture({
    ...sampleRegistry,
    people: [
      ...sampleRegistry.people,
      { id: "colleague", name: "Phạm Thị Hai", email: "hai@vca.example" },
      { id: "stand-in", name: "Vũ Văn Thay", email: "thay@vca.example" },
    ],
    roles: [
      ...sampleRegistry.roles,
      { ...desk, personId: "colleague" },
      { ...desk, personId: "stand-in", until: "2022-10-20", isStandIn: true },
    ],
  });
  reviewPath = buildReviewPath(await deps.nominate(1, { current: 1, eventCount: 0 }));
  for (const who of ["desk", "colleague", "stand-in"]) tokens.set(who, deps.mailedTokens("review", who).at(-1)!);
  const { body } = await reviewTable(deps, aReviewRequest(`${tokens.get("desk")}/${tablePath}`));
  served = parse(String(body))
    .querySelectorAll("main input[type=hidden], main input[checked]")
    .map((input) => [input.getAttribute("name")!, input.getAttribute("value")!]);
});
afterAll(() => deps.close());

type Input = { readonly who: string; readonly score: string };

const answerAlone = (who: string, fields: Record<string, string>) =>
  reviewDossier(deps, aReviewRequest(`${tokens.get(who)}/${reviewPath}`, fields));

async function change(fields: Partial<Nomination>, events: NewEvent[] = []) {
  const before = await deps.nomination(1);
  await deps.nominations.save({ before, after: { ...before, ...fields }, events });
}

async function readStored() {
  const { answer, answeredBy } = await deps.stage(1);
  return { answer, answeredBy, score: (await deps.nomination(1)).appraisedScore, events: await deps.kinds(1) };
}

async function readOutcome(who: string, { status, body }: { status: number; body: unknown }) {
  const stored = await readStored();
  const isColleagues = stored.answeredBy?.kind === "person" && stored.answeredBy.personId === "colleague";
  return {
    saysDone: status < 400,
    namesColleague: who !== "colleague" && isColleagues && String(body).includes("Phạm Thị Hai"),
    stored,
  };
}

/** Returns those of a waiting dossier's concerns that a page names. */
async function readConcerns({ body }: { body: unknown }) {
  const concerns = (await deps.stage(1)).answer ? [] : await loadDossierConcerns(deps, await deps.nomination(1));
  const { textContent } = parse(String(body));
  // The single review lists earlier awards in its summary, without their mark.
  const isNamed = (concern: (typeof concerns)[number]) =>
    textContent.includes(formatConcernMark(concern, "vi")) ||
    (concern.kind === "earlier-awards" && textContent.includes(formatAwardHistory(concern.awards, "vi")));
  return concerns.filter(isNamed).map((concern) => formatConcernMark(concern, "vi"));
}

async function alone({ who, score }: Input) {
  const concerns = await readConcerns(await reviewDossier(deps, aReviewRequest(`${tokens.get(who)}/${reviewPath}`)));
  return { concerns, ...(await readOutcome(who, await answerAlone(who, { answer: "approve", score }))) };
}

async function inTable({ who, score }: Input) {
  const open = (fields?: [string, string][]) =>
    reviewTable(deps, aReviewRequest(`${tokens.get(who)}/${tablePath}`, fields));
  const concerns = await readConcerns(await open());
  return { concerns, ...(await readOutcome(who, await open([...served, ["consent", "yes"], ["score", score]]))) };
}

const needOwnAnswer = ["objectionAnswered", "questionOpen", "awardRevoked", "unitEnded"];

it("approves in the table as in the single review", () =>
  compareWays({
    deps,
    seed: 69,
    circumstances: {
      ...unitCircumstances(deps, "htx-po-ko", "HTX Pô Kô", "MERIT_BCH"),
      frozen: () => freezeAsDesk(deps, id),
      objected: () => change({ objected: deps.clock.now() }),
      objectionAnswered: () => change({ against: 1 }),
      questionOpen: () =>
        change({}, [{ kind: "question-asked", at: deps.clock.now(), actor: { kind: "system" }, facts: {} }]),
      withdrawn: () => withdrawDossier(deps, id, signedInAs("hoa").seats[0]!),
      approvedByColleague: () => answerAlone("colleague", { answer: "approve", score: "90" }),
      rejectedByColleague: () => answerAlone("colleague", { answer: "reject", reason: "Không đủ tiêu chuẩn xét." }),
      approvedByOneself: ({ who }: Input) => answerAlone(who, { answer: "approve", score: "90" }),
    },
    inputs: [
      { who: "desk", score: "60" },
      { who: "desk", score: "90" },
      { who: "stand-in", score: "90" },
    ],
    mixedRuns: 25,
    settle: async () => refreshConcerns(deps, [await deps.nomination(1)]),
    first: alone,
    second: inTable,
    meantDifferences: [
      {
        reason: "A concern needs an answer of its own, on the page that shows it",
        applies: async ({ history }, { saysDone }) =>
          saysDone && !(await deps.stage(1)).answer && history.some((name) => needOwnAnswer.includes(name)),
        expected: async () => ({ saysDone: false, stored: await readStored() }),
      },
      {
        reason: "An expired link still shows the one answer that it was about, but opens no table",
        applies: ({ history }, { namesColleague }) => namesColleague && history.includes("yearHasTurned"),
        expected: () => ({ namesColleague: false }),
      },
    ],
  }));
