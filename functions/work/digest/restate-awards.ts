import { abridgeList, maxNamed } from "#functions/platform/messages/long-list.messages.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Mail, MailRecord } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { tellsOfLaterAct } from "./stored-notice.rules.ts";

/**
 * Words the held news of awards as those stand now. An act that changes one is told to the same readers, so a digest
 * without such news reads nothing more.
 */
export async function restateAwards(
  { nominations }: Pick<Deps, "nominations">,
  held: readonly MailRecord[],
): Promise<readonly MailRecord[]> {
  const mails = held.flatMap(({ waiting }) => waiting ?? []);
  if (!mails.some(tellsOfLaterAct)) return held;

  const found = await nominations.findMany([...new Set(mails.flatMap(listAwardedIds))]);
  const byId = new Map(found.map((nomination) => [nomination.id, nomination]));
  return held.map((record) => {
    const { waiting } = record;
    const awardees = waiting ? listAwardedIds(waiting).flatMap((id) => byId.get(id) ?? []) : [];
    return waiting && awardees.length > 0 ? { ...record, waiting: restate(waiting, awardees) } : record;
  });
}

const listAwardedIds = ({ result }: Mail): string[] => (result?.outcome === "awarded" ? result.nominationIds : []);

/** Undefined if none of the awards stands. */
function restate(mail: Mail, awardees: readonly Nomination[]): Mail | undefined {
  const holders = awardees.filter((one) => !["revoked", "voided"].includes(awardStanding(one).state));
  const [first] = holders;
  if (!first) return undefined;

  if (mail.kind !== "province-awarded") {
    const label = labelNominee(printedNominee(first));
    return { ...mail, rowName: label, ...(mail.grant && { grant: { ...mail.grant, awardee: label } }) };
  }

  const names = holders.map((one) => awardStanding(one).name);
  return {
    ...mail,
    rowName: abridgeList(names, "vi", 1).join(" "),
    names: names.slice(0, maxNamed),
    result: { outcome: "awarded", nominationIds: holders.map(({ id }) => id) },
  };
}
