import type { Deps } from "#functions/ports/deps.ts";
import { loadRecusalCheck } from "#functions/who-may-act/recusals.ts";
import type { NewLink } from "#schemas/auth/link.ts";
import { waitPolicies } from "#schemas/catalogue/reminder-policy.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { RoleName } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { morningBeforeDue } from "#schemas/values/working-days.ts";
import { scoresAskedMail } from "../stages/stages.mails.ts";
import { awaitsScoreCheck } from "./scores.rules.ts";

const minSecondsBeforeReminder = 86_400;

/**
 * Builds the emails that ask the cross-checking alliance's reviewers, or its voters if it has none, to check a score
 * sheet. In a bloc they go to the checking unit's officers. Includes a scheduled reminder, sent only if the sheet is
 * still unchecked.
 */
export async function buildScoreCheckMails(
  deps: Pick<Deps, "clock" | "nominations" | "publicUrl" | "registry">,
  nomination: Nomination,
): Promise<Mail[]> {
  const { registry, clock, publicUrl } = deps;
  const { scoreSheet, id, dossierVersion, dossierHash, seasonId, route, current } = nomination;
  const check = scoreSheet?.check;
  if (!check || check.due <= clock.now() || !awaitsScoreCheck(scoreSheet, route[current]?.name)) return [];

  const [holders, season, isRecused] = await Promise.all([
    registry.listHoldersByOrganisation(check.allianceId, toLocalDate(clock.now())),
    registry.findSeason(seasonId),
    loadRecusalCheck(deps, nomination, "cluster-vote"),
  ]);

  const eligible = holders.filter(({ person }) => !isRecused(person));
  const rolesByPreference: RoleName[] = season?.allianceId === undefined ? ["reviewer", "cluster-voter"] : ["officer"];
  const [seats = []] = rolesByPreference
    .map((roleName) => eligible.filter(({ role }) => role.role === roleName))
    .filter((group) => group.length > 0);

  const { due } = check;
  const notBefore = morningBeforeDue(due, -waitPolicies["score-checker"].remindOn[0]);
  return seats.flatMap(({ person: to, role: { role, organisationId } }): Mail[] => {
    const facts = { nomination, to, publicUrl, season: { name: season?.name ?? seasonId } };
    const linkUrl = `${publicUrl}${routes.scoresLink(linkTokenPlaceholder)}`;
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

    const request = { ...scoresAskedMail(facts, { due, link: linkUrl }), link };
    const hasTimeForReminder = notBefore > addSeconds(clock.now(), minSecondsBeforeReminder);
    if (!hasTimeForReminder) return [request];
    return [request, { ...scoresAskedMail(facts, { due, link: linkUrl, again: true }), link, notBefore }];
  });
}
