import { uploadsOfPart } from "#functions/nominations/dispatch/submission-files.rules.ts";
import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { isStateAward } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { isProposalByList } from "#schemas/submissions/province-submission.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { answerMessages } from "../answers/answers.messages.ts";
import { listedProposalMessages } from "../submission.messages.ts";
import type { SubmissionProps } from "../submission.page.tsx";

export function TakenDossiers({ submission: { listSource, entries } }: SubmissionProps) {
  const { takenDossiers } = answerMessages[usePageContext().language];
  const names = listSource ? entries.flatMap(({ name, nominationId }) => (nominationId === undefined ? [] : name)) : [];
  return names.length === 0 ? null : (
    <Notice kind="info" title={takenDossiers}>
      <BulletList items={names} />
    </Notice>
  );
}

export function RepeatedNames({ submission }: SubmissionProps) {
  const { repeated } = answerMessages[usePageContext().language];
  const lines = submission.entries.flatMap(({ name, alsoIn }) => {
    if (!alsoIn) return [];
    if (alsoIn.date === undefined) return repeated.undatedLine(name, alsoIn.number);
    const date = formatShortDate(alsoIn.date);
    return alsoIn.number === undefined ? repeated.blankLine(name, date) : repeated.line(name, alsoIn.number, date);
  });
  return lines.length === 0 ? null : (
    <Notice kind="warning" title={repeated.title}>
      <BulletList items={lines} />
      <p>{repeated.next}</p>
    </Notice>
  );
}

export function LegalWarnings({ submission, files }: SubmissionProps) {
  const { language } = usePageContext();
  const { addressee, allianceId, entries } = submission;
  if (addressee === undefined) return null;
  const messages = answerMessages[language];
  const isNational = allianceId === nationalAllianceId;
  const addressesState = /thu tuong|chu tich nuoc|chinh phu/u.test(normaliseForSearch(addressee));
  const warnings = [
    addressesState && (isNational ? messages.nationalAddressee : messages.wrongAddressee),
    // The bundle adds the minutes of the national council's vote.
    !isNational && uploadsOfPart(files, "minutes").length === 0 && messages.noMinutes,
    entries.some(({ award }) => award && isStateAward(award)) && messages.opinion,
    isProposalByList(submission) && entries[0]?.award === "FLAG_PROVINCE" && listedProposalMessages[language].flag,
  ].filter((warning) => warning !== false);
  return warnings.length === 0 ? null : (
    <Notice kind="warning" title={messages.warningsTitle}>
      <BulletList items={warnings} />
      <p>{messages.warningsLead}</p>
    </Notice>
  );
}
