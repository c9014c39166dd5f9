import * as providers from "#functions/adapters/providers.ts";
import { findJustReceived, uploadReturnQuery } from "#functions/nominations/documents/files.rules.ts";
import { discardUpload } from "#functions/nominations/documents/pending/pending-uploads.ts";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { type PageContext, pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { fileOpenerFor } from "#functions/serving/http/file-reply.ts";
import { frameable, htmlReplyWithFrames } from "#functions/serving/http/framing.ts";
import { page } from "#functions/serving/page.ts";
import type { PinnedScan } from "#schemas/ballots/opinion.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session } from "#schemas/votes/session.ts";
import { ballotForm, parseBallotAnswers } from "../ballot/ballot-form.rules.ts";
import { toBallotInput } from "../ballot/groups/groups.rules.ts";
import { loadBallotPaper } from "../ballot/groups/load-ballot-paper.ts";
import { absenceRuleFor } from "../seats/seats.rules.ts";
import { findOpinionDeadline } from "../session/schedule.rules.ts";
import {
  type OpinionRequest,
  type OpinionContext,
  statusForReader,
  loadOpinionContext,
  loadOwnReading,
  loadSecondReaderChoice,
  loadScanUploads,
  scanOwnerId,
} from "./opinion-context.ts";
import { OpinionStatusPage } from "./opinion-status.page.tsx";
import { opinionMessages } from "./opinion.messages.ts";
import { OpinionPage } from "./opinion.page.tsx";
import { getOpinionStatus } from "./opinion.rules.ts";
import { recordReading } from "./record-reading.ts";
import { replaceSecondReader } from "./replace-second-reader.ts";
import { getRequestedScanPage } from "./scan-pages.rules.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.ballotEncryptor,
  providers.clock,
  providers.files,
  providers.mailer,
  providers.nominations,
  providers.opinionScans,
  providers.publicUrl,
  providers.random,
  providers.opinionEncryptor,
  providers.readWordText,
  providers.registry,
  providers.seating,
  providers.sessions,
  providers.signBallot,
  providers.uploadInbox,
];
type OpinionDeps = DepsFrom<typeof dependencies>;

/**
 * Handles the page on which two readers independently enter an absent member's written opinion from its scan. The
 * response never depends on whether the member has voted.
 */
export async function enterOpinionRoute(deps: OpinionDeps, request: OpinionRequest): Promise<Reply> {
  const context = await loadOpinionContext(deps, request);
  const { session } = context;
  const now = deps.clock.now();

  const asksForScan = pagePathname(request).endsWith("/scan");
  if (asksForScan) return frameable(() => redirectToScan(deps, context, takesBallots(session, now)))(request);
  if (absenceRuleFor(session).written !== "counted") return seeOther(routes.sessionOpinions(session.id));

  const obstacle = findEntryObstacle(context, now);
  const isNaming = request.form.get("step") === "second";
  if (isNaming && (obstacle === undefined || obstacle === "late")) return answerNaming(deps, context);
  const mayRemove = context.reader === "enters" && obstacle !== "replaced" && (!obstacle || request.form.has("late"));
  if (mayRemove && request.form.has("remove")) return removeUpload(deps, context);
  if (obstacle) return showEntryObstacle(deps, context, obstacle);
  return request.method === "POST" ? handleOpinionPost(deps, context) : showOpinionForm(deps, context, {}, 200);
}

async function removeUpload(deps: OpinionDeps, context: OpinionContext): Promise<Reply> {
  const { form, pageContext } = context.request;
  await discardUpload(deps, scanOwnerId(context), form);
  return seeOther(pagePathname(pageContext));
}

const takesBallots = ({ state, closesAt }: Session, now: Instant): boolean => state === "open" && closesAt > now;

type EntryObstacle = "closed" | "agreed" | "late" | "replaced";

function findEntryObstacle(
  { session, reader, opinion, isReplaced }: OpinionContext,
  now: Instant,
): EntryObstacle | undefined {
  if (isReplaced) return "replaced";
  if (!takesBallots(session, now)) return "closed";
  if (opinion && getOpinionStatus(opinion) === "agreed") return "agreed";

  return reader === "enters" && now > findOpinionDeadline(session) ? "late" : undefined;
}

async function showEntryObstacle(deps: OpinionDeps, context: OpinionContext, status: EntryObstacle): Promise<Reply> {
  const { request, session, member } = context;
  const { method, pageContext } = request;
  const scan = findVisibleScan(context, false);

  const props = {
    session,
    member,
    opinionStatus: { status },
    scan: scan && { href: `${pagePathname(pageContext)}/scan`, scan },
    secondReader: status === "late" ? await loadSecondReaderChoice(deps, context) : undefined,
    uploadStatus: await loadScanUploads(deps, context, false),
  };
  return htmlReply(pageContext, OpinionStatusPage, props, method === "POST" ? 409 : 200);
}

/** Once no reading is needed, the scan is that of the opinion, and opens only to those who have read it. */
function findVisibleScan({ request, opinion, scan }: OpinionContext, isOpen: boolean): PinnedScan | undefined {
  const needsReading = isOpen && opinion?.ready === undefined;
  if (needsReading) return scan;
  return [opinion?.entered.by, opinion?.compared?.by].includes(request.viewer.person.id) ? opinion?.scan : undefined;
}

async function redirectToScan(
  deps: Pick<Deps, "files" | "readWordText">,
  context: OpinionContext,
  isOpen: boolean,
): Promise<Reply> {
  const { request } = context;
  const scan = findVisibleScan(context, isOpen);
  if (!scan) throw new NotFound("The scan does not exist or is not visible to the viewer");
  const file = getRequestedScanPage(scan, request.query);
  return fileOpenerFor(deps, request)(file, await deps.files.createViewUrl(file));
}

/** Naming somebody else takes no time from the member, so it stays possible until closing. */
async function answerNaming(deps: OpinionDeps, context: OpinionContext): Promise<Reply> {
  const { request, session, member } = context;
  const choice = await loadSecondReaderChoice(deps, context);
  if (choice?.chosenId === undefined) return showOpinionForm(deps, context, {}, 422);

  await replaceSecondReader(deps, session, member, { personId: choice.chosenId, namedBy: request.viewer.person.id });
  return seeOther(pagePathname(request.pageContext));
}

type FormProps = Partial<
  Pick<Parameters<typeof OpinionPage>[0], "form" | "differences" | "notOffered" | "scanReplaced">
>;

const wordingFor = ({ language }: PageContext) => ({ question: opinionMessages[language].opinion });

async function showOpinionForm(
  deps: OpinionDeps,
  context: OpinionContext,
  formProps: FormProps,
  status: number,
): Promise<Reply> {
  const { request, session, member, reader, scans, scan } = context;
  const { pageContext, query } = request;
  const pagePath = routes.sessionOpinion(session.id, member.personId);
  const returnUrl = `${deps.publicUrl}${pagePath}?${uploadReturnQuery("scan", scans)}`;
  const target = { sessionId: session.id, personId: member.personId, uploadedBy: request.viewer.person.id };
  const paper = await loadBallotPaper(deps, session, member, request.form);
  const form =
    formProps.form ??
    ballotForm(pageContext.language, paper, wordingFor(pageContext)).blank(
      toBallotInput(paper, await loadOwnReading(deps, context)),
    );

  return htmlReplyWithFrames(
    pageContext,
    OpinionPage,
    {
      session,
      member,
      reader,
      uploadStatus: await loadScanUploads(deps, context, true),
      received: scans.at(-1)?.state === "refused" ? scans.at(-1) : findJustReceived(query, scans)[0],
      scan,
      paper,
      standing: statusForReader(context),
      secondReader: await loadSecondReaderChoice(deps, context),
      ...(reader === "enters" && {
        upload: await deps.files.createOpinionUploadForm(target, returnUrl),
        addPage: await deps.files.createOpinionUploadForm(target, returnUrl, "add"),
      }),
      ...formProps,
      form,
    },
    status,
  );
}

async function handleOpinionPost(deps: OpinionDeps, context: OpinionContext): Promise<Reply> {
  const { request, session, member, reader, scan } = context;
  const { form, pageContext, viewer } = request;

  const paper = await loadBallotPaper(deps, session, member, request.form);
  const parsed = parseBallotAnswers(pageContext.language, paper, form, wordingFor(pageContext));
  if (parsed.outcome === "not-offered" || form.getAll("step").join() !== "record") {
    const unchecked = { ...parsed.form, errors: [] };
    return showOpinionForm(deps, context, { form: unchecked, notOffered: true }, 400);
  }

  const uploads = await loadScanUploads(deps, context, true);
  if (uploads && uploads.pending.length > 0) return showOpinionForm(deps, context, { form: parsed.form }, 409);

  const scanReplaced = scan?.id !== form.get("scan");
  const secondReader = await loadSecondReaderChoice(deps, context);
  if (!scan || scanReplaced || parsed.outcome !== "complete" || secondReader?.form.errors.length) {
    return showOpinionForm(deps, context, { form: parsed.form, scanReplaced }, 422);
  }

  const by = viewer.person.id;
  const { answers } = parsed;
  const secondReaderId = secondReader?.chosenId;
  const result = await recordReading(deps, session, { member, scan, reader, by, answers, secondReaderId });
  return showReadingResult(deps, context, result, parsed.form);
}

async function showReadingResult(
  deps: OpinionDeps,
  context: OpinionContext,
  result: Awaited<ReturnType<typeof recordReading>>,
  form: FormState,
): Promise<Reply> {
  const { request, session, member } = context;
  const { pageContext } = request;
  if (result.outcome === "other-paper") {
    return showOpinionForm(deps, context, { form, scanReplaced: true }, 422);
  }
  if (result.outcome !== "kept") {
    const opinionStatus = { status: result.outcome };
    return htmlReply(pageContext, OpinionStatusPage, { session, member, opinionStatus }, 409);
  }

  const { opinion, differences } = result;
  return differences.length === 0
    ? seeOther(pagePathname(pageContext))
    : showOpinionForm(deps, { ...context, opinion }, { form, differences }, 422);
}

export const handler = page({
  name: "enter-opinion",
  for: audiences.opinionReaders,
  run: inject(dependencies, enterOpinionRoute),
});
