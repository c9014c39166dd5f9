import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { paragraph } from "#functions/platform/mails/mail-body.ts";
import {
  buildNoticeMail,
  formatNoticeReason,
  holdForDigest,
  type NoticeRow,
} from "#functions/platform/mails/notice.mails.ts";
import { abridgeList, abridgeNames, maxNamed } from "#functions/platform/messages/long-list.messages.ts";
import type { Awardee, AwardeeLinePart, Amendment, Decision } from "#schemas/decision.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { awardsPath } from "#schemas/routes/awards-path.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { printedName } from "#schemas/rules/decisions/issued-award.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { decisionCaption } from "../document/decision-names.rules.ts";
import { formatNoticeChanges } from "../record/amendment.mails.ts";
import { buildDecisionMail, decisionMailLabel, type DecisionMailFacts } from "../record/decision.mails.ts";

type NoticeFacts = DecisionMailFacts & {
  /** The decision's cited number. */
  readonly number: string;
  /** The province's own. */
  readonly awardees: readonly Awardee[];
  readonly allianceId: string;
};

/** An amendment's awardees keep the wording of the first decision, but the linked register shows the amended one. */
function findAmendedPart({ amends, awardees }: Decision, awardee: Awardee, part: AwardeeLinePart): string | undefined {
  const isOwn = ({ nominationId }: Pick<Awardee, "nominationId">) => nominationId === awardee.nominationId;
  const change = amends?.changes.find((one) => isOwn(one) && one.part === part);
  return change?.to ?? amends?.lines[awardees.findIndex(isOwn)]?.[part];
}

function findCurrentName(decision: Decision, awardee: Awardee): string {
  return findAmendedPart(decision, awardee, "name") ?? printedName(awardee);
}

function labelAwardees({ decision, awardees }: NoticeFacts): string[] {
  return awardees.map((awardee) => {
    const name = findCurrentName(decision, awardee);
    if (awardee.nominee.kind === "collective") return name;

    const position = findAmendedPart(decision, awardee, "kind") ?? awardee.nominee.position;
    const place = findAmendedPart(decision, awardee, "place") ?? awardee.organisationName;
    return `${labelNominee({ name, position })}, ${place}`;
  });
}

function nameAwardees({ decision, awardees }: NoticeFacts): Pick<NoticeRow, "names" | "rowName"> {
  const names = awardees.map((awardee) => findCurrentName(decision, awardee));
  return { rowName: abridgeList(names, "vi", 1).join(" "), names: names.slice(0, maxNamed) };
}

const amendmentTopics = {
  correct: "Đã đính chính khen thưởng",
  change: "Đã sửa đổi khen thưởng",
  revoke: "Đã thu hồi khen thưởng",
};

function buildAmendmentNotice(facts: NoticeFacts, amends: Amendment, publicUrl: string): Mail {
  const { decision, to, number, awardees, allianceId } = facts;
  const ownIds = new Set(awardees.map(({ nominationId }) => nominationId));
  const changes = amends.changes.filter(({ nominationId }) => ownIds.has(nominationId));
  const details = formatNoticeChanges(changes) + formatNoticeReason(amends.reason);
  return buildNoticeMail(to, {
    id: `amended-${decision.id}-${allianceId}`,
    kind: amends.act === "revoke" ? "award-lost" : "notice",
    subject: `${amendmentTopics[amends.act]}: ${formatAwardeeCount(awardees)} trong Quyết định số ${formatDecisionNumber(amends.number)}`,
    ...nameAwardees(facts),
    summary: `${amendmentTopics[amends.act]}, theo Quyết định số ${number}.${details}`,
    body: `${amendmentTopics[amends.act]} của ${abridgeNames(labelAwardees(facts), "vi")}, theo Quyết định số ${number}.${details} Nếu đã tải danh sách khen thưởng của địa phương, xin tải lại trước khi dùng.`,
    button: { label: "Xem kết quả và tải danh sách", url: publicUrl + awardsPath({ decision: amends.decisionId }) },
  });
}

/** Builds the notice that tells a reviewer which of the province's nominees a decision awards, or amends. */
export function buildProvinceNotice(facts: NoticeFacts, publicUrl: string): Mail {
  const { decision, season, to, number, awardees, allianceId } = facts;
  if (decision.amends) return buildAmendmentNotice(facts, decision.amends, publicUrl);
  const grant = `${formatAwardeeCount(awardees)} được tặng ${decisionMailLabel(decision)}`;
  const id = `province-awarded-${decision.id}-${to.id}-${allianceId}`.slice(0, 120);
  const path = awardsPath({ decision: decision.id });
  const mail: Mail = {
    ...buildDecisionMail("province-awarded", id, facts, `Quyết định số ${number}: ${grant}`, [
      paragraph(`Theo Quyết định số ${number} (${season.name}), địa phương của ông/bà có ${grant}. Xin chúc mừng!`),
      { kind: "button", label: "Xem kết quả và tải danh sách", url: publicUrl + path },
      { kind: "list", items: abridgeList(labelAwardees(facts), "vi") },
    ]),
    // The decision's page would otherwise read one for each province.
    about: [],
    result: { outcome: "awarded", nominationIds: awardees.map(({ nominationId }) => nominationId) },
  };
  return holdForDigest(mail, {
    ...nameAwardees(facts),
    summary: `${decisionCaption(decision, "vi")} · Được khen thưởng, theo Quyết định số ${number}.`,
  });
}
