import type { Amended } from "../../../schemas/decision.ts";
import type { DossierVersion } from "../../../schemas/dossier.ts";
import type { NominationEvent } from "../../../schemas/event.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { type Language } from "../../../schemas/primitives.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { freezeSeat } from "../../platform/pure/permissions.ts";
import { workingDaysBetween } from "../../../schemas/values/working-days.ts";
import type { World } from "../../ports/deps.ts";
import type { Nominations } from "../../ports/nominations.ts";
import type { Registry } from "../../ports/registry.ts";
import { consultedIn } from "../ask/offices.rules.ts";
import { checklist, describedAt } from "../checklist.rules.ts";
import { mayEdit } from "../editing.rules.ts";
import { findReadable } from "../find-nomination.ts";
import { pledgeFor, pledgeObstacles } from "../../campaigns/pledged.ts";
import { questionsIn } from "../ask/questions.rules.ts";
import { objectionsIn } from "../objections/objections.rules.ts";
import { scaleFor } from "../scale-for.ts";
import { factsOf } from "../confirm/writing.rules.ts";
import { routeOf } from "../submit/routes.rules.ts";
import { type NominationStanding, trackOf } from "./standing.rules.ts";
import { story } from "./story.rules.ts";

const versionsShown = 10;

/** A nomination that the viewer may read, with whom it is, since when, and what comes next. */
export const readStanding =
  (
    world: Pick<
      World,
      "clock" | "decisions" | "digester" | "mailRecords" | "nominations" | "registry"
    >,
  ) =>
  async (
    viewer: Viewer,
    asked: string | undefined,
    language: Language,
  ): Promise<NominationStanding> => {
    const nomination = await findReadable(world)(viewer, asked);
    const { nominations, registry, mailRecords, clock } = world;
    const { id, seasonId, ownerId, holder, award, state } = nomination;
    const now = clock.now();
    const [season, owner, files, events, sent, versions, holders, amended] = await Promise.all([
      registry.season(seasonId),
      registry.organisation(ownerId),
      nominations.files(id),
      nominations.events(id),
      mailRecords.about(id),
      versionsOf(nominations, nomination),
      holder ? registry.holdersOf(holder, dayOf(now)) : [],
      amendedSince(world, nomination),
    ]);
    if (!season || !owner) throw new NotFound("season");
    // A reminder is written long before it leaves.
    const written = sent.filter(({ at }) => at <= now);
    const [names, scale, pledge, unpledged] = await Promise.all([
      knownNames(registry)(events, holder ? [holder.organisationId] : []),
      mayEdit(nomination) ? scaleFor(world)(nomination) : undefined,
      pledgeFor(world)(season, owner),
      state === "draft" ? pledgeObstacles(world)({ season, award, owner }) : [],
    ]);
    return {
      nomination,
      season,
      owner,
      pledge,
      unpledged,
      questions: questionsIn(events),
      consulted: consultedIn(events, now),
      objections: objectionsIn(events),
      holder: holder && {
        place: names.organisations.find((one) => one.id === holder.organisationId)?.name ?? "",
        person: holders[0]?.person.name,
        daysLeft:
          nomination.due === undefined ? undefined : workingDaysBetween(now, nomination.due),
      },
      stops: trackOf(
        nomination,
        routeOf(nomination, season, owner).map(({ name }) => name),
      ),
      list: checklist({ nomination, files, describedAt: describedAt(events), scale }),
      files,
      facts: factsOf(nomination, files, world.digester),
      versions,
      amended,
      frozenBy: names.people.find((one) => one.id === nomination.frozen?.by)?.name ?? "",
      story: story(events, written, names, language, freezeSeat(viewer) !== undefined),
    };
  };

/** What later decisions did to this award, in their order. */
const amendedSince = async (
  { decisions }: Pick<World, "decisions">,
  { id, state, decisionId }: Nomination,
): Promise<readonly Amended[]> => {
  const decision =
    state === "closed" && decisionId !== undefined ? await decisions.find(decisionId) : undefined;
  return (decision?.amendedBy ?? []).filter(({ nominationIds }) => nominationIds.includes(id));
};

const versionsOf = async (
  { dossier }: Pick<Nominations, "dossier">,
  { id, dossierVersion }: Nomination,
): Promise<DossierVersion[]> => {
  const numbers = Array.from(
    { length: Math.min(dossierVersion, versionsShown) },
    (_, at) => dossierVersion - at,
  );
  const found = await Promise.all(numbers.map((number) => dossier(id, number)));
  return found.filter((version) => version !== undefined);
};

/** Names for the ids in a timeline. */
type KnownNames = {
  readonly people: readonly Person[];
  readonly organisations: readonly Organisation[];
};

/** Looks up everybody and every body that a list of events speaks of, each once. */
const knownNames =
  (registry: Pick<Registry, "people" | "organisations">) =>
  async (
    events: readonly NominationEvent[],
    alsoOrganisations: readonly string[],
  ): Promise<KnownNames> => {
    const personIds = new Set(
      events.flatMap(({ actor }) => (actor.kind === "person" ? [actor.personId] : [])),
    );
    const organisationIds = events.flatMap(({ actor, facts }) => [
      ...(actor.kind === "person" ? [actor.organisationId] : []),
      ...(facts["organisation"] === undefined ? [] : [facts["organisation"]]),
    ]);
    const [people, organisations] = await Promise.all([
      registry.people([...personIds]),
      registry.organisations([...organisationIds, ...alsoOrganisations]),
    ]);
    return { people, organisations };
  };
