import type { Approval } from "../../../schemas/decision.ts";
import type { Link } from "../../../schemas/link.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { InvalidInput, StaleWrite } from "../../platform/pure/errors.ts";
import { challengeFor } from "../../platform/pure/challenge.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { LinkProblemPage } from "../../auth/link-problem.page.tsx";
import { composeDecision } from "../compose-decision.ts";
import { resumeDecision } from "../end-decision.ts";
import type { Signer } from "../signer.rules.ts";
import { approveDecision, followSignLink, signerBy } from "./approve-decision.ts";
import {
  changedParts,
  readShown,
  shownDraft,
  writeShown,
  type DraftPart,
} from "./shown-draft.rules.ts";
import { DecisionSignedPage, SignDecisionPage } from "./sign-decision.page.tsx";

type LinkVisit = Pick<Visit, "method" | "form" | "frame"> & { readonly token: string };

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.passkeys,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
];

/** The chairman's page: the decision as it will be on GET, the signature on POST. */
export const signDecision =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: LinkVisit): Promise<Reply> => {
    const { frame, method, form, token } = visit;
    const { clock, digester, registry } = world;
    const followed = await followSignLink(world)(token);
    if (followed.outcome === "dead") {
      return show(LinkProblemPage({ frame, why: followed.why, contact: undefined }), 410);
    }
    const posted = method === "POST";
    const unticked = posted && !form.has("action");
    if (posted && !unticked && form.getAll("action").join() !== "sign")
      throw new InvalidInput("action");
    const here = `/sign/${token}`;
    const { decision } = followed;
    const season = (await registry.season(decision.seasonId))?.name ?? decision.seasonId;
    if (followed.outcome === "signed") {
      if (posted) await resumeDecision(world)(decision);
      if (posted) return seeOther(here);
      const { approval } = decision;
      const own = approval ? await world.passkeys.of(approval.personId) : [];
      return show(DecisionSignedPage({ frame, decision, season, passkeys: own.length }));
    }

    const { link, gone, frozen, own } = followed;
    const at = clock.now();
    const signer = await signerBy(registry, link, dayOf(at));
    const composition = { signer, day: dayOf(at), mode: "draft" } as const;
    const nobody = decision.awardees.length === 0;
    const paper = nobody ? undefined : await composeDecision(world)(decision, composition);
    const draft = paper && shownDraft(paper, digester);
    const allow = (await world.passkeys.of(link.personId)).map(({ id }) => id);
    const about = [decision.id, decision.version, draft?.digest ?? ""];
    const proof = { challenge: challengeFor(digester, token, about), allow };
    const signable = (changed?: readonly DraftPart[], unproven = false) => {
      const shown = draft ? writeShown(draft) : "";
      const facts = { frame, decision, season, paper, shown, gone, frozen, own, changed };
      const asked = allow.length > 0 ? { proof, unproven } : {};
      const status = changed || unproven ? 409 : unticked ? 422 : 200;
      return show(SignDecisionPage({ ...facts, ...asked, unticked }), status);
    };
    if (!posted) return signable();

    const seen = readShown(form.getAll("shown").join());
    if (!seen) throw new InvalidInput("shown");
    if (!draft || frozen.length > 0 || own.length > 0) return signable(["list"]);
    if (draft.digest !== seen.digest) return signable(changedParts(seen, draft));
    if (unticked) return signable();
    const answer = form.getAll("proof").join();
    const proven =
      allow.length > 0 && (await world.passkeys.prove(link.personId, answer, proof.challenge));
    if (allow.length > 0 && !proven) return signable(undefined, true);
    const by = proven ? "passkey" : "mailed-link";
    const approval = approvalBy(signer, link, { at, draft: draft.digest, by });
    try {
      await approveDecision(world)(decision, approval);
      return seeOther(here);
    } catch (error) {
      // Something has changed since it was read: the page is asked again, and says what stands.
      if (!(error instanceof StaleWrite)) throw error;
      return signDecision(world)(visit);
    }
  };

/** Everything that says later who signed: the person, the link that was mailed, the draft that was read. */
const approvalBy = (
  signer: Signer,
  { personId, role, organisationId, email, hash, issuedAt }: Link,
  read: Pick<Approval, "at" | "draft" | "by">,
): Approval => ({
  personId,
  ...signer,
  link: { role, organisationId, email, hash, mailedAt: issuedAt },
  ...read,
});

export const handler = page({
  name: "sign-decision",
  for: "link",
  run: inject(dependencies, signDecision),
});
