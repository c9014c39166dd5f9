import { signedInBrowser } from "../../demo/browser.ts";
import { postForm, recordMeeting, sendProposal } from "../../demo/steps/province.ts";
import { compareFigures, type ProvinceCase, published } from "./figures.ts";
import { isAward, readBlocs, readConfirmedAwards, readCount, readProposedCount, readUnits } from "./read-pages.ts";
import {
  allianceIdOf,
  answerProposal,
  confirmAwards,
  importUnits,
  nominateForFlag,
  openProvinceSeason,
  sampleSigner as signer,
  sampleUnits,
  signInAsReviewer,
} from "./reviewer-steps.ts";

const province = "Kiên Giang";
const year = 2020;
const figures = published.kienGiang;

/** How many of the blocs' first, second and third places are granted. */
const grantedByPlace = [figures.flags.value, figures.seconds.value, figures.thirds.value];

const units = sampleUnits(province, "cooperative", figures.units.value);

/** Assumed: the blocs are about equal in size, and each one's last member leads it. */
const blocs = Array.from({ length: figures.blocs.value }, (_, index) => {
  const members = units.filter((_unit, position) => position % figures.blocs.value === index);
  return {
    name: `Khối thi đua số ${index + 1}`,
    members,
    leader: members.at(-1),
    ranking: members.slice(0, grantedByPlace.length),
  };
});

const nominees = blocs.flatMap(({ ranking }) => ranking);

/** Many blocs that decide in meetings, and an answer that refuses some names. */
export const kienGiang: ProvinceCase = {
  title: `${province}, ${year}`,
  play: async ({ baseUrl, scene }) => {
    const signIn = () => signInAsReviewer(baseUrl, province);
    let [season, proposalUrl] = ["", ""];
    let ids: ReadonlyMap<string, string> = new Map();

    await scene("2021-03-09T08:00", `${province} imports its units and its blocs`, async () => {
      await importUnits(await signIn(), { province, year }, listUnitRows());
      season = await openProvinceSeason(await signIn(), {
        year,
        awards: ["FLAG_PROVINCE", "MERIT_PROVINCE"],
        merits: grantedByPlace.length - 1,
      });
    });
    await scene("2021-03-09T08:30", `${nominees.length} units nominate themselves`, async () => {
      ids = await nominateForFlag(baseUrl, { province, season }, nominees);
    });
    await scene("2021-03-09T09:30", "the blocs meet, and the reviewer confirms", () =>
      holdMeetings(baseUrl, season, ids),
    );
    await scene("2021-03-09T10:30", "it proposes the winners", async () => {
      const proposal = {
        alliance: allianceIdOf(province),
        season,
        signer,
        dossiers: nominees.length,
      };
      proposalUrl = await sendProposal(await signIn(), proposal);
    });
    await scene("2021-03-11T09:00", "it records the People's Committee's answer", async () => {
      await recordAnswer(baseUrl, proposalUrl, ids);
      await confirmAwards(baseUrl);
    });

    return () => readFigures(baseUrl, proposalUrl);
  },
};

function listUnitRows() {
  return blocs.flatMap(({ name, members, leader }) =>
    members.map((unit) => ({
      ...unit,
      bloc: name,
      role: unit === leader ? "Khối trưởng" : "",
    })),
  );
}

async function holdMeetings(baseUrl: string, season: string, ids: ReadonlyMap<string, string>) {
  const reviewer = await signInAsReviewer(baseUrl, province);
  const shown = await readBlocs(reviewer, year);
  for (const { name, members, leader, ranking } of blocs) {
    const url = await recordMeeting(await signedInBrowser(baseUrl, leader?.officer ?? ""), {
      season,
      bloc: shown.find((bloc) => bloc.name === name)?.id ?? "",
      date: "2021-03-09",
      present: members.length,
      ranking: ranking.map((unit) => ids.get(unit.name) ?? ""),
    });
    await postForm(reviewer, url, "act", { checked: "yes" });
  }
}

async function recordAnswer(baseUrl: string, proposalUrl: string, ids: ReadonlyMap<string, string>) {
  const granted = blocs.flatMap(({ ranking }, index) =>
    ranking.filter((_, place) => index < (grantedByPlace[place] ?? 0)),
  );
  const refused = nominees.filter((unit) => !granted.includes(unit));

  const [number = "", date = ""] = figures.decision.value.split(", ");
  await answerProposal(await signInAsReviewer(baseUrl, province), proposalUrl, {
    number,
    date,
    granted: granted.map(({ name }) => ids.get(name) ?? ""),
    refused: refused.map(({ name }) => ids.get(name) ?? ""),
  });
}

async function readFigures(baseUrl: string, proposalUrl: string) {
  const reviewer = await signInAsReviewer(baseUrl, province);
  const shown = await readBlocs(reviewer, year);
  const winners = shown.flatMap((bloc) => bloc.winners);
  const awards = await readConfirmedAwards(reviewer, await readUnits(reviewer));
  const countAtRank = (code: "FLAG_PROVINCE" | "MERIT_PROVINCE", rank: number) =>
    awards
      .filter(isAward(code, year))
      .filter(({ awardee }) => winners.some((one) => one.name === awardee && one.rank === rank)).length;

  const proposal = await reviewer.open(proposalUrl);
  return compareFigures(figures, {
    blocs: shown.length,
    units: shown.reduce((sum, { members }) => sum + members, 0),
    flags: countAtRank("FLAG_PROVINCE", 1),
    seconds: countAtRank("MERIT_PROVINCE", 2),
    thirds: countAtRank("MERIT_PROVINCE", 3),
    decision: [...new Set(awards.map(({ decision }) => decision))].join("; "),
    proposed: readProposedCount(proposal),
    refused: readCount(proposal, /(\d+) không được khen thưởng/u),
  });
}
