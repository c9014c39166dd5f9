import { getAward, type AwardCode } from "#schemas/catalogue/awards.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { byId, type Chooser, subChooser } from "../chooser.ts";
import { chooseName, inventName } from "../forms/answers.ts";
import type { Intent, Move } from "../moves/step.ts";
import { currentOrganisations, findPerson, groupOf, successorOf, unitsOf, currentRoles } from "../world/directory.ts";
import { dakLak, national } from "../world/registry.ts";
import { routeOf } from "../world/routes.ts";
import type { World } from "../world/world.ts";

/** The stages by which some work reaches its end. Playing only the first few leaves it waiting. */
type Scene = (world: World, chooser: Chooser) => Move[][];

export const desk = `desk@${national}`;
export const administrator = `administrator@${national}`;

export const task = (who: string, kind: string, intent: Intent = {}): Move => ({
  move: "task",
  who,
  kind,
  isDutiful: true,
  ...intent,
});

export const visit = (who: string | undefined, path: string, intent: Intent = {}): Move => ({
  move: "visit",
  ...(who !== undefined && { who }),
  path,
  isDutiful: true,
  ...intent,
});

/** Opens a page and sends the form that posts to it. */
export const send = (who: string | undefined, path: string, fields: Record<string, string[]> = {}) =>
  visit(who, path, { goal: routeOf(path, "POST"), fields });

function pickProvince(world: World, chooser: Chooser, award: AwardCode) {
  const season = chooser.pick(
    "season",
    world.records.all("season").filter(({ allianceId, awards }) => allianceId !== undefined && awards.includes(award)),
    byId,
    ({ closes }) => (closes < world.today() ? 0.05 : 1),
  );
  const allianceId = season?.allianceId ?? "";
  const units = chooser.order("units", unitsOf(world, allianceId), byId);
  return { season: season?.id ?? "", allianceId, units, reviewer: `reviewer@${allianceId}` };
}

function nominate(chooser: Chooser, unit: string, season: string, award: AwardCode): Move {
  const kinds: readonly string[] = getAward(award).for;
  const isPerson = chooser.pick(`kind ${unit}`, kinds) === "individual";
  return {
    move: "nominate",
    unit,
    season,
    award,
    ...(isPerson && { person: chooseName(chooser, unit) }),
    ...(chooser.chance(`draft ${unit}`, 0.12) && { isDraft: true }),
  };
}

export const uploadScale = ({ year }: World, who: string, groupId: string): Move =>
  visit(who, `/registry/clusters/${year}/${groupId}/scale`, {
    goal: "/registry/clusters/{year}/{cluster}/scale",
    fields: { file: [] },
  });

const hasNomination = ({ records }: World, unitId: string, seasonId: string, award: string) =>
  records.all("nomination").some((one) => one.ownerId === unitId && one.seasonId === seasonId && one.award === award);

/** No appraisal gives this score, so it always differs from the recorded one. */
export const correctedScore = { score: ["96,5"] };

export const correctScore = (who: string, id: string): Move =>
  visit(who, `/nominations/${id}/correct-score`, {
    goal: "/nominations/{id}/correct-score",
    fields: correctedScore,
    sending: "once",
  });

/** A score is corrected, and the bloc's leader tries to vote before anybody has confirmed it. */
const scoreScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "FLAG_PROVINCE");
  // Points on a scale cannot be corrected.
  const scaled = new Set(world.records.all("scale").map(({ clusterId }) => clusterId));
  const unit = units
    .filter(({ id }) => !hasNomination(world, id, season, "FLAG_PROVINCE"))
    .find(({ id }) => groupOf(world, id) && !scaled.has(groupOf(world, id)!.id))?.id;
  const bloc = unit === undefined ? undefined : groupOf(world, unit);
  if (unit === undefined || !bloc) return [];
  return [
    [
      { move: "nominate", unit, season, award: "FLAG_PROVINCE" },
      task(reviewer, "review"),
      { move: "correct-score", who: reviewer, unit },
      visit(`officer@${bloc.leader}`, `/sessions/new?season=${season}&cluster=${bloc.id}&body=cluster`),
    ],
  ];
};

const blocScene =
  (by: "ballot" | "meeting"): Scene =>
  (world, chooser) => {
    const { season, units, reviewer } = pickProvince(world, chooser, "FLAG_PROVINCE");
    const free = units.filter(({ id }) => !hasNomination(world, id, season, "FLAG_PROVINCE"));
    const blocs = free.flatMap(({ id }) => groupOf(world, id) ?? []);
    // A bloc of three cannot keep a ballot secret, so it must meet.
    const bloc = blocs.find(({ members }) => members.length > 3 === (by === "ballot")) ?? blocs[0];
    if (!bloc) return [];
    const nominees = free.filter(({ id }) => bloc.members.includes(id));
    const leader = `officer@${bloc.leader}`;
    const query = `season=${season}&cluster=${bloc.id}`;
    const approved = [
      ...(chooser.chance("scale", 0.5) ? [uploadScale(world, reviewer, bloc.id)] : []),
      ...nominees
        .slice(0, chooser.integer("count", 2, 3))
        .map(({ id }) => nominate(chooser, id, season, "FLAG_PROVINCE")),
      task(reviewer, "review"),
    ];
    // A year has few meetings, so each is left waiting.
    if (by === "meeting") return [[...approved, visit(leader, `/meetings/new?${query}`)]];
    return [
      approved,
      [visit(leader, `/sessions/new?${query}&body=cluster`)],
      bloc.members.map((id) => task(`officer@${id}`, "ballot")),
      [task(reviewer, "dispatch")],
    ];
  };

/** Two nominees get the same score and the same votes, until the chair has to decide. */
const tieScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "FLAG_PROVINCE");
  const voted = new Set(world.records.all("session").map(({ clusterId }) => clusterId));
  const bloc = units
    .flatMap(({ id }) => groupOf(world, id) ?? [])
    .find(({ id, members }) => members.length > 3 && !voted.has(id));
  if (!bloc) return [];
  const nominees = bloc.members
    .filter((id) => id !== bloc.leader && !hasNomination(world, id, season, "FLAG_PROVINCE"))
    .slice(0, 2);
  const leader = `officer@${bloc.leader}`;
  const fields = { choices: ["agree", "agree"] };
  return [
    [
      ...nominees.map((unit): Move => ({ move: "nominate", unit, season, award: "FLAG_PROVINCE" })),
      task(reviewer, "review", { fields: { score: ["90"] } }),
      visit(leader, `/sessions/new?season=${season}&cluster=${bloc.id}&body=cluster`),
      ...bloc.members.map((id) => task(`officer@${id}`, "ballot", { fields })),
    ],
  ];
};

/** Every bloc may get a scale, and some units then prepare their dossiers without submitting them. */
const preparationScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "FLAG_PROVINCE");
  const blocIds = [...new Set(units.flatMap(({ id }) => groupOf(world, id)?.id ?? []))];
  return [
    [
      ...blocIds.filter((id) => chooser.chance(id, 0.75)).map((id) => uploadScale(world, reviewer, id)),
      ...units.slice(0, 2).map(({ id }) => ({ ...nominate(chooser, id, season, "FLAG_PROVINCE"), isDraft: true })),
    ],
  ];
};

const proposalScene: Scene = (world, chooser) => {
  const award = chooser.pick<AwardCode>("award", ["MERIT_PROVINCE", "MERIT_PM", "COMMENDATION"])!;
  const { season, units, reviewer } = pickProvince(world, chooser, award);
  return [
    units.slice(0, 2).map(({ id }) => nominate(chooser, id, season, award)),
    [task(reviewer, "review")],
    [task(reviewer, "dispatch")],
    [task(reviewer, "answer")],
  ];
};

/** An answer is recorded with a wrong number, and its correction is left to wait for a second person. */
const correctionScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "MERIT_PROVINCE");
  const nominated = units.slice(0, 3).map(({ id }) => nominate(chooser, id, season, "MERIT_PROVINCE"));
  const steps = ["review", "dispatch", "answer"].map((kind) => task(reviewer, kind));
  return [[...nominated, ...steps, { move: "correct-answer" }]];
};

const commendationScene: Scene = (world, chooser) => {
  const { season, reviewer } = pickProvince(world, chooser, "COMMENDATION");
  const intent = { goal: "/submissions", sending: "once" } as const;
  return [[visit(reviewer, `/submissions?commend=${season}`, intent)], [task(reviewer, "unsignedList")]];
};

const earlierAwardScene: Scene = (world, chooser) => {
  const { units, reviewer } = pickProvince(world, chooser, "COMMENDATION");
  const who = chooser.pick("who", [reviewer, `officer@${units[0]?.id}`]);
  const goal = "/units/{unit}/earlier-awards";
  return [[visit(who, `/units/${units[0]?.id}/earlier-awards`, { goal })]];
};

const peopleListScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "COMMENDATION");
  const [officer, goal] = [`officer@${units[0]?.id}`, "/nominations/lists/new"];
  const query = chooser.pick("award", [`${season}&award=COMMENDATION`, `dot-xuat-${world.year}&award=MERIT_CHAIR`]);
  return [[visit(officer, `${goal}?season=${query}`, { goal })], [task(reviewer, "review")]];
};

/** The province writes a dossier for a unit, whose officer must then confirm it. */
const assistedScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "COMMENDATION");
  const goal = "/nominations/new";
  return [[visit(reviewer, `${goal}?season=${season}&award=COMMENDATION&unit=${units[0]?.id}`, { goal })]];
};

/** A reviewer enters a paper dossier, which somebody else must appraise. */
const paperScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "MERIT_PROVINCE");
  const unit = units.find(({ id }) => !hasNomination(world, id, season, "MERIT_PROVINCE")) ?? units[0];
  const move = nominate(chooser, unit?.id ?? "", season, "MERIT_PROVINCE");
  return move.move === "nominate" ? [[{ ...move, writer: reviewer }]] : [];
};

/** A province opens a season for one day, and a unit submits in its last minute. */
const closingNightScene: Scene = (world, chooser) => {
  if (!world.traits.includes("scan-lag")) return [];
  const { units, reviewer } = pickProvince(world, chooser, "MERIT_PROVINCE");
  const today = [formatShortDate(world.today())];
  const year = [world.today().slice(0, 4)];
  const season = { name: [`Đợt xét ngày ${today[0]}`], kind: ["thematic"], year, opens: today, closes: today };
  return [[send(reviewer, "/province/seasons", season), { move: "submit-at-closing", unit: units[0]?.id ?? "" }]];
};

const newcomerScene: Scene = () => [[visit(undefined, "/join", { goal: "/join" })]];

const campaignScene: Scene = () => [[visit(desk, "/campaigns/new", { goal: "/campaigns/new" })]];

/** What people do with a record after its end. */
const aftermathScene: Scene = (world, chooser) => {
  const pick = <K extends "decision" | "session" | "submission">(kind: K, state: string) =>
    chooser
      .order(
        kind,
        world.records.all(kind).filter((one) => one.state === state),
        byId,
      )
      .slice(0, 1);
  const act = chooser.pick("act", ["correct", "change", "revoke"]);
  return [
    [
      ...pick("session", "announced").map(({ id, openedBy }) => visit(openedBy, `/sessions/${id}/minutes`)),
      ...pick("submission", "issued").map(({ id, allianceId }) =>
        visit(`reviewer@${successorOf(world, allianceId)}`, `/submissions/${id}`, {
          goal: "/submissions/{id}/bundle",
        }),
      ),
      ...pick("decision", "published").flatMap(({ id }) => [
        send(desk, `/decisions/${id}/amend/${act}`),
        visit(desk, `/decisions/${id}`, { goal: "/decisions/{id}/awardees.xlsx" }),
      ]),
    ],
  ];
};

const alliances = (world: World) => currentOrganisations(world).filter(({ kind }) => kind === "provincial-alliance");

const nationalScene =
  (
    awards: readonly AwardCode[],
    fits: (season: Season) => boolean = () => true,
    by: "ballot" | "meeting" = "ballot",
  ): Scene =>
  (world, chooser) => {
    const award = chooser.pick("award", awards)!;
    const seasons = world.records
      .all("season")
      .filter((one) => one.allianceId === undefined && one.awards.includes(award) && fits(one));
    const season = chooser.pick("season", seasons, byId)?.id;
    if (season === undefined) return [];
    const provinces = chooser
      .order("provinces", alliances(world), byId)
      .slice(0, award !== "FLAG_VCA" ? 2 : by === "ballot" ? 4 : 1);
    const units = provinces.flatMap(({ id }) => {
      const staffed = unitsOf(world, id).filter((unit) => findPerson(world, `officer@${unit.id}`));
      return chooser.pick("unit", staffed, byId)?.id ?? [];
    });
    if (award !== "FLAG_VCA" && chooser.chance("own staff", 0.3)) units.push(national);
    const cluster = groupOf(world, provinces[0]?.id ?? "");
    const leader = `cluster-voter@${cluster?.leader}`;
    const council = world.records.all("role").filter(({ role }) => role.startsWith("council"));
    const clusterStages: Move[][] =
      by === "meeting"
        ? [[visit(leader, `/meetings/new?season=${season}&cluster=${cluster?.id}`)], [task(desk, "blocMeeting")]]
        : [
            [task(leader, "clusterSession")],
            [...alliances(world).map(({ id }) => task(`cluster-voter@${id}`, "ballot")), { move: "wait", hours: 120 }],
          ];
    return [
      [
        ...(award === "FLAG_VCA" && cluster ? [uploadScale(world, leader, cluster.id)] : []),
        ...units.map((unit) => nominate(chooser, unit, season, award)),
      ],
      provinces.map(({ id }) => task(`reviewer@${id}`, "review")),
      ...(award === "FLAG_VCA" ? clusterStages : []),
      [task(desk, "review"), task(desk, "councilSession")],
      [...council.map(({ personId }) => task(personId, "ballot")), task(desk, "decision")],
      [task(`chairman@${national}`, "sign")],
      ...(world.traits.includes("office-signs")
        ? [
            [task(desk, "fileCopy")],
            currentRoles(world)
              .filter(({ role }) => role === "desk" || role === "administrator")
              .map(({ personId }) => task(personId, "confirmCopy")),
          ]
        : []),
    ];
  };

/** One nominee is put forward in every national season that offers the award. Its scope decides how many get in. */
const everySeasonScene: Scene = (world, chooser) => {
  const award = chooser.pick<AwardCode>("award", ["MEDAL_COOP", "TEAM_ADV", "MERIT_BCH"])!;
  const unit = chooser.pick("unit", unitsOf(world, dakLak), byId)?.id ?? "";
  const seasons = world.records.all("season").filter((one) => !one.allianceId && one.awards.includes(award));
  return [seasons.map(({ id }) => nominate(chooser, award === "TEAM_ADV" ? national : unit, id, award))];
};

/** A unit is nominated for a flag, and then that year's flag is entered as one that it already has. */
const duplicateScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "FLAG_PROVINCE");
  const unit = units.find(({ id }) => !hasNomination(world, id, season, "FLAG_PROVINCE"))?.id;
  if (unit === undefined) return [];
  const fields = { who: ["collective"], award: ["FLAG_PROVINCE"], year: [String(world.year)] };
  return [
    [
      { move: "nominate", unit, season, award: "FLAG_PROVINCE" },
      send(`officer@${unit}`, `/units/${unit}/earlier-awards`, fields),
      task(reviewer, "earlierAward"),
    ],
  ];
};

/** Two people reach one draft decision, and the desk freezes one of them. */
const blockedDecisionScene: Scene = (world, chooser) => {
  if (world.traits.includes("two-people")) return [];
  const { units, reviewer } = pickProvince(world, chooser, "MERIT_PROVINCE");
  const season = `dot-xuat-${world.year}`;
  const nominated = units.slice(0, 2).map(({ id }): Move => ({
    move: "nominate",
    unit: id,
    season,
    award: "MERIT_CHAIR",
    person: inventName(chooser, id),
  }));
  return [
    [...nominated, task(reviewer, "review"), task(desk, "review"), task(desk, "decision"), { move: "freeze-awardee" }],
  ];
};

/** A unit nominates three people, so that the later dossiers can reuse the papers of the first. */
const colleaguesScene: Scene = (world, chooser) => {
  const { season, units, reviewer } = pickProvince(world, chooser, "MERIT_PROVINCE");
  const nominated = ["first", "second", "third"].map((which): Move => ({
    move: "nominate",
    unit: units[0]?.id ?? "",
    season,
    award: "MERIT_PROVINCE",
    person: inventName(chooser, which),
  }));
  return [nominated, [task(reviewer, "review")]];
};

const scenes: Record<string, Scene> = {
  preparation: preparationScene,
  everySeason: everySeasonScene,
  blocBallot: blocScene("ballot"),
  blocMeeting: blocScene("meeting"),
  proposal: proposalScene,
  commendation: commendationScene,
  earlierAward: earlierAwardScene,
  peopleList: peopleListScene,
  assisted: assistedScene,
  paper: paperScene,
  correction: correctionScene,
  newcomer: newcomerScene,
  campaign: campaignScene,
  tie: tieScene,
  score: scoreScene,
  secondMeeting: blocScene("meeting"),
  // One nominee, so that the ballot that follows has places left.
  conference: (world, chooser) => [
    nationalScene(["FLAG_VCA"], undefined, "meeting")(world, chooser).slice(0, 3).flat(),
  ],
  flag: nationalScene(["FLAG_VCA"]),
  merit: nationalScene(["MERIT_BCH", "MERIT_CHAIR", "MEDAL_COOP", "TEAM_ADV"]),
  // Played to its end, so that a run also meets a signed decision.
  decided: (world, chooser) => [
    nationalScene(["MERIT_CHAIR"], ({ daysPublished }) => !daysPublished)(world, chooser).flat(),
  ],
  councilReturn: (world, chooser) => [
    nationalScene(["MERIT_CHAIR"], ({ daysPublished }) => !daysPublished)(world, chooser)
      .slice(0, 4)
      .flat()
      .map((move) =>
        move.move === "task" && move.kind === "ballot" ? { ...move, fields: { choices: ["return"] } } : move,
      ),
  ],
  // It stops by itself while the public may object.
  published: (world, chooser) => [
    nationalScene(["MERIT_BCH"], ({ daysPublished }) => Boolean(daysPublished))(world, chooser)
      .slice(0, 3)
      .flat(),
  ],
  unreviewed: (world, chooser) => nationalScene(["MERIT_BCH", "MEDAL_COOP"])(world, chooser).slice(0, 1),
  aftermath: aftermathScene,
  closingNight: closingNightScene,
  duplicate: duplicateScene,
  oldRegister: () => [[{ move: "load-old-register", alliance: dakLak }]],
  blockedDecision: blockedDecisionScene,
  colleagues: colleaguesScene,
};
export const sceneNames = Object.keys(scenes);

/** Plays a scene up to a random stage, most often the second. */
export function planScene(world: World, chooser: Chooser, name: string): Move[] {
  const stages = scenes[name]!(world, subChooser(chooser, name));
  const depths = stages.map((_, index) => index + 1);
  const depth = chooser.pick("depth", depths, String, (one) => (one === 2 ? 4 : one === 1 ? 1.5 : 1));
  return stages.slice(0, depth).flat();
}

/** More dossiers than the 50 of a page wait for one reviewer. */
export function planLongList(world: World, chooser: Chooser): Move[] {
  const units = unitsOf(world, dakLak);
  const isProvincial = world.traits.includes("two-people");
  return Array.from({ length: 55 }, (_, index) => ({
    move: "nominate",
    unit: units[index % units.length]!.id,
    season: `${isProvincial ? dakLak : "dot-xuat"}-${world.year}`,
    award: isProvincial ? "MERIT_PROVINCE" : "MERIT_CHAIR",
    person: inventName(chooser, String(index)),
  }));
}
