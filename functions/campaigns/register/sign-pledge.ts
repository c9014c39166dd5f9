import { usualTargets } from "../../../schemas/catalogue/usual-targets.ts";
import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import type { Visit } from "../../platform/page.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import { type Consent, readConsent } from "../../platform/pure/consent.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { clusterSeat } from "../../../schemas/rules/cluster.rules.ts";
import { homeOf } from "../home-alliance.ts";
import { registration } from "../pledge.rules.ts";
import type { World } from "../../ports/deps.ts";
import { RegisterPage } from "./register.page.tsx";
import {
  type AskedTarget,
  formOf,
  readRegistration,
  type RegisterError,
  type RegisterForm,
  typedRegistration,
} from "./register.rules.ts";
import { RegistrationPage } from "./registration.page.tsx";

/** Who registers which unit for what. */
type Signing = {
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly person: Person;
};

/**
 * What a unit registers for a campaign, and its pledge. Until the last day it can be signed anew, and then the
 * latest counts; the same form sent again changes nothing.
 */
export const signPledge =
  (world: Pick<World, "clock" | "registry">) =>
  async (
    { frame, method, form, query }: Pick<Visit, "form" | "frame" | "method" | "query">,
    { year, unit, person }: Signing,
  ): Promise<Reply> => {
    const { registry, clock } = world;
    const find = async () => (await registry.pledges(year, [unit.id])).at(0);
    const home = await homeOf(world)(unit);
    if (!home) throw new NotFound("alliance");
    const [pledge, usual] = await Promise.all([find(), targetsFor(world, year, unit, home)]);
    const open = registration(year, pledge, dayOf(clock.now())) !== "over";
    const ask = (typed: RegisterForm, consent: Consent, errors: readonly RegisterError[] = []) =>
      show(
        RegisterPage({
          frame,
          year,
          unit,
          person,
          pledge,
          errors,
          consent,
          form: typed,
          usual,
        }),
        errors.length > 0 || consent === "missing" ? 422 : 200,
      );
    if (!open || (method === "GET" && pledge?.signed && !query.has("edit")))
      return show(
        RegistrationPage({ frame, year, unit, pledge, open }),
        method === "POST" && !pledge?.signed ? 409 : 200,
      );
    if (method === "GET") {
      const prefilled = formOf(pledge, usual);
      return ask(prefilled, prefilled.titles.length > 0 ? "asked" : "not-asked");
    }

    const typed = typedRegistration(form);
    const read = readRegistration(typed);
    const consent = readConsent(form);
    if (read.outcome === "incomplete") return ask(typed, consent, read.errors);
    if (consent === "missing") return ask(typed, consent);
    const by = { personId: person.id, name: person.name, position: read.position };
    await retryOnConflict(async (attempt) => {
      const before = attempt === 1 ? pledge : await find();
      if (before && isSame(before, { ...read.registered, signed: by })) return;
      const next: Pledge = {
        campaignId: year.campaignId,
        year: year.year,
        organisationId: unit.id,
        name: unit.name,
        version: 0,
        allianceId: before?.allianceId ?? home.allianceId,
        ...(before?.late && { late: before.late }),
        ...read.registered,
        signed: { ...by, at: clock.now() },
      };
      await registry.keepPledge(next, before);
    });
    return seeOther(pathOf(frame));
  };

/** What a unit is asked for: by what its cluster gives points, where that is known, or else the usual. */
const targetsFor = async (
  { registry }: Pick<World, "registry">,
  { year }: CampaignYear,
  { kind }: Organisation,
  home: Pick<Pledge, "allianceId">,
): Promise<readonly AskedTarget[]> => {
  const [clusters, scales] = await Promise.all([registry.clusters(year), registry.scales(year)]);
  const { clusterId } = clusterSeat(clusters, home);
  const scale = scales.find((one) => one.clusterId === clusterId);
  return (
    scale?.criteria.map(({ name, unit, target }) => ({ name, unit, target })) ?? usualTargets(kind)
  );
};

const isSame = (
  { titles, targets, signed }: Pledge,
  other: Pick<Pledge, "targets" | "titles"> & {
    readonly signed: Omit<NonNullable<Pledge["signed"]>, "at">;
  },
): boolean =>
  signed !== undefined &&
  canonical({ titles, targets, signed }) ===
    canonical({ ...other, signed: { ...other.signed, at: signed.at } });
