import { withErrors } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { isStateAward } from "#schemas/catalogue/awards.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { awaitsAnswer, type ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import {
  citeAnswer,
  listGrantedEntries,
  mapAnsweredLines,
  type SubmissionAnswer,
} from "#schemas/submissions/submission-answer.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { uploadReturnQuery } from "../../documents/files.rules.ts";
import { loadUploadStatus } from "../../documents/pending/pending-uploads.ts";
import { loadUnsignedBallots } from "../draw/load-bloc-rankings.ts";
import { listEmployerIds, submissionSlots, uploadsOfPart } from "../province-submission.rules.ts";
import type { SenderRequest, SenderSeat } from "../sender.ts";
import { answerForm, hasSameNumber, listOutcomes, type Outcome } from "./answer-form.rules.ts";
import { answerMessages } from "./answers.messages.ts";
import { type AnswerDeps, applyAnswer, buildAnswer, startWriteBudget } from "./apply-answer.ts";
import type { RemainingProps } from "./remaining.page.tsx";
import { type AnswerFormProps, SettledSubmissionPage } from "./settled-submission.page.tsx";

type Settled = {
  readonly submission: ProvinceSubmission;
  readonly files: readonly DossierFile[];
  readonly seat: SenderSeat;
};

/**
 * Shows a submission that can no longer be changed, and records an answer (`number`) to a proposal. Any POST also
 * finishes an interrupted recording.
 */
export async function followSubmission(
  deps: AnswerDeps & Pick<Deps, "files" | "sessions" | "uploadInbox">,
  { pageContext, method, query, form: posted }: SenderRequest,
  { submission, files, seat }: Settled,
): Promise<Reply> {
  const { id, kind, addressee, entries } = submission;
  const path = pagePathname(pageContext);
  const [units, answers, parts, uploadStatus] = await Promise.all([
    deps.registry.findOrganisations(listEmployerIds(submission)),
    kind ? deps.submissions.listAnswers(id) : [],
    kind === "proposal" ? deps.submissions.listBundleParts(id) : [],
    loadUploadStatus(
      deps,
      { pageContext, query },
      { ownerId: id, files, isOpen: awaitsAnswer(submission) && submissionSlots.answer },
    ),
  ]);
  const show = async (state?: Pick<AnswerFormProps, "form" | "scanError">, status = 200) => {
    const returnTo = `${deps.publicUrl}${path}?${uploadReturnQuery(submissionSlots.answer, files)}`;
    const answering = state && {
      ...state,
      uploadForm: await deps.files.createUploadForm(id, submissionSlots.answer, returnTo),
    };
    const grants = answers.flatMap((answer) => listGrantedEntries(submission, answer));
    const voided = (await deps.earlierAwards.findMany(grants)).filter((one) => isVoided(one) && !one.replacedBy);
    const unsignedBallots = parts.length === 0 ? await loadUnsignedBallots(deps, submission) : [];
    const remaining = await countRemaining(deps, submission, seat);
    const props = {
      submission,
      remaining,
      files,
      units,
      answers,
      parts,
      answering,
      voided,
      uploadStatus,
      unsignedBallots,
    };
    return htmlReply(pageContext, SettledSubmissionPage, props, status);
  };
  const definition = () => answerForm(pageContext.language, submission, units, toLocalDate(deps.clock.now()));
  // The addressee may only pass a State award on.
  const usualIssuer = entries.some(({ award }) => award && isStateAward(award)) ? "" : addressee;
  if (method === "GET")
    return show(awaitsAnswer(submission) ? { form: definition().blank({ issuer: usualIssuer }) } : undefined);

  const deadline = startWriteBudget(deps);
  for (const answer of answers) await applyAnswer(deps, submission, answer, deadline);
  if (kind !== "proposal" || submission.state !== "issued" || !posted.has("number")) return seeOther(path);
  const messages = answerMessages[pageContext.language];
  const form = definition().parse(posted);
  if (!form.values) return show({ form }, form.status);
  const { number, date, issuer } = form.values;
  const outcomes = listOutcomes(submission, form.values);
  const lines = mapAnsweredLines(answers);
  const sameNumber = answers.find((answer) => hasSameNumber(citeAnswer(answer, lines), { number, date }));
  if (sameNumber?.date === date && hasOutcomes(sameNumber, outcomes)) return seeOther(path);
  const answered = answers
    .flatMap((answer) => answer.outcomes)
    .find((earlier) => outcomes.some(({ entry }) => entry === earlier.entry));
  const checked = withErrors(form, {
    number: sameNumber && messages.numberTaken,
    granted: answered && messages.answered(answered.name),
  });
  if (uploadStatus.pending.length > 0) return show({ form: checked }, 409);
  const scan = uploadsOfPart(files, "answer");
  const hasWordFile = scan.some(({ type }) => type === "docx");
  const scanError = scan.length === 0 ? messages.noScan : hasWordFile && messages.notAScan;
  if (checked.errors.length > 0 || scanError) return show({ form: checked, scanError }, 422);

  const actor = actorFromSeat(seat);
  const answer = await buildAnswer(deps, submission, {
    number,
    date,
    issuer,
    scan,
    outcomes,
    actor,
  });
  const answeredEntries = (submission.answeredEntries ?? 0) + outcomes.length;
  // The answer keeps its scan, and the slot is emptied for the next one.
  const emptied = scan.map((page) => ({ ...page, removed: true }));
  await deps.submissions.save({ ...submission, answeredEntries }, emptied, answer);
  await applyAnswer(deps, submission, answer, deadline);
  return seeOther(`${path}#answers`);
}

async function countRemaining(
  { submissions }: Pick<Deps, "submissions">,
  { entries, state }: ProvinceSubmission,
  { organisationId }: SenderSeat,
): Promise<RemainingProps["remaining"]> {
  if (state !== "issued") return undefined;
  const { items, next } = await submissions.listUnsubmitted(organisationId);
  // The list may lag, and still hold this paper's own dossiers.
  const sent = new Set(entries.map(({ nominationId }) => nominationId));
  const count = items.filter(({ id }) => !sent.has(id)).length;
  return count === 0 ? undefined : { count, isCut: next !== undefined };
}

const hasOutcomes = ({ outcomes: stored }: SubmissionAnswer, outcomes: readonly Outcome[]) =>
  stored.length === outcomes.length &&
  stored.every(
    ({ entry, granted, hasLeft }, index) =>
      entry === outcomes[index]?.entry && (hasLeft ?? granted?.award === outcomes[index].award),
  );
