import { scoreRules } from "../../../schemas/catalogue/score-rules.ts";
import type { NewLink } from "../../../schemas/link.ts";
import { linkPlace, type Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { after, dayOf } from "../../../schemas/values/dates.ts";
import { morningBefore } from "../../../schemas/values/working-days.ts";
import type { World } from "../../ports/deps.ts";
import { recusals } from "../recusals.ts";
import { totalOf } from "../scores/scores.rules.ts";
import { scoresAsked } from "./stages.mails.ts";

/**
 * Asks the reviewers of the alliance that checks a score sheet; where it has none, who votes for it. A reminder is
 * written beside, which leaves only if nobody has checked it by then.
 */
export const askingToCheck =
  (world: Pick<World, "clock" | "nominations" | "publicUrl" | "registry">) =>
  async (nomination: Nomination): Promise<Mail[]> => {
    const { registry, clock, publicUrl } = world;
    const { scoreSheet, id, dossierVersion, dossierHash, seasonId } = nomination;
    const check = scoreSheet?.check;
    if (!check || check.due <= clock.now() || totalOf(scoreSheet.lines, "checked") !== undefined)
      return [];
    const [holders, season, isRecused] = await Promise.all([
      registry.holdersAt(check.allianceId, dayOf(clock.now())),
      registry.season(seasonId),
      recusals(world)(nomination, "cluster-vote"),
    ]);
    const may = holders.filter(({ person }) => !isRecused(person));
    const [seats = []] = (["reviewer", "cluster-voter"] as const)
      .map((wanted) => may.filter(({ role }) => role.role === wanted))
      .filter((some) => some.length > 0);
    const { due } = check;
    const notBefore = morningBefore(due, scoreRules.daysToRemind);
    return seats.flatMap(({ person: to, role: { role, organisationId } }): Mail[] => {
      const facts = { nomination, to, publicUrl, season: { name: season?.name ?? seasonId } };
      const button = `${publicUrl}/scores/${linkPlace}`;
      const link: NewLink = {
        purpose: "scores",
        subjectId: id,
        occasion: dossierVersion,
        expires: due,
        role,
        organisationId,
        personId: to.id,
        email: to.email,
        ...(dossierHash !== undefined && { dossierHash }),
      };
      return [
        { ...scoresAsked(facts, { due, link: button }), link },
        ...(notBefore > after(clock.now(), 86_400)
          ? [{ ...scoresAsked(facts, { due, link: button, again: true }), link, notBefore }]
          : []),
      ];
    });
  };
