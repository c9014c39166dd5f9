import { toRenumberingKey } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { derivePasskeyChallenge } from "#functions/platform/pure/challenge.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadLateRequests } from "#functions/votes/ballot/requests/late-requests.ts";
import type { Instant } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { loadPrizeRecoveries } from "../awardees/load-prize-deductions.ts";
import { serializeGraveConcerns } from "../concerns/awardee-concerns.rules.ts";
import { loadAwardeeConcerns } from "../concerns/load-awardee-concerns.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { loadWaitingRenumberings } from "../document/load-waiting-renumberings.ts";
import { findSigningObstacles } from "../document/spelling.rules.ts";
import type { SignableDecision } from "./approve-decision.ts";
import { fingerprintDraft } from "./draft-fingerprint.rules.ts";
import type { Signer } from "./signer.rules.ts";

type DraftDeps = Pick<
  Deps,
  "clock" | "decisions" | "hasher" | "nominations" | "passkeys" | "publicUrl" | "registry" | "sessions" | "submissions"
>;

/** What every page behind a signing link shows beside the decision. */
export type SigningContext = {
  readonly seasonName: string;
  readonly certificateExpiresAt: Instant | undefined;
};

/** A decision that waits for the signer who has opened its link. */
export type SignatureRequest = SignableDecision &
  SigningContext & {
    readonly token: string;
    readonly signer: Signer;
    /** The time of the request. It dates the draft and, if the signer signs, the approval. */
    readonly at: Instant;
  };

export type DraftToSign = Awaited<ReturnType<typeof prepareDraftToSign>>;

/**
 * Composes the draft as it stands now, with the concerns and digests that a signature must match. With `isRefreshed`,
 * the awardees' concerns are first checked again and saved.
 */
export async function prepareDraftToSign(
  deps: DraftDeps,
  pending: SignatureRequest,
  { isRefreshed }: { readonly isRefreshed: boolean },
) {
  const { decision, signer, at, conflicting } = pending;
  const session = decision.sessionId === undefined ? undefined : await deps.sessions.find(decision.sessionId);
  const awardeeIds = decision.awardees.map(({ nominationId }) => nominationId);
  const lateRequests = session && (await loadLateRequests(deps, session, awardeeIds));

  const options = { signer, day: toLocalDate(at), mode: "draft" } as const;
  const paper = awardeeIds.length > 0 ? await composeDecision(deps, decision, options) : undefined;
  const fingerprint = paper && fingerprintDraft(paper, deps.hasher);
  const unprintable = findSigningObstacles(decision, paper);

  const listed = await loadAwardeeConcerns(deps, decision, { conflicting, isRefreshed });
  const renumberings = await loadWaitingRenumberings(deps, decision);
  const renumberingKeys = renumberings.map(
    ({ paper: { id }, renumbering }) => `${id} ${toRenumberingKey(renumbering)}`,
  );
  const concernsShown = deps.hasher([serializeGraveConcerns(listed), ...renumberingKeys].join("\n"));

  const recoveries = await loadPrizeRecoveries(deps, decision);
  const proof = await loadPasskeyRequest(deps, pending, fingerprint?.digest ?? "");
  return {
    pending,
    session,
    lateRequests,
    paper,
    fingerprint,
    unprintable,
    listed,
    renumberings,
    recoveries,
    concernsShown,
    proof,
  };
}

/** The challenge covers the draft's digest, so a passkey signs only that text. Undefined if the signer has no passkey. */
async function loadPasskeyRequest(deps: DraftDeps, { decision, link, token }: SignatureRequest, draftDigest: string) {
  const passkeys = await deps.passkeys.listByPerson(link.personId);
  if (passkeys.length === 0) return undefined;

  return {
    challenge: derivePasskeyChallenge(deps.hasher, token, [decision.id, decision.version, draftDigest]),
    allow: passkeys.map(({ id }) => id),
  };
}
