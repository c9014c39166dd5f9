import type { AcceptedFile, DossierVersion } from "../../../schemas/dossier.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import type { World } from "../../ports/deps.ts";
import { consultedIn } from "../ask/offices.rules.ts";
import { doubtsIn } from "../describe/doubts.rules.ts";
import { awardHistories } from "../past-awards.ts";
import { pledgeFor } from "../../campaigns/pledged.ts";
import { questionsIn } from "../ask/questions.rules.ts";
import { objectionsIn } from "../objections/objections.rules.ts";
import { filesOfVersion } from "../file-order.rules.ts";
import type { ReviewWork } from "./follow-review.ts";
import type { ReviewMatter } from "./matter.rules.ts";

/**
 * Gathers what a reviewer reads: the bound version, the history, and what is doubtful in it.
 * Returns `undefined` if the link is bound to another version of the dossier.
 */
export const readReviewMatter =
  (world: Pick<World, "clock" | "nominations" | "registry">) =>
  async ({ link, nomination, stage }: ReviewWork): Promise<ReviewMatter | undefined> => {
    const { registry, clock } = world;
    const now = clock.now();
    const { kind, name, organisationId } = nomination.nominee;
    const nominee = { nominationId: nomination.id, kind, name, organisationId };
    const [{ dossier, files }, season, person, body, owner, histories, events] = await Promise.all([
      boundDossier(world)({ link, nomination }),
      registry.season(nomination.seasonId),
      registry.person(link.personId),
      registry.organisation(stage.holder.organisationId),
      registry.organisation(nomination.ownerId),
      awardHistories(world)([nominee]),
      world.nominations.events(nomination.id),
    ]);
    if (!dossier) return undefined;
    const pledge = await pledgeFor(world)(season, owner);
    return {
      nomination,
      stage,
      now,
      seasonName: season?.name ?? nomination.seasonId,
      reviewer: { name: person?.name ?? "", body: body?.name ?? "" },
      ownerName: owner?.name ?? "",
      pledge,
      dossier,
      files,
      history: histories.get(nomination.id) ?? [],
      questions: questionsIn(events),
      consulted: consultedIn(events, now),
      objections: objectionsIn(events),
      doubts: doubtsIn(dossier, dayOf(dossier.submittedAt)),
    };
  };

/** Text and files of one version; neither when the store holds another one under its number. */
type BoundDossier = {
  readonly dossier: DossierVersion | undefined;
  readonly files: readonly AcceptedFile[];
};

/** Reads exactly the version that a link is bound to, whatever was submitted since. */
export const boundDossier =
  ({ nominations }: Pick<World, "nominations">) =>
  async ({
    link,
    nomination: { id, dossierVersion },
  }: Pick<ReviewWork, "link" | "nomination">): Promise<BoundDossier> => {
    const dossier = await nominations.dossier(id, dossierVersion);
    if (dossier === undefined || dossier.hash !== link.dossierHash) {
      return { dossier: undefined, files: [] };
    }
    const files = filesOfVersion(dossier, await nominations.files(id));
    return { dossier, files };
  };
