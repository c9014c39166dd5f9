import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { parseDecisionNumber, parseYear } from "#schemas/rules/decisions/decision-number.rules.ts";
import { archiveDependencies } from "../archive/archived-decisions.ts";
import { loadSignedCopies } from "../archive/signed-copies.ts";
import { isSameOriginRequest, type FileDigests } from "./file-comparison.rules.ts";
import { recogniseFile } from "./recognise-file.ts";
import type { VisitorFileIdentity } from "./recognised-file.rules.ts";
import { compareWithIssuedFile, loadDecisionVerification, type VerificationDeps } from "./verification.ts";
import { VerifiedDecisionPage } from "./verified-decision.page.tsx";
import { FileProblemPage, VerifyFormPage } from "./verify-form.page.tsx";
import { verifyMessages } from "./verify.messages.ts";

type UploadRequest = Pick<
  PageRequest<{ number?: string; year?: string }>,
  "pageContext" | "params" | "headers" | "readUpload"
>;

/**
 * Fallback for browsers that cannot hash a file: hashes the upload without storing it and redirects to the verification
 * page. If the browser sends no same-origin `Sec-Fetch-Site` header, the result is rendered directly, because the
 * redirect target would ignore the hash. So is the result for a file that is recognised only from its content.
 */
export async function compareUploadedFile(
  deps: VerificationDeps & Pick<Deps, "issued" | "readClaimedDocument">,
  { pageContext, params, headers, readUpload }: UploadRequest,
): Promise<Reply> {
  const target = parseVerifyTarget(params);
  const upload = (await readUpload?.()) ?? { outcome: "none" as const };
  if (upload.outcome !== "read")
    return showFileProblem(pageContext, target, upload.outcome === "none" ? "noFile" : "tooLarge");

  const claimed = deps.readClaimedDocument(upload.bytes);
  const digests = await hashUpload(upload.bytes, await loadIssuedSizeBytes(deps, target));
  const byHash = await recogniseFile(deps, digests.sha256);
  const byContent = !byHash && claimed ? await recogniseFile(deps, digests.sha256, claimed) : undefined;
  if (!isSameOriginRequest(headers) || byContent)
    return renderComparison(deps, pageContext, target, { digests, recognised: byHash ?? byContent });

  const query = new URLSearchParams({
    file: digests.sha256,
    ...(digests.start !== undefined && { start: digests.start }),
  });
  return seeOther(`${target.path}?${query.toString()}`);
}

type VerifyTarget =
  | { readonly path: string; readonly number?: undefined; readonly year?: undefined }
  | { readonly path: string; readonly number: DecisionNumber; readonly year: number };

function parseVerifyTarget(params: UploadRequest["params"]): VerifyTarget {
  if (params.number === undefined) return { path: routes.verify() };
  const { number } = parseDecisionNumber(params.number);
  const year = parseYear(params.year ?? "");
  if (number === undefined || year === undefined)
    throw new NotFound("The URL does not contain a valid decision number and year");
  return { path: routes.verifyDecision(number, year), number, year };
}

function showFileProblem(
  pageContext: UploadRequest["pageContext"],
  { path }: VerifyTarget,
  problem: "noFile" | "tooLarge",
): Promise<Reply> {
  const message = verifyMessages[pageContext.language][problem];
  return htmlReply(pageContext, FileProblemPage, { action: path, message }, problem === "noFile" ? 422 : 413);
}

async function loadIssuedSizeBytes(
  deps: VerificationDeps,
  { number, year }: VerifyTarget,
): Promise<number | undefined> {
  const found = number === undefined ? undefined : await deps.decisions.findByNumber(number, year);
  const { current = found?.file } = await loadSignedCopies(deps, found && { ...found, decisionId: found.id });
  return current?.size;
}

/** A longer file is also hashed up to the issued file's size, which shows whether something was only appended. */
const hashUpload = async (bytes: Uint8Array, issuedSizeBytes: number | undefined): Promise<FileDigests> => ({
  sha256: await sha256(bytes),
  start:
    issuedSizeBytes !== undefined && bytes.length > issuedSizeBytes
      ? await sha256(bytes.slice(0, issuedSizeBytes))
      : undefined,
});

/**
 * Renders the comparison on the page of the requested decision or, if none was requested, of the decision that the file
 * matches.
 */
async function renderComparison(
  deps: VerificationDeps,
  pageContext: UploadRequest["pageContext"],
  requested: VerifyTarget,
  { digests, recognised }: { readonly digests: FileDigests; readonly recognised: VisitorFileIdentity | undefined },
): Promise<Reply> {
  const decision = recognised?.kind === "decision" ? recognised.decision : undefined;
  const resolved = requested.number === undefined ? decision && { ...decision.of, path: decision.path } : requested;
  const found =
    resolved?.number !== undefined ? await loadDecisionVerification(deps, resolved.number, resolved.year) : undefined;

  if (!resolved || !found) {
    if (requested.number !== undefined)
      throw new NotFound(`No decision has number ${requested.number} in ${requested.year}`);
    const formInput = { number: "", year: "" };
    return htmlReply(pageContext, VerifyFormPage, {
      formInput,
      errors: [],
      compared: recognised ?? "unknown",
    });
  }

  const compared = compareWithIssuedFile(found, digests, recognised);
  const resultContext = { ...pageContext, path: resolved.path };
  return htmlReply(resultContext, VerifiedDecisionPage, { ...found, compared });
}

const sha256 = async (bytes: Uint8Array): Promise<string> =>
  Buffer.from(await crypto.subtle.digest("SHA-256", new Uint8Array(bytes))).toString("hex");

export const handler = page({
  name: "compare-file",
  for: "everyone",
  files: true,
  run: inject(
    [
      ...archiveDependencies,
      providers.decisions,
      providers.issued,
      providers.nominations,
      providers.readClaimedDocument,
      providers.registry,
      providers.sessions,
    ],
    compareUploadedFile,
  ),
});
