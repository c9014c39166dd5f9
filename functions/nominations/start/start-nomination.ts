import { awardOf, isAwardCode, type AwardCode } from "../../../schemas/catalogue/awards.ts";
import { Id } from "../../../schemas/primitives.ts";
import type { Campaign, Organisation, PersonRole, Season } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import type { FieldError } from "../../platform/components/field.tsx";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, InvalidInput, NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { isListed } from "../../platform/pure/listed.ts";
import { keeperSeat, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import type { Registry } from "../../ports/registry.ts";
import { homeOf } from "../../campaigns/home-alliance.ts";
import { pledgeObstacles } from "../../campaigns/pledged.ts";
import { scaleFor } from "../scale-for.ts";
import { beginNomination } from "./begin-nomination.ts";
import { ChooseAwardPage } from "./choose-award.page.tsx";
import { type Obstacle, seasonObstacles, unitObstacles } from "./eligibility.rules.ts";
import { nomineeOf, readStart, type TypedStart } from "./read-start.rules.ts";
import { StartNominationPage } from "./start-nomination.page.tsx";
import { obstacleSentence, startWords } from "./start.messages.ts";

const dependencies = [providers.clock, providers.nominations, providers.random, providers.registry];

/** Season and award first, then the nominee; the draft exists from there on. */
export const startNomination =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const asked = visit.method === "POST" ? visit.form : visit.query;
    const unit = asked.get("unit") ?? undefined;
    const seats =
      unit === undefined
        ? visit.viewer.seats.filter(({ role }) => role === "officer")
        : [await seatToWrite(world, visit.viewer, unit)];
    if (seats.length === 0) throw new Forbidden("officer");
    const award = asked.get("award") ?? "";
    const seasonId = asked.get("season");
    if (seasonId === null || !isAwardCode(award)) return chooseAward(world, visit, seats, unit);
    const season = await world.registry.season(seasonId);
    if (!season?.awards.includes(award)) throw new NotFound("season");
    return visit.method === "POST"
      ? begin(world, visit, { season, award, seats, unit })
      : showForm(world, visit, {
          season,
          award,
          seats,
          unit,
          typed: readStart(new URLSearchParams()),
        });
  };

const chooseAward = async (
  world: Pick<World, "clock" | "registry">,
  { frame }: SignedInVisit,
  seats: readonly PersonRole[],
  unit: string | undefined,
) => {
  const { registry, clock } = world;
  const day = dayOf(clock.now());
  const [owners, seasons] = await Promise.all([
    ownedBy(registry, seats, unit),
    registry.seasons(),
    // Whether they have pledged is looked up by it.
    registry.campaignYears(),
  ]);
  const ended = owners.map((owner) => unitObstacles(owner, day));
  // Whoever nominates for another one too may go on.
  const [hindered] = ended.every((obstacles) => obstacles.length > 0) ? ended.flat() : [];
  const campaigns = await registry.campaignsOf(seasons);
  const campaignOf = ({ campaignId }: Season): Campaign | undefined =>
    campaigns.find(({ id }) => id === campaignId);
  return show(
    ChooseAwardPage({
      frame,
      hindered,
      unit,
      seasons: await fewAtOnce(seasons, async (season) => {
        const obstacles = seasonObstacles({ season, campaign: campaignOf(season) }, day);
        const open = obstacles.length === 0;
        return { season, obstacles, unpledged: open ? await unpledged(world, season, owners) : [] };
      }),
    }),
  );
};

/** Why none of these can nominate for the titles of a season's year. */
const unpledged = async (
  world: Pick<World, "clock" | "registry">,
  season: Season,
  owners: readonly Organisation[],
): Promise<readonly Obstacle[]> => {
  const award = season.awards.filter(isAwardCode).find((code) => awardOf(code).pledged);
  if (!award) return [];
  const all = await fewAtOnce(owners, (owner) => pledgeObstacles(world)({ season, award, owner }));
  return all.every((obstacles) => obstacles.length > 0) ? all.flat() : [];
};

type Chosen = {
  readonly season: Season;
  readonly award: AwardCode;
  readonly seats: readonly PersonRole[];
  /** The cooperative for which somebody else writes. */
  readonly unit: string | undefined;
};

type Shown = Chosen & {
  readonly typed: TypedStart;
  readonly errors?: readonly FieldError[];
  readonly id?: Id;
};

const showForm = async (
  world: Pick<World, "clock" | "random" | "registry">,
  { frame }: SignedInVisit,
  { season, award, seats, unit, typed, errors = [], id = world.random.id("n") }: Shown,
) => {
  const organisations = await ownedBy(world.registry, seats, unit);
  return show(
    StartNominationPage({
      frame,
      season,
      award,
      organisations,
      isScored: await hasScale(world, season, award, organisations[0]),
      unit,
      typed,
      errors,
      id,
    }),
    errors.length > 0 ? 422 : 200,
  );
};

/** Whether the cluster of a unit scores by criteria, so that nobody brings a score sheet. */
const hasScale = async (
  world: Pick<World, "clock" | "registry">,
  season: Season,
  award: AwardCode,
  owner: Organisation | undefined,
): Promise<boolean> => {
  if (!owner || !awardOf(award).required.includes("score-sheet")) return false;
  const home = await homeOf(world)(owner);
  const scale = home && (await scaleFor(world)({ award, seasonId: season.id, ...home }));
  return scale !== undefined;
};

const begin = async (
  world: DepsFrom<typeof dependencies>,
  visit: SignedInVisit,
  { season, award, seats, unit }: Chosen,
): Promise<Reply> => {
  const { language } = visit.frame;
  const id = Id.safeParse(visit.form.get("id"));
  if (!id.success || !id.data.startsWith("n-")) throw new InvalidInput("form id");
  const typed = readStart(visit.form);
  const again = (errors: readonly FieldError[]) =>
    showForm(world, visit, { season, award, seats, unit, typed, errors, id: id.data });

  const seat =
    seats.find(({ organisationId }) => organisationId === typed.organisationId) ?? seats.at(0);
  const [owner] = seat ? await ownedBy(world.registry, [seat], unit) : [];
  if (!seat || !owner) throw new NotFound("organisation");
  const { nominee, errors } = nomineeOf(typed, owner);
  if (!nominee)
    return again(errors.map(({ field, word }) => ({ field, message: startWords[language][word] })));

  const begun = await beginNomination(world)({ id: id.data, season, award, nominee, owner, seat });
  switch (begun.outcome) {
    case "begun":
      return seeOther(`/nominations/${begun.nomination.id}/details`);
    case "no-alliance":
      return again([{ field: "who", message: startWords[language].noAlliance(owner.province) }]);
    case "refused":
      return again(
        begun.obstacles.map((obstacle) => ({
          field: "who",
          message: obstacleSentence(obstacle, language),
        })),
      );
  }
};

const ownedBy = (
  registry: Registry,
  seats: readonly PersonRole[],
  unit: string | undefined,
): Promise<readonly Organisation[]> =>
  registry.organisations(
    unit === undefined ? seats.map(({ organisationId }) => organisationId) : [unit],
  );

/** The seat by which somebody writes for a cooperative of a province that he or she keeps. */
const seatToWrite = async (
  { registry, clock }: Pick<World, "clock" | "registry">,
  viewer: Viewer,
  unit: string,
): Promise<PersonRole> => {
  const owner = await registry.organisation(unit);
  const alliance = owner && (await registry.allianceOf(owner.province, dayOf(clock.now())));
  const seat = keeperSeat(viewer, alliance?.id);
  const isWritten = owner && isListed(owner) && owner.kind !== "provincial-alliance";
  if (!seat || !isWritten || seatOf(viewer, ["officer"], unit)) throw new NotFound("organisation");
  return seat;
};

export const handler = page({
  name: "start-nomination",
  for: "signed-in",
  run: inject(dependencies, startNomination),
});
