import { findResponsibleAlliance } from "#functions/campaigns/home-alliance.ts";
import { NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { reportFailure } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { DossierVersion } from "#schemas/files/dossier.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { isPaperDossier } from "#schemas/nominations/assisted-writing.ts";
import type { NominationSummary, Nomination } from "#schemas/nominations/nomination.ts";
import type { SubmitAttempt } from "#schemas/nominations/submit-attempt.ts";
import type { Id } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { buildAwardClaim } from "#schemas/rules/award-claims.rules.ts";
import { mayHaveEvent } from "#schemas/rules/history-summary.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadUnrecordedUploads } from "../documents/pending/pending-uploads.ts";
import { changeDraft } from "../dossier/change-draft.ts";
import type { DossierGap } from "../dossier/checklist.rules.ts";
import { buildSubmittedMails } from "../dossier/recipients.ts";
import { keepsNominee } from "../dossier/season-nominations.ts";
import type { NominationObstacle } from "../eligibility/eligibility.rules.ts";
import { loadNomineeClassification } from "../eligibility/past-awards.ts";
import { findEarlierNomination } from "../eligibility/rivals.ts";
import { loadSubmitObstacles, loadSeasonAndOwner } from "../eligibility/submit-obstacles.ts";
import { resumeWorkflow } from "../lifecycle/answer-stage.ts";
import { saveMove } from "../lifecycle/save-nomination.ts";
import { submittedListId } from "../people-list/people-list.rules.ts";
import { isCouncilRequest } from "../questions/council-requests.rules.ts";
import { awaitsAnswer, extractQuestions } from "../questions/questions.rules.ts";
import { assignScoreChecker } from "../scores/scoring-scale.ts";
import { determineNextHolder } from "../stages/next-holder.ts";
import { getStageRoute } from "../stages/routes.rules.ts";
import { buildDossierVersion } from "./dossier-version.rules.ts";
import {
  backdateSubmitAttempt,
  buildSubmitAttempt,
  buildSubmitAttemptEvent,
  digestSeen,
  digestText,
  excludeAwaitedGaps,
  fileEditKinds,
} from "./timely-attempt.rules.ts";

/**
 * A request to submit a dossier. `seenVersion` is an optimistic lock: only the version that the officer saw is
 * submitted.
 */
type SubmitInput = {
  readonly nominationId: Id;
  readonly seat: SubmitAttempt["seat"];
  readonly seenVersion: number;
  /** What `digestSeen` gave for the officer's page. It stands for the version, which a scan changes. */
  readonly seenDigest?: string | undefined;
  /** To the reasons for a return. If undefined, that of an earlier attempt stands. */
  readonly reply?: string | undefined;
  /**
   * Set when submitting as part of a people list: the organisation's nominations of the season, loaded once for all.
   */
  readonly listNominations?: readonly NominationSummary[];
};

export type SubmitDossierDeps = Pick<
  Deps,
  "clock" | "hasher" | "executions" | "links" | "mailer" | "nominations" | "publicUrl" | "registry"
> & {
  /** Undefined in the sweep, which may not list uploads. An attempt has recorded those that it waits for. */
  readonly uploadInbox: Deps["uploadInbox"] | undefined;
};

export type SubmitResult =
  | { readonly outcome: "submitted"; readonly nomination: Nomination }
  | { readonly outcome: "already"; readonly nomination: Nomination }
  | { readonly outcome: "closed"; readonly nomination: Nomination }
  | { readonly outcome: "changed-meanwhile" }
  /** The attempt is recorded, and the sweep submits the dossier once its uploads are checked. */
  | { readonly outcome: "waiting" }
  /** A gap or an obstacle stops it too, so nothing is recorded. */
  | { readonly outcome: "uploads-pending" }
  | {
      readonly outcome: "refused";
      readonly gaps: readonly DossierGap[];
      readonly obstacles: readonly NominationObstacle[];
    };

/**
 * Submits or resubmits a dossier: stores an immutable version, then starts or resumes the workflow and sends receipts.
 * Idempotent: a repeat retries only the workflow and emails.
 */
export async function submitDossier(deps: SubmitDossierDeps, input: SubmitInput): Promise<SubmitResult> {
  const done = await saveSubmission(deps, input);
  if (done.outcome === "submitted" || done.outcome === "already") {
    // The submission is saved. The sweep recovers any failure here, so it must not be reported as an error.
    const results = await Promise.allSettled([
      startOrResumeWorkflow(deps, done.nomination),
      done.written
        ? deps.mailer.sendQueued(...done.written)
        : buildSubmittedMails(deps, done.nomination).then((mails) => deps.mailer.send(...mails)),
    ]);
    for (const result of results) {
      if (result.status === "fulfilled") continue;
      reportFailure(result.reason, {
        metric: "FollowUpFailures",
        operation: "Follow up submission",
        recordId: done.nomination.id,
      });
    }
  }
  return done;
}

/** A submission result with the emails saved in the same transaction. */
type SaveResult = SubmitResult & { readonly written?: readonly Mail[] };

async function saveSubmission(
  deps: SubmitDossierDeps,
  { nominationId, seat, seenVersion, seenDigest, listNominations, ...input }: SubmitInput,
): Promise<SaveResult> {
  const { clock, hasher, nominations, registry, uploadInbox } = deps;
  const pressedAt = clock.now();
  const nomination = await nominations.find(nominationId);
  if (!nomination) throw new NotFound(`Nomination ${nominationId} was not found`);
  if (nomination.state === "closed") return { outcome: "closed", nomination };
  if (nomination.state === "in-stage") return { outcome: "already", nomination };
  const isResubmission = nomination.state === "returned";
  const reply = isResubmission ? (input.reply ?? nomination.press?.reply) : undefined;
  const files = await nominations.listFiles(nominationId);
  const uploadOwner = { ownerId: nominationId, files, isOpen: true };
  const pending = uploadInbox ? (await loadUnrecordedUploads({ uploadInbox }, uploadOwner)).pending : [];
  if (nomination.version !== seenVersion) {
    const events = mayHaveEvent(nomination, fileEditKinds) ? await nominations.listEvents(nominationId) : [];
    if (digestSeen(hasher, nomination, { files, events, pending }) !== seenDigest)
      return { outcome: "changed-meanwhile" };
  }
  // Read before the checks, because the write is conditional on this owner.
  const { season, owner } = await loadSeasonAndOwner(registry, nomination);
  const readiness = await loadSubmitObstacles(deps, nomination, listNominations);
  if (pending.length > 0) {
    if (excludeAwaitedGaps(readiness.gaps, pending).length + readiness.obstacles.length > 0)
      return { outcome: "uploads-pending" };
    const fresh = {
      ...buildSubmitAttempt(seat, pressedAt, files, pending),
      textDigest: digestText(hasher, nomination),
      ...(reply && { reply }),
    };
    const earlierAt = season.closes < toLocalDate(pressedAt) ? readiness.pressedAt : undefined;
    const press = earlierAt === undefined ? fresh : backdateSubmitAttempt(fresh, earlierAt, nomination.press);
    const events = [buildSubmitAttemptEvent(press.at, { actor: actorFromSeat(seat), at: pressedAt })];
    await changeDraft(deps, nominationId, (current) => Promise.resolve({ after: { ...current, press }, events }));
    return { outcome: "waiting" };
  }
  if (readiness.gaps.length > 0 || readiness.obstacles.length > 0) {
    return { outcome: "refused", ...readiness };
  }
  const revision = isResubmission ? await nominations.findStage(nominationId, nomination.visit) : undefined;
  // The revision has ended in the meantime (withdrawn or lapsed).
  if (isResubmission && (!revision || revision.answer)) {
    return { outcome: "changed-meanwhile" };
  }
  // The cooperative's alliance may have changed since the draft was created.
  const home = nomination.state === "draft" ? await findResponsibleAlliance(deps, owner) : undefined;
  const classification =
    nomination.standing ?? (await loadNomineeClassification(deps, nomination.nominee, season.year));
  const exclusive = (await keepsNominee(deps, nomination)) ? undefined : buildAwardClaim(nomination, season, owner);
  const renominates = exclusive && (await findEarlierNomination(deps, nomination));
  const { press: _press, ...withoutPress } = nomination;
  const { listId, ...withoutList } = withoutPress;
  const leavesList = nomination.state === "draft" && !listNominations;
  const submitted = {
    ...(leavesList ? withoutList : withoutPress),
    ...home,
    ...(renominates && { renominates }),
    standing: classification,
  };
  const route = getStageRoute(nomination, season, owner);
  const stage = route[nomination.current]?.name;
  if (!stage) throw new NotFound(`The route of nomination ${nominationId} has no step ${nomination.current}`);
  const at = clock.now();
  // The holder is set now, so that there always is one. The workflow confirms it when it opens the stage.
  const next = await determineNextHolder(deps, submitted, stage);
  const edited = { ...submitted, ...(await assignScoreChecker(deps, submitted, stage)), ...next };
  const written = await loadAuthorship(deps, nomination, season);
  const dossier = buildDossierVersion({ nomination: edited, files, written, at }, hasher);
  try {
    const saved = await saveMove(deps, {
      move: { name: isResubmission ? "resubmit" : "submit", dossier, route: [...route], reply },
      before: nomination,
      edited,
      stage: revision,
      actor: actorFromSeat(seat),
      at,
      exclusive,
      hasOpenQuestion: await keepsOpenQuestion(deps, nomination),
      submitter: isResubmission ? undefined : owner,
      // A people list shares one receipt, which is sent when the list is finished.
      buildMails: async (after) => (submittedListId(after) === undefined ? await buildSubmittedMails(deps, after) : []),
    });
    const hasOwnMails = submittedListId(saved.nomination) === undefined;
    return { outcome: "submitted", nomination: saved.nomination, ...(hasOwnMails && { written: saved.mails }) };
  } catch (error) {
    if (error instanceof StaleWrite) return { outcome: "changed-meanwhile" };
    throw error;
  }
}

/** A resubmission supersedes the council's requests, but not a reviewer's questions. */
async function keepsOpenQuestion({ nominations }: Pick<Deps, "nominations">, nomination: Nomination): Promise<boolean> {
  if (nomination.state !== "returned" || !mayHaveEvent(nomination, ["question-asked"])) return false;

  const questions = extractQuestions(await nominations.listEvents(nomination.id));
  return questions.some((question) => awaitsAnswer(question) && !isCouncilRequest(question));
}

/** Loads the names of who wrote a dossier on its cooperative's behalf and who confirmed it. */
async function loadAuthorship(
  { nominations, registry }: Pick<Deps, "nominations" | "registry">,
  { id: nominationId, writing, allianceId, dossierVersion }: Nomination,
  { closes }: Season,
): Promise<DossierVersion["written"]> {
  if (!writing) return undefined;
  const ids = new Set(Object.values(writing.checked).map(({ personId }) => personId));
  const [writer, alliance, ...officers] = await Promise.all([
    registry.findPerson(writing.personId),
    registry.findOrganisation(allianceId),
    ...[...ids].map((id) => registry.findPerson(id)),
  ]);
  const names = officers.flatMap((officer) => (officer ? [officer.name] : []));
  // A returned dossier is declared again after the last day, although it was in time.
  const papersCameBy =
    dossierVersion > 0
      ? (await nominations.findDossier(nominationId, dossierVersion))?.written?.papersCameBy
      : Object.values(writing.checked).some(({ at, onPaper }) => onPaper && closes < toLocalDate(at)) && closes;
  return {
    by: [writer?.name, alliance?.name].filter(Boolean).join(", "),
    confirmedBy: names.join(", "),
    ...(isPaperDossier({ writing }) && { onPaper: true }),
    ...(papersCameBy && { papersCameBy }),
  };
}

/** Starts a new nomination's workflow, or resumes the one that is waiting for a revision. */
async function startOrResumeWorkflow(
  deps: Pick<Deps, "executions" | "links" | "nominations">,
  nomination: Nomination,
): Promise<void> {
  if (nomination.visit === 0) return deps.executions.startNomination(nomination);
  const stage = await deps.nominations.findStage(nomination.id, nomination.visit);
  if (stage?.kind !== "revision") return;
  await deps.links.revoke(nomination.id, "new-version");
  await resumeWorkflow(deps, stage);
}
