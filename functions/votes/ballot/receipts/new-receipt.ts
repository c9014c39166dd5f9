import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import type { LinkRound } from "../ballot-link.ts";

/** Long enough for a slow phone's redirect, and short because offices share computers. */
const cookieLifetimeSeconds = 120;

type ReceiptRequest = Pick<PageRequest, "cookies" | "form" | "method" | "pageContext" | "query"> & {
  readonly token: string;
};

/**
 * A receipt opens a member's choices, and others may read her mailbox. So it derives from her link and from a random
 * seed, which only her browser holds: in the review page's form, and then in a cookie until the receipt has been shown.
 */
export type NewReceipt = { readonly seed: string; readonly code: string };

/** Ignores a seed that is too short to be random, or that a cookie cannot hold. */
export function readSeed({ method, form, query, cookies }: ReceiptRequest): string | undefined {
  if (method === "GET" && query.get("receipt") !== "new") return undefined;
  const seed = (method === "POST" ? form.get("seed") : cookies["receipt"]) ?? "";
  return /^[\w-]{43}$/u.test(seed) ? seed : undefined;
}

/** Finds the receipt of the ballot that the request's own seed has cast. */
export async function findNewReceipt(
  { ballotBoxes, ballotEncryptor }: Pick<Deps, "ballotBoxes" | "ballotEncryptor">,
  request: ReceiptRequest,
  { sessionId, round }: LinkRound,
): Promise<NewReceipt | undefined> {
  const seed = readSeed(request);
  if (seed === undefined) return undefined;

  const code = ballotEncryptor.deriveReceipt(sessionId, round, request.token, seed);
  const isCast = await ballotBoxes.hasBallot(sessionId, round, ballotEncryptor.deriveBallotId(sessionId, round, code));
  return isCast ? { seed, code } : undefined;
}

export const redirectToReceipt = ({ pageContext }: ReceiptRequest, seed: string): Reply =>
  seeOther(`${pagePathname(pageContext)}?receipt=new`, [
    { name: "receipt", value: seed, maxAge: cookieLifetimeSeconds },
  ]);

export const forgetSeed = (reply: Reply): Reply => ({ ...reply, cookies: [{ name: "receipt", value: "", maxAge: 0 }] });
