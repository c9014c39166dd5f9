import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { findUnreachedRecipients, latestMailPerRecipient } from "#functions/platform/mails/unreached.rules.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import { findOwnAmendedCase } from "../cancel/find-own-amended-case.ts";
import { loadAwardeeConcerns } from "../concerns/load-awardee-concerns.ts";
import { decisionSubject } from "../document/decision-names.rules.ts";
import { loadCurrentText, loadUnconfirmedLaw } from "../document/load-draft.ts";
import { loadEligibleSigners } from "../sign/ask-signer.ts";
import { findSignerReminderRefusal } from "../sign/signature-work.rules.ts";
import { DecisionPage, type DecisionNotice } from "./decision.page.tsx";
import { loadDecision } from "./find-decision.ts";
import { hasBlockedAwardee } from "./listed-nominations.ts";

type ShowDecisionRequest = Pick<SignedInRequest<{ id: string }>, "pageContext" | "params" | "query">;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailRecords,
  providers.nominations,
  providers.operation,
  providers.registry,
];

type ShowDecisionDeps = DepsFrom<typeof dependencies>;

/** Shows the desk's page for one decision, including drafts and cancelled decisions. */
export async function showDecision(
  deps: ShowDecisionDeps,
  { pageContext, params, query }: ShowDecisionRequest,
): Promise<Reply> {
  const [decision, { certificateExpiresAt }] = await Promise.all([
    loadDecision(deps, params.id),
    deps.operation.load(),
  ]);
  const [season, { lines }, { eligible, conflicting, conflictingNames }, mails, unconfirmedLaw] = await loadRelatedData(
    deps,
    decision,
  );
  if (!season) throw new NotFound(`Season ${decision.seasonId} was not found`);

  const { viewer } = pageContext;
  const listed = await loadAwardeeConcerns(deps, decision, {
    conflicting: decision.approval ? [] : conflicting,
    viewer,
  });
  // A withdrawn or refused nomination stays in the stored draft until the approval drops it.
  const isKept = ({ nominationId }: Pick<Awardee, "nominationId">): boolean =>
    decision.state !== "waiting" ||
    decision.amends !== undefined ||
    listed.some(({ awardee }) => awardee.nominationId === nominationId);

  const signerIds = eligible.map(({ person }) => person.id);
  return htmlReply(pageContext, DecisionPage, {
    decision: { ...decision, awardees: decision.awardees.filter(isKept) },
    subject: decisionSubject(decision, season.kind),
    season: season.name,
    lines: lines.filter(isKept),
    ...unconfirmedLaw,
    listed,
    certificateExpiresAt,
    replacement: decision.signedCopy && (await deps.decisions.findReplacement(decision.id)),
    signer: eligible[0]?.person.name,
    unreached: listUnreachedNames(decision, mails, signerIds, deps.clock.now()),
    reminderRefusal: await loadReminderRefusal(deps, decision, mails, signerIds),
    conflictingNames: decision.state === "waiting" ? conflictingNames : [],
    mayCancel: !(viewer && (await findOwnAmendedCase(deps, decision, viewer))),
    notice: chooseNotice(decision, query.get("said")),
  });
}

function loadRelatedData(deps: ShowDecisionDeps, decision: Decision) {
  return Promise.all([
    deps.registry.findSeason(decision.seasonId),
    loadCurrentText(deps, decision),
    loadEligibleSigners(deps, decision),
    deps.mailRecords.listBySubject(decision.id),
    loadUnconfirmedLaw(deps, decision),
  ]);
}

type MailRecords = Awaited<ReturnType<ShowDecisionDeps["mailRecords"]["listBySubject"]>>;

/** While the signature is pending, failed emails to former seat holders are irrelevant. */
function listUnreachedNames({ state }: Decision, mails: MailRecords, signerIds: readonly Id[], now: Instant): string[] {
  return findUnreachedRecipients(mails, now)
    .filter(({ personId }) => state !== "waiting" || signerIds.includes(personId))
    .map(({ name }) => name);
}

async function loadReminderRefusal(
  deps: ShowDecisionDeps,
  decision: Decision,
  mails: MailRecords,
  signerIds: readonly Id[],
) {
  const hasSigner = signerIds.length > 0;
  const hasBounced = latestMailPerRecipient(mails).some(
    ({ state, personId }) => state === "bounced" && signerIds.includes(personId),
  );
  const isBlocked = await hasBlockedAwardee(deps, decision);
  return findSignerReminderRefusal(decision, { hasSigner, hasBounced, isBlocked }, deps.clock.now());
}

const notices: readonly DecisionNotice[] = [
  "before",
  "reminded",
  "drafted",
  "redrafted",
  "cancelled",
  "changed",
  "merit",
  "unheld",
  "enough",
  "onHold",
];

/** These promise a signing link, which only a waiting draft has. */
const waitingNotices: readonly DecisionNotice[] = ["before", "reminded", "drafted", "redrafted", "merit"];

/** A repeated form reports its first result, although the draft may have been cancelled or signed since. */
function chooseNotice({ state }: Decision, said: string | null): DecisionNotice | undefined {
  const notice = notices.find((name) => name === said);
  if (!notice || state === "waiting" || !waitingNotices.includes(notice)) return notice;
  return state === "cancelled" ? "cancelledSince" : "approvedSince";
}

export const handler = page({
  name: "show-decision",
  for: audiences.desk,
  run: inject(dependencies, showDecision),
});
