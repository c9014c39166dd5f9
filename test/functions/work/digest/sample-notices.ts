import { buildProvinceNotice } from "#functions/decisions/issue/province-notice.mails.ts";
import { awardAmendedMail } from "#functions/decisions/record/amendment.mails.ts";
import { decisionPublishedMail } from "#functions/decisions/record/decision.mails.ts";
import { earlierAwardMail } from "#functions/earlier-awards/earlier-awards.mails.ts";
import {
  abandonedDraftMail,
  draftMissedMail,
  draftReminderMail,
  seasonMissedMail,
} from "#functions/jobs/reminders/draft-reminders.mails.ts";
import { earlierAwardReminderMail } from "#functions/jobs/reminders/earlier-award-reminders.mails.ts";
import { appointSignerMail, passedOnMail, takeOverMail } from "#functions/jobs/reminders/pass-on.mails.ts";
import {
  dossierWithdrawnMail,
  draftDiscardedMail,
  grantVoidedMail,
  reviewMovedMail,
} from "#functions/nominations/dossier/notices.mails.ts";
import { nominationEndedMail } from "#functions/nominations/stages/stages.mails.ts";
import { correctedAnswerMail, grantorAnswerMail } from "#functions/submissions/answers/answer.mails.ts";
import { buildOpenerResultMail, buildVoterResultMail } from "#functions/votes/results/results.mails.ts";
import { undecidedMail } from "#functions/votes/results/undecided.mails.ts";
import { buildTiePassedOnMail } from "#functions/votes/tie/chair.mails.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSessionWithResults } from "#test/support/a-session-with-results.ts";
import { aCandidate, anId, aSession, aVoter } from "#test/support/a-session.ts";
import { now, numbers, publicUrl, to } from "./sample-digests.ts";

const season = { name: "Khen thưởng năm 2022" };
const due = "2022-10-07T16:59:59.999Z";

export const sampleReason = "Số liệu năm 2021 không khớp với báo cáo tài chính mà đơn vị đã nộp cho cơ quan thuế";

/** The second of its three nominees loses. */
export function aDecidedSession(name = "Phạm Quốc Dũng") {
  const person = { kind: "individual", award: "MERIT_CHAIR", position: "Thủ kho", organisationName: "HTX Nam Yang" };
  const candidates = ["Trần Văn Bình", name, "Võ Thị Lan"].map((one, index) =>
    aCandidate(index + 1, { ...person, name: one }),
  );
  const electorate = numbers(5).map((number) => aVoter(number));
  const votes = electorate.map(() => ["agree", "disagree", "agree"]);
  return aSessionWithResults({ ...aSession({}, { candidates, electorate }), body: "council" }, [{ votes }]);
}

/** Builds the notices that wait for a digest, all about one nominee. */
export function buildSampleNotices(number = 1, name = `HTX Số ${number}`, reason = sampleReason): Record<string, Mail> {
  const id = anId("n", number);
  const nominee = { kind: "collective", name, organisationId: "htx-po-ko" };
  const nomination = aDraft({ id, nominee, decisionNumber: "05/QĐ-LMHTXVN" });
  const context = { nomination, season, to, publicUrl };
  const act = { name: "Nguyễn Thị Sổ", at: now, reason };

  const awardees = [{ nominationId: id, nominee, organisationName: name, province: "Kon Tum" }];
  const decision = { id: anId("d", number), award: "FLAG_VCA", number: 5, date: "2022-10-10", awardees, due };
  const amend = (kind: string) => ({
    act: kind,
    decisionId: decision.id,
    number: 2,
    date: "2022-09-09",
    reason,
    changes: [],
    lines: [{ name }],
  });
  const ofProvince = { season, to, awardees, number: "05/QĐ-LMHTXVN", allianceId: "lm-kon-tum" };
  const paper = { number: "12/QĐ-UBND", date: "2021-12-20", issuer: "UBND tỉnh Kon Tum" };
  const entry = { ...paper, id: anId("e", number), nominee: name, award: "FLAG_VCA", year: 2021 };
  const grantorAnswer = { ...paper, id: anId("a", number), award: "FLAG_VCA" };
  const answered = { ...context, nomination: { ...nomination, state: "closed", ending: "proposed", grantorAnswer } };
  const voting = [aDecidedSession(name), { ...to, personId: to.id }, publicUrl] as const;
  const closing = { id, due: "2022-10-25T16:59:59.999Z", closes: "2022-10-25" };
  const missed = { id, due, closes: "2022-10-07" };

  const each = (label: string, variants: readonly string[], build: (variant: string) => Mail) =>
    Object.fromEntries(variants.map((variant) => [`${label} ${variant}`, build(variant)]));
  const acts = ["correct", "change", "revoke"];
  return {
    ...each("ended", ["decided", "proposed", "lapsed"], (ending) => nominationEndedMail(context, ending, "")),
    ...each("ended", ["rejected", "not-chosen"], (ending) => nominationEndedMail(context, ending, reason)),
    published: decisionPublishedMail({ decision, season, to }, publicUrl),
    "province awarded": buildProvinceNotice({ ...ofProvince, decision }, publicUrl),
    ...each("province", acts, (kind) =>
      buildProvinceNotice({ ...ofProvince, decision: { ...decision, amends: amend(kind) } }, publicUrl),
    ),
    ...each("amended", acts, (kind) => awardAmendedMail(context, decision, amend(kind))),
    granted: grantorAnswerMail(answered, grantorAnswer, grantorAnswer.id),
    "not granted": grantorAnswerMail(answered, paper, grantorAnswer.id),
    "answer corrected": correctedAnswerMail(answered, grantorAnswer, reason),
    voided: grantVoidedMail(context, entry.id, act),
    moved: reviewMovedMail(context, { ...act, name: "Liên minh HTX tỉnh Gia Lai" }),
    discarded: draftDiscardedMail(context, act),
    withdrawn: dossierWithdrawnMail(context, undefined),
    ...each("entry", ["waiting", "confirmed"], (state) =>
      earlierAwardMail({ ...entry, state }, nominee, to, publicUrl),
    ),
    ...each("entry", ["refused", "withdrawn"], (state) =>
      earlierAwardMail({ ...entry, state, answered: { reason } }, nominee, to, publicUrl),
    ),
    ...each("entry", ["reminder", "take-over", "passed-on"], (kind) =>
      earlierAwardReminderMail({ entry, due, now, publicUrl }, to, kind),
    ),
    ...each("draft", ["complete", "head", "incomplete", "no-writer"], (progress) =>
      draftReminderMail(context, { ...closing, progress }),
    ),
    "draft list": draftReminderMail(
      { ...context, nomination: { ...nomination, listId: anId("l", number) } },
      { ...closing, progress: { drafts: 4 } },
    ),
    "draft missed": draftMissedMail(context, missed),
    "draft abandoned": abandonedDraftMail(context, missed),
    "season missed": seasonMissedMail(context, missed),
    ...each(
      "silent",
      ["reviewer", "unreplaced-reviewer", "cluster-leader", "bloc-leader", "desk", "chairman"],
      (party) => passedOnMail(context, { id, party, due }),
    ),
    "take over": takeOverMail(context, { id, party: "desk", due }),
    "appoint signer": appointSignerMail(decision, to, publicUrl),
    undecided: undecidedMail(context, anId("s", number)),
    "tie passed on": buildTiePassedOnMail(context, "1"),
    "result opener": buildOpenerResultMail(...voting),
    "result voter": buildVoterResultMail(...voting, { isSeated: true, hasLiveLink: true }),
    "result deputy": buildVoterResultMail(...voting, { isSeated: false, hasLiveLink: true }),
  };
}
