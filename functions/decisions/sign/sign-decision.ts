import * as providers from "#functions/adapters/providers.ts";
import { deadLinkReply } from "#functions/auth/dead-link.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { derivePasskeyChallenge } from "#functions/platform/pure/challenge.ts";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { loadLateRequests } from "#functions/votes/ballot/requests/late-requests.ts";
import type { Link } from "#schemas/auth/link.ts";
import type { Decision, DecisionApproval } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { archiveDependencies } from "../archive/archived-decisions.ts";
import { selectBlocked, serializeGraveConcerns } from "../concerns/awardee-concerns.rules.ts";
import { loadAwardeeConcerns } from "../concerns/load-awardee-concerns.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { loadUnconfirmedLaw } from "../document/load-draft.ts";
import { findSigningObstacles } from "../document/spelling.rules.ts";
import { resumeDecisionWorkflow } from "../record/end-decision.ts";
import { approveDecision, resolveSignLink, loadSignerForLink } from "./approve-decision.ts";
import {
  changedDraftParts,
  parseDraftFingerprint,
  fingerprintDraft,
  serializeDraftFingerprint,
  type DraftPart,
} from "./draft-fingerprint.rules.ts";
import { loadAbsentNominees } from "./load-absent-nominees.ts";
import { sendDraftBack } from "./send-draft-back.ts";
import { SignDecisionPage } from "./sign-decision.page.tsx";
import { signForm } from "./sign-form.rules.ts";
import { DecisionSignedPage, DraftSentBackPage } from "./signed.page.tsx";
import type { Signer } from "./signer.rules.ts";

type LinkRequest = Pick<PageRequest, "method" | "form" | "pageContext"> & {
  readonly token: string;
};

const dependencies = [
  ...archiveDependencies,
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.drawCode,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.mode,
  providers.nominations,
  providers.operation,
  providers.passkeys,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/** Handles the chairman's signing link: shows the draft on GET and on POST signs it or sends it back. */
export function signDecision(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  return retryOnConflict(() => serveSignForm(deps, request));
}

async function serveSignForm(deps: DepsFrom<typeof dependencies>, request: LinkRequest): Promise<Reply> {
  const { pageContext, method, form, token } = request;
  const { clock, hasher, registry } = deps;
  const resolved = await resolveSignLink(deps, token);
  if (resolved.outcome === "dead") {
    return deadLinkReply(pageContext, resolved.why);
  }
  const isPost = method === "POST";
  const isExternal = deps.mode === "external";
  const listedAwardees = resolved.decision.amends ? [] : resolved.decision.awardees;
  const correctedNames = listedAwardees.flatMap(({ respelled }) => respelled?.line.name ?? []);
  const definition = signForm(pageContext.language, isExternal, correctedNames);
  const parsed = definition.parse(form);
  const unticked = isPost && !form.has("action");
  const action = form.getAll("action").join();
  if (isPost && !unticked && action !== "sign" && action !== "return")
    throw new InvalidInput('Form field "action" must be "sign" or "return"');
  const signPath = routes.signLink(token);
  const { decision } = resolved;
  const [storedSeason, { certificateExpiresAt }] = await Promise.all([
    registry.findSeason(decision.seasonId),
    deps.operation.load(),
  ]);
  const season = storedSeason?.name ?? decision.seasonId;
  if (resolved.outcome === "signed") {
    if (isPost) await resumeDecisionWorkflow(deps, decision);
    if (isPost) return seeOther(signPath);
    const { approval } = decision;
    const signerPasskeys = approval ? await deps.passkeys.listByPerson(approval.personId) : [];
    return htmlReply(pageContext, DecisionSignedPage, {
      decision,
      season,
      certificateExpiresAt,
      passkeyCount: signerPasskeys.length,
      issued: await loadIssuedDecision(deps, decision, pageContext.mock),
      now: clock.now(),
    });
  }

  const { link, changes, conflicting } = resolved;
  const at = clock.now();
  const signer = await loadSignerForLink(registry, link, toLocalDate(at));
  const reason = parsed.values?.reason;
  if (isPost && reason !== undefined) {
    const sentBack = { decision, link, seasonName: season, signer: signer.name, reason };
    return (await sendDraftBack(deps, sentBack))
      ? htmlReply(pageContext, DraftSentBackPage, { season, reason })
      : seeOther(signPath);
  }
  const isIncomplete = unticked || action === "return";
  const session = decision.sessionId === undefined ? undefined : await deps.sessions.find(decision.sessionId);
  const awardeeIds = decision.awardees.map(({ nominationId }) => nominationId);
  const lateRequests = session && (await loadLateRequests(deps, session, awardeeIds));
  const options = { signer, day: toLocalDate(at), mode: "draft" } as const;
  const hasNoAwardees = decision.awardees.length === 0;
  const paper = hasNoAwardees ? undefined : await composeDecision(deps, decision, options);
  const draft = paper && fingerprintDraft(paper, hasher);
  const unprintable = findSigningObstacles(decision, paper);
  const listed = await loadAwardeeConcerns(deps, decision, { conflicting, isRefreshed: isPost && !isIncomplete });
  const concernsShown = hasher(serializeGraveConcerns(listed));
  const allow = (await deps.passkeys.listByPerson(link.personId)).map(({ id }) => id);
  const challengeParts = [decision.id, decision.version, draft?.digest ?? ""];
  const proof = { challenge: derivePasskeyChallenge(hasher, token, challengeParts), allow };
  const showForm = async (changed?: readonly (DraftPart | "concerns")[], unproven = false) => {
    const shown = draft ? serializeDraftFingerprint(draft) : "";
    const facts = {
      decision,
      season,
      paper,
      session,
      lateRequests,
      shown,
      changes,
      listed,
      concernsShown,
      isExternal,
      certificateExpiresAt,
      unprintable,
      ...(await loadUnconfirmedLaw(deps, decision)),
      absent: await loadAbsentNominees(deps, decision, session),
      changed,
    };
    const passkeyProps = allow.length > 0 ? { proof, unproven } : {};
    const status = changed || unproven ? 409 : isIncomplete ? 422 : 200;
    // After any other refusal nothing is selected, so that the signer chooses again.
    const state = isIncomplete ? parsed : definition.blank();
    return htmlReply(pageContext, SignDecisionPage, { ...facts, ...passkeyProps, form: state }, status);
  };
  if (!isPost || action === "return") return showForm();

  const submitted = parseDraftFingerprint(form.getAll("shown").join());
  if (!submitted) throw new InvalidInput('Form field "shown" is not a valid draft fingerprint');
  if (!draft || selectBlocked(listed).length + unprintable.length > 0) return showForm(["list"]);
  if (draft.digest !== submitted.digest) return showForm(changedDraftParts(submitted, draft));
  // The forms of earlier releases lack this field.
  if ((form.get("concerns") ?? concernsShown) !== concernsShown) return showForm(["concerns"]);
  if (!parsed.values) return showForm();
  const assertion = form.getAll("proof").join();
  const proven = allow.length > 0 && (await deps.passkeys.verify(link.personId, assertion, proof.challenge));
  if (allow.length > 0 && !proven) return showForm(undefined, true);
  const by = proven ? "passkey" : "mailed-link";
  const approval = buildApproval(signer, link, { at, draft: draft.digest, by });
  await approveDecision(deps, decision, approval);
  return seeOther(signPath);
}

/** Builds the document from the same data as its PDF; undefined until that PDF exists. */
async function loadIssuedDecision(deps: DepsFrom<typeof dependencies>, decision: Decision, isMock: boolean) {
  const { approval, date, file } = decision;
  if (!approval || date === undefined || !file) return undefined;
  const mode = decision.signedMode ?? (isMock ? "mock" : "configured");
  const options = { signer: approval, day: date, mode };
  const paper = await composeDecision(deps, decision, options);
  const { verifyUrl: url = deps.publicUrl } = paper;
  return { paper, url, code: deps.drawCode(url) };
}

/** Builds the evidence of a signature: the person, the emailed link and the digest of the draft that was read. */
const buildApproval = (
  signer: Signer,
  { personId, role, organisationId, email, hash, issuedAt }: Link,
  evidence: Pick<DecisionApproval, "at" | "draft" | "by">,
): DecisionApproval => ({
  personId,
  ...signer,
  link: { role, organisationId, email, hash, mailedAt: issuedAt },
  ...evidence,
});

export const handler = page({
  name: "sign-decision",
  for: "link",
  run: inject(dependencies, signDecision),
});
