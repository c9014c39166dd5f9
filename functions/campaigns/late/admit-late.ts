import { Line } from "../../../schemas/primitives.ts";
import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf, inForce } from "../../../schemas/values/dates.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { deskSeat } from "../../platform/pure/permissions.ts";
import { bareName } from "../../../schemas/values/plain-text.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { homeOf } from "../home-alliance.ts";
import type { World } from "../../ports/deps.ts";
import { admittedLate } from "../pledge.mails.ts";
import { type LateError, LatePage } from "./late.page.tsx";

const dependencies = [providers.clock, providers.mailer, providers.publicUrl, providers.registry];

type Admitting = DepsFrom<typeof dependencies>;

/** The desk lets a unit register after the last day, for a reason; the first one that was given stays. */
export const admitLate =
  (world: Admitting) =>
  async ({ frame, viewer, method, params, query, form }: SignedInVisit): Promise<Reply> => {
    if (!deskSeat(viewer)) throw new Forbidden("desk");
    const { registry, clock } = world;
    const search = searchIn(method === "POST" ? form : query);
    const [years, named] = await Promise.all([registry.campaignYears(), unitsNamed(world, search)]);
    const { found } = named;
    const year = years.find(({ id }) => id === params["campaign"]);
    if (!year) throw new NotFound("campaign");
    if (method === "GET") return show(LatePage({ frame, year, search, ...named }));

    const typed = { unit: form.get("unit") ?? "", reason: Line.parse(form.get("reason") ?? "") };
    const refuse = (errors: readonly LateError[]) =>
      show(LatePage({ frame, year, search, ...named, typed, errors }), 422);
    const unit = found.find(({ id }) => id === typed.unit);
    const home = unit && (await homeOf(world)(unit));
    const hasReason = typed.reason !== "" && typed.reason.length <= 500;
    if (!unit || !home || !hasReason)
      return refuse([
        ...(unit && home ? [] : [{ field: "unit", problem: "unit" } as const]),
        ...(hasReason ? [] : [{ field: "reason", problem: "reason" } as const]),
      ]);
    const [before] = await registry.pledges(year, [unit.id]);
    if (before?.signed) return refuse([{ field: "unit", problem: "signed" }]);
    const late = before?.late ?? {
      reason: typed.reason,
      by: viewer.person.name,
      at: clock.now(),
    };
    const pledge: Pledge = {
      campaignId: year.campaignId,
      year: year.year,
      organisationId: unit.id,
      name: unit.name,
      late,
      version: 0,
      allianceId: home.allianceId,
      titles: [],
      targets: [],
    };
    if (!before) await registry.keepPledge(pledge, undefined);
    await tellUnit(world, year, unit, late.reason);
    return seeOther(`/campaigns?year=${year.id}&alliance=${home.allianceId}`);
  };

const searchIn = (fields: URLSearchParams): string =>
  Line.parse(fields.get("q") ?? "").slice(0, 80);

/** Units that somebody can sign for, by a part of their name or by their officer's. */
const unitsNamed = async (
  { registry, clock }: Pick<World, "clock" | "registry">,
  search: string,
): Promise<{ readonly found: readonly Organisation[]; readonly more: boolean }> => {
  if (search === "") return { found: [], more: false };
  const today = dayOf(clock.now());
  const [officers, alliances] = await Promise.all([
    registry.officersNamed(search, today),
    registry.alliances(),
  ]);
  const ids = [...new Set(officers.found.map(({ role }) => role.organisationId))];
  const units = await registry.organisations(ids);
  const named = alliances.filter(
    (one) =>
      inForce(one, today) && !ids.includes(one.id) && bareName(one.name).includes(bareName(search)),
  );
  return { found: [...units, ...named], more: officers.more };
};

const tellUnit = async (
  { registry, clock, mailer, publicUrl }: Admitting,
  year: CampaignYear,
  unit: Organisation,
  reason: string,
): Promise<void> => {
  const holders = await registry.holdersAt(unit.id, dayOf(clock.now()));
  const signing = holders.filter(({ role }) => ["officer", "cluster-voter"].includes(role.role));
  const url = `${publicUrl}/campaigns/${year.id}/units/${unit.id}`;
  await mailer.send(
    ...signing.map(({ person }) => admittedLate(year, { unit, to: person, url, reason })),
  );
};

export const handler = page({
  name: "admit-late",
  for: "signed-in",
  run: inject(dependencies, admitLate),
});
