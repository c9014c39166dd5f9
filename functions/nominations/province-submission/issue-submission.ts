import type { DossierFile } from "../../../schemas/files/dossier.ts";
import { Id } from "../../../schemas/primitives.ts";
import type { ProvinceSubmission } from "../../../schemas/submissions/province-submission.ts";
import type { CertificateClaims } from "../../../schemas/submissions/submission-reference.ts";
import type { StateOf } from "../../platform/forms/form.rules.ts";
import { Altered, NotFound } from "../../platform/pure/errors.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { actorFromSeat } from "../../platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "../../platform/reply.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { Deps } from "../../ports/deps.ts";
import { getUploadStatus, uploadReturnQuery } from "../files/files.rules.ts";
import { currentFiles } from "../files/file-order.rules.ts";
import { DrawnSubmissionPage } from "./issue-submission.page.tsx";
import type { ReviewerRequest } from "./prepare-submission.ts";
import {
  buildSubmissionReference,
  pinUploads,
  type SubmissionPart,
  submissionSlots,
  uploadsOfPart,
} from "../dossier/province-submission.rules.ts";
import { type IssueFault, issueForm, preventsIssue } from "./submission-forms.rules.ts";
import { SettledSubmissionPage } from "./submission.page.tsx";

type IssueDeps = Pick<
  Deps,
  "checkSignedCopy" | "clock" | "hasher" | "files" | "nominations" | "publicUrl" | "submissions"
>;

/**
 * Handles one submission: shows it, opens one of its files (`?file=`), removes an upload (`remove`)
 * or issues it (`how`). Idempotent: a repeated POST finishes an interrupted issue.
 */
export function issueSubmission(deps: IssueDeps, request: ReviewerRequest): Promise<Reply> {
  return retryOnConflict(async () => {
    const { pageContext, params, query, form, method } = request;
    const id = Id.safeParse(params["id"]).data;
    const submission = id === undefined ? undefined : await deps.submissions.find(id);
    const seat = request.seats.find((one) => one.organisationId === submission?.allianceId);
    if (!submission || !seat) throw new NotFound("The reviewer's alliance has no such submission");
    const files = await deps.submissions.listFiles(submission.id);
    const self = seeOther(pagePathname(pageContext));
    if (method === "GET" && query.has("file")) return openFile(deps, submission, files, query);
    if (submission.state !== "drawn") {
      if (method === "GET")
        return htmlReply(SettledSubmissionPage({ pageContext, submission, files }));
      await recordOnNominations(deps, submission);
      return self;
    }
    if (method === "POST" && form.has("remove")) {
      const file = files.find((one) => one.id === form.get("remove") && !one.removed);
      if (file) await deps.submissions.save(submission, [{ ...file, removed: true }]);
      return self;
    }

    const check = await checkUploads(deps, submission, files);
    const shown = { submission, files, certificates: check.certificates };
    const definition = issueForm(pageContext.language);
    if (method === "GET") {
      // Before the reviewer says how it was signed, only what is wrong either way is an error.
      const { fault } = check;
      const isWrong = fault && fault !== "missing" && preventsIssue(fault, "scan");
      return showDrawn(deps, request, {
        ...shown,
        form: definition.blank(),
        fault: isWrong ? fault : undefined,
      });
    }
    const parsed = definition.parse(form);
    if (!parsed.values) return showDrawn(deps, request, { ...shown, form: parsed }, 422);
    const fault =
      check.fault && preventsIssue(check.fault, parsed.values.how)
        ? check.fault
        : await findConflict(deps, submission);
    if (fault) return showDrawn(deps, request, { ...shown, form: parsed, fault }, 422);
    const issue = {
      at: deps.clock.now(),
      by: actorFromSeat(seat),
      through: request.through,
      signed: pinUploads(files, "signed"),
      certificates: check.certificates ?? [],
      minutes: pinUploads(files, "minutes"),
    };
    await recordOnNominations(
      deps,
      await deps.submissions.save({ ...submission, issue, state: "issuing" }),
    );
    return self;
  });
}

const openFile = async (
  deps: IssueDeps,
  { drawn }: ProvinceSubmission,
  files: readonly DossierFile[],
  query: URLSearchParams,
): Promise<Reply> => {
  const name = query.get("file");
  const file = name === "drawn" ? drawn : currentFiles(files).find(({ id }) => id === name);
  if (!file) throw new NotFound("The submission has no such file");
  return seeOther(await deps.files.createViewUrl(file));
};

/** Checks the uploads as a digitally signed copy of the drawn document. */
const checkUploads = async (
  deps: IssueDeps,
  { drawn, id }: ProvinceSubmission,
  files: readonly DossierFile[],
): Promise<{ readonly fault?: IssueFault; readonly certificates?: CertificateClaims[] }> => {
  const uploads = uploadsOfPart(files, "signed");
  const [upload] = uploads;
  if (!upload) return { fault: "missing" };
  if (uploads.some(({ type }) => type === "docx")) return { fault: "not-a-scan" };
  if (uploads.some(({ sha256 }) => sha256 === drawn.sha256)) return { fault: "original" };
  if (uploads.length > 1 || upload.type !== "pdf") return { fault: "not-one-pdf" };
  const [copy, original] = await Promise.all(
    [upload, drawn].map(({ key, versionId }) => deps.files.download(key, versionId)),
  );
  if (typeof copy !== "object" || typeof original !== "object")
    throw new Altered(`A file of submission ${id} cannot be read`);
  const at = deps.clock.now();
  const result = await deps.checkSignedCopy({ signed: copy.bytes, drawn: original.bytes, at });
  return result.outcome === "verified"
    ? { certificates: result.certificates }
    : { fault: result.outcome };
};

/** A nomination that ended after the drawing stays on the signed list, and prevents nothing. */
const findConflict = async (
  deps: IssueDeps,
  submission: ProvinceSubmission,
): Promise<IssueFault | undefined> => {
  if (await deps.submissions.isNumberTaken(submission)) return "number-taken";
  const listed = await deps.nominations.findMany(submission.entries.map((one) => one.nominationId));
  // A double click may already have put this submission on them.
  const isOutdated =
    listed.some(
      ({ provinceSubmission: sent }) => sent !== undefined && sent.id !== submission.id,
    ) || listed.every(({ state }) => state === "closed");
  return isOutdated ? "outdated" : undefined;
};

/** Adds an `issuing` submission to each open nomination and its audit chain, then marks it issued. */
const recordOnNominations = async (deps: IssueDeps, submission: ProvinceSubmission) => {
  const { issue, state, entries } = submission;
  const reference = buildSubmissionReference(submission, deps.hasher);
  if (state !== "issuing" || !issue || !reference) return;
  const facts = {
    submission: reference.id,
    submissionNumber: reference.number,
    date: reference.date,
    hash: reference.hash,
    through: issue.through,
  };
  await mapInBatches(entries, ({ nominationId }) =>
    retryOnConflict(async () => {
      const before = await deps.nominations.find(nominationId);
      if (!before || before.state === "closed" || before.provinceSubmission) return;
      const at = deps.clock.now();
      await deps.nominations.save({
        before,
        after: { ...before, provinceSubmission: reference, updatedAt: at },
        events: [{ kind: "submission-issued", at, actor: issue.by, facts }],
      });
    }),
  );
  await deps.submissions.save({ ...submission, state: "issued" });
};

type DrawnView = {
  readonly submission: ProvinceSubmission;
  readonly files: readonly DossierFile[];
  readonly certificates: readonly CertificateClaims[] | undefined;
  readonly form: StateOf<typeof issueForm>;
  readonly fault?: IssueFault | undefined;
};

const showDrawn = async (
  deps: IssueDeps,
  { pageContext, query, through }: ReviewerRequest,
  view: DrawnView,
  status = 200,
): Promise<Reply> => {
  const { submission, files, fault, certificates } = view;
  const signForm = (part: SubmissionPart, replaces?: string) => {
    const slot = submissionSlots[part];
    const returnTo = `${deps.publicUrl}${pagePathname(pageContext)}?${uploadReturnQuery(slot, files)}`;
    return deps.files.createUploadForm(submission.id, slot, returnTo, replaces);
  };
  // The pages of a scan add up. A refused or digitally signed file gives way to the next upload.
  const isComplete = certificates !== undefined || (fault !== undefined && fault !== "not-one-pdf");
  const [signed, minutes] = await Promise.all([
    signForm("signed", isComplete ? "all" : undefined),
    signForm("minutes"),
  ]);
  const uploadStatus = getUploadStatus(query, files);
  const uploadForms = { signed, minutes };
  return htmlReply(
    DrawnSubmissionPage({ ...view, pageContext, through, uploadStatus, uploadForms }),
    status,
  );
};
