import { checkFiledUploads } from "#functions/nominations/dispatch/check-uploads.ts";
import { citeSubmission } from "#functions/nominations/dispatch/citations.rules.ts";
import { buildSubmissionReference } from "#functions/nominations/dispatch/submission-reference.rules.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { judgeUploads } from "#functions/submissions/signed-copy.rules.ts";
import type { VerificationCheck } from "#schemas/audit/verification.ts";
import type { Id } from "#schemas/primitives.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { SignatureSummary } from "#schemas/submissions/submission-reference.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import type { NominationRecord } from "../checks/check-nominations.rules.ts";
import { listDifferences } from "../checks/differences.rules.ts";
import { tryRead, tryReadFile } from "./read-records.ts";
import { diffStoredFile } from "./verify-files.ts";

type SubmissionDeps = Pick<Deps, "checkSignedCopy" | "hasher" | "files" | "submissions">;

/**
 * Verifies each province's submission that the nominations' audit chains name: its record, its files and its digital
 * signatures.
 */
export function verifySubmissions(
  deps: SubmissionDeps,
  records: readonly NominationRecord[],
): Promise<VerificationCheck[]> {
  const byId = Map.groupBy(
    records,
    (record) => findIssueFacts(record)?.submission ?? record.nomination.provinceSubmission?.id,
  );
  const listed = [...byId].flatMap(([id, group]) => (id === undefined ? [] : [{ id, group }]));
  return mapInBatches(listed, ({ id, group }) => verifySubmission(deps, id, group), 2);
}

const findIssueFacts = ({ events }: NominationRecord) => events.find(({ kind }) => kind === "submission-issued")?.facts;

async function verifySubmission(
  deps: SubmissionDeps,
  id: Id,
  records: readonly NominationRecord[],
): Promise<VerificationCheck> {
  const lookup = await tryRead(`the submission ${id}`, () => deps.submissions.find(id));
  const submission = lookup.outcome === "read" ? lookup.found : undefined;
  const reference = submission && buildSubmissionReference(submission, deps.hasher);
  if (!submission || !reference) {
    const why = lookup.outcome === "corrupt" ? lookup.why : "the issued submission is missing";
    return { checked: `Submission ${id}.`, differences: [why] };
  }
  return {
    checked: `Submission ${citeSubmission(submission).number} of ${reference.issuer} (${id}): record compared with the audit chains, files read and their digests recomputed. ${describeSigning(reference)}.`,
    differences: [
      ...records.flatMap((record) => {
        const { nominee, provinceSubmission } = record.nomination;
        return listDifferences([
          {
            what: `${nominee.name}: hash of the submission in the chain`,
            recorded: findIssueFacts(record)?.hash,
            found: reference.hash,
          },
          {
            what: `${nominee.name}: reference to the submission`,
            recorded: canonicalJson(provinceSubmission),
            found: canonicalJson(reference),
          },
          ...compareRenumbering(record, submission),
        ]);
      }),
      ...(await diffFiles(deps, submission)),
      ...(await diffSignatures(deps, submission)),
    ],
  };
}

/** No hash covers a corrected number, so the paper's and the dossier's are each compared with the dossier's chain. */
function compareRenumbering({ nomination, events }: NominationRecord, submission: ProvinceSubmission) {
  const facts = events.findLast(({ kind }) => kind === "submission-renumbered")?.facts;
  const recorded = facts && `${facts.submissionNumber} ${facts.date}`;
  const copies = { submission: submission.renumbered && citeSubmission(submission), dossier: nomination.renumbered };
  return Object.entries(copies).map(([place, copy]) => ({
    what: `${nomination.nominee.name}: corrected number of the submission, on the ${place}`,
    recorded,
    found: copy && `${copy.number} ${copy.date}`,
  }));
}

function describeSigning({ certificates, doubts }: SignatureSummary): string {
  if (doubts) return `Its digital signatures were checked again, and are not confirmed (${doubts.join(", ")})`;
  return certificates.length === 0
    ? "It is a scan, so its signature and seal cannot be checked"
    : "Its digital signatures were verified again, but not who issued their certificates";
}

async function diffFiles(deps: SubmissionDeps, { drawn, issue }: ProvinceSubmission) {
  const files = [drawn, ...(issue?.signed ?? []), ...(issue?.minutes ?? [])];
  const differences = await mapInBatches(
    files,
    (file) => diffStoredFile(deps, file, `the submission's file ${file.name}`),
    4,
  );
  return differences.flat();
}

async function diffSignatures(deps: SubmissionDeps, submission: ProvinceSubmission) {
  const { drawn, issue } = submission;
  if (!issue || (issue.certificates.length === 0 && !issue.doubts)) return [];

  // Such a record claims nothing about the pages, which another parser or a faster machine may find to be the same.
  const compared = issue.doubts?.includes("not-compared") === true ? undefined : drawn;
  const what = "the submission's signature";
  const result = await tryReadFile(what, () => checkFiledUploads(deps, compared, issue.signed));
  if (result.outcome === "corrupt") return [result.why];

  const { signatures, problem } = judgeUploads(submission, result.found, issue.at);
  return listDifferences([
    { what, recorded: formatStatus(issue), found: signatures ? formatStatus(signatures) : problem },
  ]);
}

const formatStatus = ({ doubts }: SignatureSummary): string => doubts?.join(", ") ?? "verified";
