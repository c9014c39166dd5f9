import { createBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers, demoReviewerFor } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { createScenarioContext } from "#infra/scenarios/demo/scenario.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import type { SeasonHost } from "../support/season-host.ts";
import { voteByMail, type KnownBallot, type ChoicePicker } from "./ballots.ts";

const voters = Object.values(demoUsers.voters);
const nameOf = (id: string) => readDemoNominees().find((one) => one.id === id)?.name ?? "";

/** One nominee from each of the cluster's provinces. */
const clusterNominees = [
  "lien-minh-htx-dak-lak",
  "htx-cong-bang-po-ko",
  "htx-dan-len-quy-anh",
  "htx-cong-bang-thuan-an",
  "htx-van-tai-dien-hong",
] as const;
const tiedNominees = ["htx-nam-yang", "htx-dan-len-quy-anh", "lien-minh-htx-dak-lak"] as const;

/** A session that a test played, with its nominations and known ballots. */
export type PlayedSession = {
  readonly id: string;
  readonly title: string;
  readonly nominations: ReadonlyMap<string, string>;
  readonly ballots: KnownBallot[];
};

const submitNominees = async (season: SeasonHost, nominees: readonly string[], seasonId: string) => {
  const made = new Map<string, string>();
  for (const nominee of nominees) {
    const { id, name } = await createSubmittedNomination(season, {
      nominee,
      season: seasonId,
      award: "FLAG_VCA",
    });
    made.set(nominee, id);
    const facts = readDemoNominees().find((one) => one.id === nominee)!;
    // An alliance's own dossier skips the provincial review.
    if (facts.kind === "cooperative") {
      await reviewByMail(season.url, demoReviewerFor(facts.province), name, { answer: "approve" });
    }
  }
  await season.settled();
  return made;
};

const openClusterSession = async (
  season: SeasonHost,
  seasonId: string,
  title: string,
  nominees: readonly string[],
): Promise<PlayedSession> => {
  const nominations = await submitNominees(season, nominees, seasonId);
  const id = await openSession(season.url, {
    opener: demoUsers.voters["Gia Lai"],
    season: seasonId,
    body: "cluster",
    title,
    note: "",
    candidates: nominees.map(nameOf),
    date: "2022-10-20",
    time: "17:00",
  });
  return { id, title, nominations, ballots: [] };
};

const playRound = async (
  season: SeasonHost,
  voted: PlayedSession,
  number: number,
  choiceOfVoter: (at: number) => ChoicePicker,
) => {
  const about = { ...voted, title: voted.title, round: number };
  for (const [at, voter] of voters.entries()) {
    voted.ballots.push(await voteByMail(season.url, voter, about, choiceOfVoter(at)));
  }
  await season.settled();
};

const against =
  (nominee: string): ChoicePicker =>
  (name) =>
    name === nameOf(nominee) ? "disagree" : "agree";
const agreeToAll: ChoicePicker = () => "agree";

/**
 * Plays a cluster vote of five voters for three places. Each voter is recused from their own
 * province's nominee, and three from one more where they hold an office. Four nominees meet no
 * dissent, and so tie. In round two, one of those loses a vote.
 */
export const playCluster = async (season: SeasonHost): Promise<PlayedSession> => {
  const title = "Bình xét Cờ thi đua của Cụm năm 2022";
  const voted = await openClusterSession(season, "co-thi-dua-2022", title, clusterNominees);
  await createScenarioContext(season.url).scene("2022-10-12T14:00", "the first round", () =>
    playRound(season, voted, 1, () => against("htx-cong-bang-thuan-an")),
  );
  await createScenarioContext(season.url).scene("2022-10-13T14:00", "the second round", () =>
    playRound(season, voted, 2, (at) => (at === 2 ? against("htx-van-tai-dien-hong") : agreeToAll)),
  );
  return voted;
};

/**
 * Plays a vote of three nominees for two places that ties in both rounds. The result includes the
 * chair's link.
 */
export const playTie = async (season: SeasonHost): Promise<PlayedSession & { readonly chair: string }> => {
  const title = "Bình xét bổ sung hai Cờ thi đua của Cụm";
  const voted = await openClusterSession(season, "co-bo-sung-2022", title, tiedNominees);
  await createScenarioContext(season.url).scene("2022-10-17T09:00", "equal", () =>
    playRound(season, voted, 1, () => agreeToAll),
  );
  await createScenarioContext(season.url).scene("2022-10-18T09:00", "equal again", () =>
    playRound(season, voted, 2, () => agreeToAll),
  );
  const [chairman = ""] = demoUsers.council;
  const chair = await waitForEmailedLink(season.url, chairman, "chair", title);
  return { ...voted, chair };
};

/** Settles a tie through the chair's emailed link. */
export const settleTie = async (home: string, link: string, chosen: readonly string[], reason: string) => {
  const chair = createBrowser(home);
  const page = await chair.open(link);
  return chair.send(page, ({ action }) => action === home + link, { chosen, reason });
};
