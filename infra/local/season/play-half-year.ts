import { join } from "node:path";
import { awardOf, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import { linksMailedTo } from "../demo/mailbox.ts";
import { draft, filesChecked, submit, type Proposal, uploadFiles } from "../demo/nominate.ts";
import { type DossierFile, readPapers } from "../demo/papers.ts";
import type { Play } from "../demo/play.ts";
import { reviewAll } from "../demo/reviews.ts";
import { signByLink } from "../demo/sign.ts";
import { castByLink, openSession } from "../demo/vote.ts";
import { castOf, type Division, nationalCast } from "./clusters.ts";
import { rounds, type Planned, type Round, type SeasonPlan } from "./plan-season.ts";

/** What a played half year had, besides what its host counted. */
type Played = { readonly ballots: number; readonly decisions: number };

/** People who are at work at the same moment. */
const lanes = 6;

/** Nominees whom the desk puts before the council in one session, and so many of them it is offered at once. */
const mostOnOneList = 60;
const mostOffered = 500;

const clusterRound = "cum-khoi-2020";
const clusterTitle = (name: string) => `Hội nghị bình xét, suy tôn năm 2020 – ${name}`;

/**
 * The half year as people would go through it, all four rounds at the same time: dossiers are written
 * and sent in, appraised by the provinces, flags are voted by the clusters, all is appraised by the
 * desk, voted by the council, and signed. It takes three days of the clock, so that sweeps and
 * deadlines run through it too.
 */
export const playHalfYear = async (
  { home, scene }: Play,
  plan: SeasonPlan,
  { clusters }: Division,
): Promise<Played> => {
  const { nominations } = plan;
  let ballots = 0;
  const vote = (members: readonly string[], sessions: number) =>
    inLanes(lanes, members, async (member) => {
      for (const link of await linksMailedTo(home, member, "ballot", sessions))
        if (await castByLink(home, link, () => "agree")) ballots += 1;
    });

  // One act after the other: few functions are at work at a time, and the host keeps few in memory.
  await scene("2021-04-05T08:30", `${nominations.length} dossiers are written`, () =>
    inLanes(lanes, nominations, (planned) => draft(home, proposalOf(planned))),
  );
  await scene("2021-04-05T10:00", "their papers are sent", async () => {
    const sending = (planned: Planned) => {
      const { officer, files } = proposalOf(planned);
      return [home, planned.id, officer, files] as const;
    };
    await inLanes(lanes, nominations, (planned) => uploadFiles(...sending(planned)));
    // Looked at one after the other, and later: whoever looks again and again keeps the checks waiting.
    for (const planned of nominations) await filesChecked(...sending(planned));
  });
  await scene("2021-04-05T11:00", "they are sent in", () =>
    inLanes(lanes, nominations, ({ id, house }) => submit(home, id, house.officer)),
  );

  const alliances = clusters.flatMap(({ members }) => members);
  const appraised = alliances
    .map(({ province }) => ({
      address: castOf({ province }).reviewer,
      waiting: nominations.filter(
        ({ house }) => house.kind === "cooperative" && house.province === province,
      ).length,
    }))
    .filter(({ waiting }) => waiting > 0);
  await scene("2021-04-05T14:00", `${appraised.length} provinces appraise`, async () => {
    await inLanes(lanes, appraised, ({ address, waiting }) =>
      reviewAll(home, address, waiting, { answer: "approve" }),
    );
  });

  const votes = clusters.flatMap((cluster) => {
    const provinces = new Set(cluster.members.map(({ province }) => province));
    const flags = nominations.filter(
      ({ award, house }) =>
        award === "FLAG_VCA" && house.kind !== "unit" && provinces.has(house.province),
    );
    return flags.length === 0 ? [] : [{ cluster, flags }];
  });
  await scene("2021-04-05T16:00", `${votes.length} clusters open their votes`, async () => {
    await inLanes(lanes, votes, async ({ cluster, flags }) => {
      const [leader] = cluster.members;
      if (!leader) return;
      await openSession(home, {
        opener: castOf(leader).voter,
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
  await scene("2021-04-06T08:00", "the clusters vote", async () => {
    for (const { cluster, flags } of votes) {
      // Whose own province has all the flags on the list may not vote, and is not asked.
      const voting = cluster.members.filter(({ province }) =>
        flags.some(({ house }) => house.province !== province),
      );
      await vote(
        voting.map((member) => castOf(member).voter),
        1,
      );
    }
  });

  await scene("2021-04-06T10:00", "the desk appraises them all", async () => {
    const answer = { answer: "approve", score: "92" } as const;
    await reviewAll(home, nationalCast.desk, nominations.length, answer);
  });

  const lists = rounds.flatMap((round) => listsOf(round, nominations));
  let decisions = 0;
  await scene("2021-04-06T14:00", `the desk opens ${lists.length} sessions`, async () => {
    const left = new Set(nominations);
    for (const { round, title, size } of lists) {
      const own = [...left].filter(({ roundId }) => roundId === round.id).sort(byAward(round));
      let chosen: readonly Planned[] = [];
      await openSession(home, {
        opener: nationalCast.desk,
        season: round.id,
        body: "council",
        title,
        candidates: [],
        choose: (offered) => {
          const there = new Set(offered);
          const here = own.filter(({ id }) => there.has(id));
          chosen = here.slice(0, size);
          const all = here.length >= Math.min(own.length, mostOffered);
          return all ? chosen.map(({ id }) => id) : undefined;
        },
        date: "2021-04-12",
        time: "17:00",
        note: "",
      });
      for (const one of chosen) left.delete(one);
      decisions += new Set(chosen.map(({ award }) => award)).size;
    }
  });
  await scene("2021-04-06T16:00", "the council votes", () =>
    vote(nationalCast.council, lists.length),
  );
  await scene("2021-04-07T08:30", `the chairman signs ${decisions} decisions`, async () => {
    const links = await linksMailedTo(home, nationalCast.chairman, "sign", decisions);
    // One person, one after the other: each reads a whole drawn decision.
    for (const link of links) await signByLink(home, link);
  });
  // A service that was too busy to close a nomination is asked again after minutes of this clock.
  await scene("2021-04-07T10:00", "the last workflows end", () => Promise.resolve());
  return { ballots, decisions };
};

const proposalOf = ({ roundId, award, house, person, name }: Planned): Proposal => ({
  name,
  officer: house.officer,
  season: roundId,
  award,
  files: papersFor(award),
  ...(person && { person }),
  achievements: `- ${name} hoàn thành xuất sắc nhiệm vụ năm 2020 (dữ liệu mẫu).`,
  earlierAwards: "",
});

/** A list of the council, none longer than is voted on at one sitting; each award on it leads to a decision. */
type CouncilList = { readonly round: Round; readonly title: string; readonly size: number };

const listsOf = (round: Round, nominations: readonly Planned[]): CouncilList[] => {
  const nominees = nominations.filter(({ roundId }) => roundId === round.id).length;
  const parts = Math.ceil(nominees / mostOnOneList);
  return Array.from({ length: parts }, (_, at) => ({
    round,
    size: Math.ceil(nominees / parts),
    title: `Phiên họp Hội đồng: ${round.name} (danh sách ${at + 1})`,
  }));
};

const byAward =
  ({ awards }: Round) =>
  (one: Planned, two: Planned): number =>
    awards.indexOf(one.award) - awards.indexOf(two.award);

/** Does something for each of many things in their order, so many at once and never more. */
const inLanes = async <Thing>(
  lanes: number,
  things: readonly Thing[],
  act: (thing: Thing) => Promise<unknown>,
): Promise<void> => {
  const left = things.values();
  const lane = async () => {
    for (const thing of left) await act(thing);
  };
  await Promise.all(Array.from({ length: lanes }, lane));
};

/** The papers that an award asks for, and no more; everybody in a season sends the same. */
export const papersFor = (award: AwardCode): DossierFile[] => {
  const required: readonly string[] = awardOf(award).required;
  return readPapers(join(import.meta.dirname, "data/papers")).filter(({ slot }) =>
    required.includes(slot),
  );
};
