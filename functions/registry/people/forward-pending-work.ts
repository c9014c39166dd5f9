import { buildSignatureRequestMails } from "#functions/decisions/sign/ask-signer.ts";
import { signingSeat } from "#functions/decisions/sign/signature-work.rules.ts";
import { listAllPages } from "#functions/platform/pure/list-all-pages.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { sendDailyDigestNow, type DailyDigestDeps } from "#functions/work/digest/send-daily-digest.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";

/**
 * Number of pending nominations and decisions sent to a seat's new holder (`asked`), and the number beyond the
 * per-request limit (`left`).
 */
export type ForwardedWork = { readonly asked: number; readonly left: number };

/** Limit per kind of email, so that one request finishes before its timeout. */
const maxMailsPerRequest = 100;

/**
 * Notifies a seat's new holder, and only them, of all its pending work. The previous holder's links are already void,
 * because they name a person who no longer holds the seat.
 */
export async function forwardPendingWork(
  deps: DailyDigestDeps & Pick<Deps, "decisions" | "hasher" | "mode">,
  seat: Seat,
  newHolder: Person,
): Promise<ForwardedWork> {
  const waiting = await loadHeldNominations(deps, seat);
  await sendDailyDigestNow(deps, newHolder);
  const unsigned = await loadUnsignedDecisions(deps, seat);
  const left = await requestSignatures(deps, unsigned, newHolder);
  return { asked: waiting.length + unsigned.length - left, left };
}

/**
 * Sends a holder's list and signing requests again, to her new address. It leaves out a request whose link the sweep
 * has already sent there.
 */
export async function resendPendingWork(
  deps: DailyDigestDeps & Pick<Deps, "decisions" | "hasher" | "links" | "mode">,
  seat: Seat,
  holder: Person,
  occasion: string,
): Promise<void> {
  await sendDailyDigestNow(deps, holder, occasion);

  const unasked = await mapInBatches(await loadUnsignedDecisions(deps, seat), async (decision) =>
    hasLinkAtAddress(holder, await deps.links.listUnrevoked(decision.id, "sign")) ? [] : [decision],
  );
  await requestSignatures(deps, unasked.flat(), holder, occasion);
}

export function hasLinkAtAddress(person: Person, links: readonly Link[]): boolean {
  return links.some(({ personId, email }) => personId === person.id && email === person.email);
}

/** Sends one holder the requests to sign, and returns how many exceeded the limit. */
export async function requestSignatures(
  deps: Parameters<typeof buildSignatureRequestMails>[0] & Pick<Deps, "mailer">,
  unsigned: readonly Decision[],
  holder: Person,
  occasion?: string,
): Promise<number> {
  const requests = await mapInBatches(unsigned.slice(0, maxMailsPerRequest), (decision) =>
    buildSignatureRequestMails(deps, decision, false, occasion),
  );
  await deps.mailer.send(...filterMailsFor(holder, requests.flat()));
  return Math.max(0, unsigned.length - maxMailsPerRequest);
}

/**
 * Other holders of the seat were already notified. Recusal emails are kept, because they tell the desk when no one may
 * answer.
 */
const filterMailsFor = ({ id }: Person, mails: readonly Mail[]): Mail[] =>
  mails.filter(({ to, kind }) => to.personId === id || kind.endsWith("-recused"));

export async function loadUnsignedDecisions({ decisions }: Pick<Deps, "decisions">, seat: Seat): Promise<Decision[]> {
  const isSigningSeat = seat.role === signingSeat.role && seat.organisationId === signingSeat.organisationId;
  if (!isSigningSeat) return [];
  return (await decisions.listUnfinished()).filter(({ state }) => state === "waiting");
}

async function loadHeldNominations({ nominations }: Pick<Deps, "nominations">, seat: Seat): Promise<Nomination[]> {
  const listHeld = (isVote: boolean) => listAllPages((cursor) => nominations.listByHolder(seat, cursor, isVote));
  return [...(await listHeld(false)), ...(await listHeld(true))];
}
