import { withCount } from "#schemas/values/plural.ts";
import { countSentForms } from "../demo/browser.ts";
import { waitForEmailedLinks } from "../demo/mailbox.ts";
import { requiredSampleDocuments } from "../demo/sample-documents.ts";
import { forEachConcurrently, type ScenarioContext } from "../demo/scenario.ts";
import {
  draftNomination,
  waitForFileChecks,
  submitNomination,
  type NominationInput,
  uploadFiles,
} from "../demo/steps/nominate.ts";
import { reviewAll } from "../demo/steps/reviews.ts";
import { signByLink } from "../demo/steps/sign.ts";
import { castByLink, openSession } from "../demo/steps/vote.ts";
import { allianceUsers, type EmulationGroups, nationalUsers } from "./clusters.ts";
import { seasonRounds, type PlannedNomination, type SeasonRound, type SeasonPlan } from "./plan-season.ts";
import type { StopStage } from "./season-options.ts";

type HalfYearCounts = {
  readonly ballots: number;
  readonly decisions: number;
  /** The forms that each role sent. */
  readonly forms: Readonly<Record<string, number>>;
};

/** The number of simulated users who work at the same time. */
const concurrency = 6;

/** The limit of a council session. Only a scaled season reaches it. */
const maxNomineesPerSession = 500;

const clusterRound = "cum-khoi-2020";
const clusterTitle = (name: string) => `Hội nghị bình xét, suy tôn năm 2020 – ${name}`;

/**
 * Simulates all four rounds of the half-year together through the pages: submission, provincial review, cluster votes
 * on flags, desk appraisal, council votes and signing. It spans three virtual days, so sweeps and deadlines also run.
 * With `until`, it returns before anyone acts at that stage.
 */
export async function playHalfYear(
  { baseUrl, scene: playScene }: ScenarioContext,
  plan: SeasonPlan,
  { clusters }: EmulationGroups,
  until?: StopStage,
): Promise<HalfYearCounts> {
  const { nominations } = plan;
  let ballots = 0;
  let decisions = 0;
  const forms: Record<string, number> = {};
  const scene = async (role: string, ...step: Parameters<typeof playScene>) => {
    const before = countSentForms();
    await playScene(...step);
    forms[role] = (forms[role] ?? 0) + countSentForms() - before;
  };
  const vote = (members: readonly string[], sessions: number) =>
    forEachConcurrently(concurrency, members, async (member) => {
      for (const link of await waitForEmailedLinks(baseUrl, member, "ballot", sessions))
        if ((await castByLink(baseUrl, link, () => "agree")) !== undefined) ballots += 1;
    });

  // Run the steps in phases, so that few functions are active and loaded at a time.
  const writing = `${withCount(nominations.length, "dossier is", "dossiers are")} written`;
  await scene("officers", "2021-04-05T08:30", writing, () =>
    forEachConcurrently(concurrency, nominations, (planned) => draftNomination(baseUrl, toNominationInput(planned))),
  );
  await scene("officers", "2021-04-05T10:00", "their papers are sent", async () => {
    const uploadArgs = (planned: PlannedNomination) => {
      const { officer, files } = toNominationInput(planned);
      return [baseUrl, planned.id, officer, files] as const;
    };
    await forEachConcurrently(concurrency, nominations, (planned) => uploadFiles(...uploadArgs(planned)));
    // Poll afterwards and one at a time: concurrent polling would slow the checks down.
    for (const planned of nominations) await waitForFileChecks(...uploadArgs(planned));
  });
  await scene("officers", "2021-04-05T11:00", "they are sent in", () =>
    forEachConcurrently(concurrency, nominations, ({ id, nominator }) =>
      submitNomination(baseUrl, id, nominator.officer),
    ),
  );
  if (until === "province") return { ballots, decisions, forms };

  const alliances = clusters.flatMap(({ members }) => members);
  const appraised = alliances
    .map(({ province }) => ({
      address: allianceUsers({ province }).reviewer,
      waiting: nominations.filter(
        ({ nominator }) => nominator.kind === "cooperative" && nominator.province === province,
      ).length,
    }))
    .filter(({ waiting }) => waiting > 0);
  const appraising = withCount(appraised.length, "province appraises", "provinces appraise");
  await scene("reviewers", "2021-04-05T14:00", appraising, async () => {
    await forEachConcurrently(concurrency, appraised, ({ address, waiting }) =>
      reviewAll(baseUrl, address, waiting, { answer: "approve" }),
    );
  });

  const votes = clusters.flatMap((cluster) => {
    const provinces = new Set(cluster.members.map(({ province }) => province));
    const flags = nominations.filter(
      ({ award, nominator }) => award === "FLAG_VCA" && nominator.kind !== "unit" && provinces.has(nominator.province),
    );
    return flags.length === 0 ? [] : [{ cluster, flags }];
  });
  const opening = withCount(votes.length, "cluster opens its vote", "clusters open their votes");
  await scene("clusters", "2021-04-05T16:00", opening, async () => {
    await forEachConcurrently(concurrency, votes, async ({ cluster, flags }) => {
      const [leader] = cluster.members;
      if (!leader) return;
      await openSession(baseUrl, {
        opener: allianceUsers(leader).voter,
        season: clusterRound,
        body: "cluster",
        title: clusterTitle(cluster.name),
        candidates: flags.map(({ name }) => name),
        date: "2021-04-09",
        time: "17:00",
        note: "",
      });
    });
  });
  await scene("clusters", "2021-04-06T08:00", "the clusters vote", async () => {
    for (const { cluster, flags } of votes) {
      // A member whose province has every nominee on the list may not vote and gets no ballot.
      const voting = cluster.members.filter(({ province }) =>
        flags.some(({ nominator }) => nominator.province !== province),
      );
      await vote(
        voting.map((member) => allianceUsers(member).voter),
        1,
      );
    }
  });
  if (until === "desk") return { ballots, decisions, forms };

  await scene("desk (appraisal)", "2021-04-06T10:00", "the desk appraises them all", async () => {
    const answer = { answer: "approve", score: "92" } as const;
    await reviewAll(baseUrl, nationalUsers.desk, nominations.length, answer);
  });

  const lists = seasonRounds.flatMap((round) => splitIntoCouncilLists(round, nominations));
  const calling = `the desk opens ${withCount(lists.length, "session")}`;
  await scene("desk (sessions)", "2021-04-06T14:00", calling, async () => {
    const remaining = new Set(nominations);
    for (const { round, title, size } of lists) {
      const roundNominations = [...remaining].filter(({ roundId }) => roundId === round.id).sort(byAward(round));
      let chosen: readonly PlannedNomination[] = [];
      await openSession(baseUrl, {
        opener: nationalUsers.desk,
        season: round.id,
        body: "council",
        title,
        candidates: [],
        choose: (offered) => {
          const offeredIds = new Set(offered);
          const available = roundNominations.filter(({ id }) => offeredIds.has(id));
          chosen = available.slice(0, size);
          const isComplete = available.length >= Math.min(roundNominations.length, maxNomineesPerSession);
          return isComplete ? chosen.map(({ id }) => id) : undefined;
        },
        date: "2021-04-12",
        time: "17:00",
        note: "",
      });
      for (const nomination of chosen) remaining.delete(nomination);
      decisions += new Set(chosen.map(({ award }) => award)).size;
    }
  });
  if (until === "council") return { ballots, decisions, forms };

  await scene("council", "2021-04-06T16:00", "the council votes", () => vote(nationalUsers.council, lists.length));
  if (until === "signature") return { ballots, decisions, forms };

  await scene("chairman", "2021-04-07T08:30", `the chairman signs ${decisions} decisions`, async () => {
    const links = await waitForEmailedLinks(baseUrl, nationalUsers.chairman, "sign", decisions);
    // Sequential, like one chairman: each page loads a whole rendered decision.
    for (const link of links) await signByLink(baseUrl, link);
  });
  // A workflow that was throttled while closing a nomination retries after some virtual minutes.
  await playScene("2021-04-07T10:00", "the last workflows end", () => Promise.resolve());
  return { ballots, decisions, forms };
}

const toNominationInput = ({ roundId, award, nominator, person, name }: PlannedNomination): NominationInput => ({
  name,
  officer: nominator.officer,
  season: roundId,
  award,
  files: requiredSampleDocuments(award),
  ...(person && { person }),
  achievements: `- ${name} hoàn thành xuất sắc nhiệm vụ năm 2020 (dữ liệu mẫu).`,
  earlierAwards: "",
});

/** The nominees of one council session. Each award on the list leads to a decision. */
type CouncilList = { readonly round: SeasonRound; readonly title: string; readonly size: number };

function splitIntoCouncilLists(round: SeasonRound, nominations: readonly PlannedNomination[]): CouncilList[] {
  const nominees = nominations.filter(({ roundId }) => roundId === round.id).length;
  const parts = Math.ceil(nominees / maxNomineesPerSession);
  return Array.from({ length: parts }, (_, index) => ({
    round,
    size: Math.ceil(nominees / parts),
    title: `Phiên họp Hội đồng: ${round.name}${parts > 1 ? ` (danh sách ${index + 1})` : ""}`,
  }));
}

const byAward =
  ({ awards }: SeasonRound) =>
  (a: PlannedNomination, b: PlannedNomination): number =>
    awards.indexOf(a.award) - awards.indexOf(b.award);
