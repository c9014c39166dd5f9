import type { Confirmed } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import type { World } from "../../ports/deps.ts";
import type { SubmissionFacts } from "../letter/submission-letter.rules.ts";

/** What the papers of a nomination are made of; with whoever confirmed them, as they will be kept. */
export const readPaperFacts =
  ({ clock, registry }: Pick<World, "clock" | "registry">) =>
  async (nomination: Nomination, confirmed?: Confirmed): Promise<SubmissionFacts> => {
    const [season, owner, alliance] = await Promise.all([
      registry.season(nomination.seasonId),
      registry.organisation(nomination.ownerId),
      registry.organisation(nomination.allianceId),
    ]);
    if (!season || !owner || !alliance) throw new NotFound("season");
    const day = dayOf(clock.now());
    return { nomination, season, owner, alliance: alliance.name, day, confirmed };
  };
