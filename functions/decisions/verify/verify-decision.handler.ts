import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { pdfReply, seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { redirectCopiedAddress } from "#functions/serving/http/copied-address.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import type { DecisionNumber } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { parseDecisionNumber, parseYear } from "#schemas/rules/decisions/decision-number.rules.ts";
import { citesProvincialDecision } from "#schemas/submissions/issuer-code.rules.ts";
import { listArchivedNumbers, archiveDependencies } from "../archive/archived-decisions.ts";
import { isSameOriginRequest, parseFileDigests } from "./file-comparison.rules.ts";
import type { DecisionVerification } from "./published-facts.rules.ts";
import { recogniseFile } from "./recognise-file.ts";
import {
  compareWithIssuedFile,
  loadDecisionVerification,
  type VerificationDeps,
  toVerificationJson,
} from "./verification.ts";
import { VerifiedDecisionPage } from "./verified-decision.page.tsx";
import { ChooseYearPage, UnknownDecisionPage, VerifyFormPage } from "./verify-form.page.tsx";
import { verifyMessages } from "./verify.messages.ts";

type VerifyDeps = VerificationDeps & Pick<Deps, "issued" | "mode" | "numbers" | "signedCopies">;

type VerifyRequest = Pick<
  PageRequest<{ number?: string; year?: string }>,
  "pageContext" | "params" | "query" | "headers" | "wantsJson"
>;

/** Serves public verification: the lookup form, a decision's result as HTML or JSON, and its PDF. */
export async function verifyDecision(deps: VerifyDeps, request: VerifyRequest): Promise<Reply> {
  const { pageContext, params, wantsJson } = request;
  if (params.number === undefined) return handleLookupForm(deps, request);

  const redirect = redirectCopiedAddress(pageContext);
  if (redirect) return redirect;

  const { number } = parseDecisionNumber(params.number);
  const year = parseYear(params.year ?? "");
  if (number === undefined || year === undefined)
    throw new NotFound("The URL does not contain a valid decision number and year");

  const found = await loadDecisionVerification(deps, number, year);
  if (!found) {
    if (wantsJson) throw new NotFound(`Decision ${number} of ${year} was not found`);
    const isUsed = await isNumberClaimed(deps, number, year);
    return htmlReply(pageContext, UnknownDecisionPage, { number, year, isUsed }, 404);
  }

  if (pagePathname(pageContext).endsWith("/decision.pdf"))
    return servePdf(deps, found, routes.verifyDecision(number, year));
  return wantsJson ? jsonReply(request, found) : showVerification(deps, request, found);
}

/**
 * Whether a number is known to be used, although no decision has it. A restore reserves the last used number without a
 * holder. In the system's own series, the numbers below that one were used too.
 */
async function isNumberClaimed({ mode, numbers }: VerifyDeps, number: DecisionNumber, year: number) {
  const claimed = await numbers.list(year);
  if (claimed.includes(number)) return true;
  if (typeof number === "string" || mode === "external") return false;

  const next = claimed.find((later) => typeof later === "number" && later > number);
  return next !== undefined && (await numbers.findHolder({ number: next, year })) === undefined;
}

/** The form asks for a file, whose digests the browser sends, or for a number and year. */
async function handleLookupForm(deps: VerifyDeps, request: VerifyRequest): Promise<Reply> {
  const { pageContext, query, headers } = request;
  const digests = parseFileDigests(query);
  const isTrusted = digests && isSameOriginRequest(headers);
  const recognised = isTrusted ? await recogniseFile(deps, digests.sha256) : undefined;
  if (isTrusted && recognised?.kind === "decision" && recognised.decision)
    return seeOther(`${recognised.decision.path}?file=${digests.sha256}`);

  if (query.has("number") || query.has("year")) return lookUpNumber(deps, request);

  const compared = digests && (isTrusted ? (recognised ?? "unknown") : "linked");
  return htmlReply(pageContext, VerifyFormPage, { formInput: { number: "", year: "" }, errors: [], compared });
}

async function lookUpNumber(deps: VerifyDeps, request: VerifyRequest): Promise<Reply> {
  const { pageContext, query } = request;
  const formInput = { number: query.get("number") ?? "", year: query.get("year") ?? "" };
  // A province has its own series, so the national decision with the same number is another paper.
  const isProvincial = citesProvincialDecision(formInput.number);
  const { number, year: yearInNumber } = isProvincial ? {} : parseDecisionNumber(formInput.number);
  const hasYearField = formInput.year.trim() !== "";
  const year = hasYearField ? parseYear(formInput.year) : yearInNumber;

  if (number !== undefined && year !== undefined) return seeOther(routes.verifyDecision(number, year));
  if (number !== undefined && !hasYearField) return lookUpInAllYears(deps, request, number);

  const messages = verifyMessages[pageContext.language];
  const numberError = isProvincial ? messages.numberProvincial : messages.numberWrong;
  const errors = [
    ...(number === undefined ? [{ field: "number", message: numberError }] : []),
    ...(hasYearField && year === undefined ? [{ field: "year", message: messages.yearWrong }] : []),
  ];
  return htmlReply(pageContext, VerifyFormPage, { formInput, errors, compared: undefined }, 422);
}

/** Numbers start again each year, so the visitor chooses if several years have this one. */
async function lookUpInAllYears(
  deps: VerifyDeps,
  { pageContext }: VerifyRequest,
  number: DecisionNumber,
): Promise<Reply> {
  const archived = await listArchivedNumbers(deps);
  const years = archived.flatMap((entry) => (entry.number === number ? entry.year : [])).reverse();

  const [latest] = years;
  if (latest === undefined) return htmlReply(pageContext, UnknownDecisionPage, { number }, 404);
  if (years.length === 1) return seeOther(routes.verifyDecision(number, latest));
  return htmlReply(pageContext, ChooseYearPage, { number, years });
}

async function showVerification(
  deps: VerifyDeps,
  { pageContext, query, headers }: VerifyRequest,
  found: DecisionVerification,
): Promise<Reply> {
  const digests = parseFileDigests(query);
  const trustedDigests = digests && !isSameOriginRequest(headers) ? "linked" : digests;
  const isOtherFile = typeof trustedDigests === "object" && trustedDigests.sha256 !== found.file?.sha256;
  const recognised = isOtherFile ? await recogniseFile(deps, trustedDigests.sha256) : undefined;
  const compared = compareWithIssuedFile(found, trustedDigests, recognised);

  return htmlReply(pageContext, VerifiedDecisionPage, { ...found, compared });
}

/** Serves the PDF only if its signature is valid. Otherwise redirects to the page that explains the problem. */
async function servePdf(
  deps: VerifyDeps,
  { file, number }: DecisionVerification,
  fallbackPath: string,
): Promise<Reply> {
  if (!file) return seeOther(fallbackPath);
  const name = `quyet-dinh-${number.replace("/", "-")}.pdf`;
  // A scan can exceed the size of a Lambda's reply.
  return file.bytes ? pdfReply(file.bytes, name) : seeOther(await deps.signedCopies.createViewUrl(file.sha256, name));
}

const jsonReply = ({ pageContext }: VerifyRequest, found: DecisionVerification): Reply => ({
  status: 200,
  headers: { "content-type": "application/json" },
  body: JSON.stringify({
    ...toVerificationJson(found),
    mock: found.isSample ?? pageContext.mock,
    pdf: `${pagePathname(pageContext)}/decision.pdf`,
  }),
});

export const handler = page({
  name: "verify-decision",
  for: "everyone",
  run: inject(
    [
      ...archiveDependencies,
      providers.decisions,
      providers.issued,
      providers.mode,
      providers.nominations,
      providers.numbers,
      providers.registry,
      providers.sessions,
      providers.signedCopies,
    ],
    verifyDecision,
  ),
});
