import * as z from "zod";
import { verifyOnRunningHost } from "#infra/local/host/verification-host.ts";
import { VerifyRecordOutput } from "#schemas/audit/verification.ts";
import { listAwardNames } from "#schemas/catalogue/award-names.ts";
import { awards, isAwardCode, type AwardCode } from "#schemas/catalogue/awards.ts";
import { signedInBrowser, pollUntil } from "../demo/browser.ts";
import { fetchWithRetry } from "../demo/fetch-with-retry.ts";
import type { AwardFigure } from "./award-table.ts";
import { nationalUsers } from "./clusters.ts";
import { seasonRounds, type PlannedNomination } from "./plan-season.ts";

/** A published decision, with its PDF and its verification result. */
type FoundDecision = {
  readonly path: string;
  readonly number: string;
  readonly award: AwardCode;
  readonly names: readonly string[];
  readonly pdf: Uint8Array;
  /** The differences that verification found; empty if it passed. */
  readonly faults: readonly string[];
};

const PublishedDecision = z.object({
  number: z.string(),
  subject: z.string(),
  state: z.string(),
  awardees: z.array(z.object({ name: z.string() })),
});

/** Waits until `expected` decisions are published, then downloads and verifies each. */
export async function gatherDecisions(baseUrl: string, expected: number): Promise<FoundDecision[]> {
  const desk = await signedInBrowser(baseUrl, nationalUsers.desk);
  const listDecisionPaths = async () => {
    const pages: string[] = [];
    for (const { id } of seasonRounds) {
      let next: string | undefined = `/decisions?season=${id}`;
      while (next !== undefined) {
        const { links } = await desk.open(next);
        pages.push(...links.map(({ href }) => new URL(href).pathname).filter(isDecisionPath));
        next = links.map(({ href }) => href).find(isEarlierPageLink);
      }
    }
    return [...new Set(pages)];
  };
  const pages = await pollUntil(`${expected} issued decisions`, async () => {
    const paths = await listDecisionPaths();
    const issued: Issued[] = [];
    for (const path of paths) {
      const { links } = await desk.open(path);
      const verify = links.map(({ href }) => new URL(href).pathname).find(isVerifyPath);
      const decision = verify === undefined ? undefined : await fetchPublishedDecision(baseUrl, verify);
      if (decision?.state === "published") issued.push(decision);
    }
    return issued.length >= expected ? issued : undefined;
  });
  const found: FoundDecision[] = [];
  for (const { path, number, subject, awardees } of pages) {
    found.push({
      path,
      number,
      award: findAwardInSubject(subject),
      names: awardees.map(({ name }) => name),
      pdf: await desk.download(`${path}/decision.pdf`),
      faults: await verifyDecision(baseUrl, path.replace("/verify/", "")),
    });
  }
  return found;
}

const isDecisionPath = (path: string) => /^\/decisions\/d-\w+$/.test(path);
// The language switch links to the same page of the list, and must not be followed.
const isEarlierPageLink = (href: string) => /[?&]earlier=.*#signed$/.test(href);
const isVerifyPath = (path: string) => /^\/verify\/\d+\/\d{4}$/.test(path);

async function fetchPublishedDecision(baseUrl: string, path: string) {
  const response = await fetchWithRetry(baseUrl + path, {
    headers: { accept: "application/json" },
  });
  return { path, ...PublishedDecision.parse(await response.json()) };
}

type Issued = Awaited<ReturnType<typeof fetchPublishedDecision>>;

/**
 * Finds the award that a decision's subject names, by a current or former name. The longest name wins, because some
 * contain others.
 */
export function findAwardInSubject(subject: string): AwardCode {
  const lowerCased = subject.toLowerCase();
  const [match] = Object.keys(awards)
    .filter((code) => isAwardCode(code))
    .flatMap((code) => listAwardNames(code).map((name) => ({ code, name })))
    .filter(({ name }) => lowerCased.includes(name.toLowerCase()))
    .toSorted((first, second) => second.name.length - first.name.length);
  if (!match) throw new Error(`The decision's subject names no known award: ${subject}`);
  return match.code;
}

async function verifyDecision(baseUrl: string, decisionNumber: string): Promise<string[]> {
  const output = VerifyRecordOutput.parse(await verifyOnRunningHost(baseUrl, { asked: decisionNumber }));
  if (output.outcome !== "fits" && output.outcome !== "differs") return [output.outcome];
  return output.checks.flatMap(({ differences }) => differences);
}

/** Counts the awardees that match a planned nomination, per award, and lists those that do not. */
export function compareAwardeesWithPlan(
  decisions: readonly Pick<FoundDecision, "award" | "names">[],
  nominations: readonly PlannedNomination[],
): { readonly figures: AwardFigure[]; readonly unexpected: string[] } {
  const keyOf = (award: string, name: string) => `${award} ${name}`;
  const unmatched = new Map(nominations.map((nomination) => [keyOf(nomination.award, nomination.name), nomination]));
  const unexpected: string[] = [];
  const found: PlannedNomination[] = [];
  for (const { award, names } of decisions) {
    for (const name of names) {
      const nomination = unmatched.get(keyOf(award, name));
      // Each nomination is granted once, so a repeated name is unexpected.
      if (nomination && unmatched.delete(keyOf(award, name))) found.push(nomination);
      else unexpected.push(`${name}, ${award}`);
    }
  }
  const codes = [...new Set(found.map(({ award }) => award))];
  const figures = codes.map((award) => {
    const ofAward = found.filter((nomination) => nomination.award === award);
    const individuals = ofAward.filter(({ person }) => person !== undefined).length;
    return { award, collectives: ofAward.length - individuals, individuals };
  });
  return { figures, unexpected };
}
