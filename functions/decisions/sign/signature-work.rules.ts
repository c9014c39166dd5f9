import { currentStageName } from "#functions/nominations/dossier/dossier-work.rules.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { maxReminders } from "#schemas/catalogue/reminder-policy.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { blocksDecision, findBlock } from "#schemas/rules/blocks.rules.ts";
import { countDueReminders, listManualReminders, signatureDeadline } from "#schemas/rules/deadline.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import {
  administratorSeat,
  type Obligation,
  type ReminderRefusal,
  standInPath,
  deskSeat,
} from "#schemas/work/obligation.ts";
import type { DossierRecord, WorkRecords } from "#schemas/work/work-records.ts";
import { findDrafter } from "../draft/drafting-work.rules.ts";
import { signingWork, toSubject, withPassingOn } from "../external/signing-work.rules.ts";

/** The seat that signs every decision of the Alliance. */
export const signingSeat: Seat = { role: "chairman", organisationId: nationalAllianceId };

type SignatureWork = Obligation<"confirmCopy" | "fileCopy" | "sign" | "standIn">;

/** Nobody can sign in the chairman's place, so the administrators are asked to name a stand-in. */
export function signatureWork({ decision, isBlocked }: WorkRecords["decision"], now: Instant): SignatureWork[] {
  const { state, amends, openedAt } = decision;
  if (state === "cancelled" || state === "published") return [];
  if (state === "signing") return [signingWork({ decision, isBlocked: isBlocked === true }, now)];

  return [
    {
      kind: "sign",
      subject: toSubject(decision),
      responsible: [signingSeat],
      takesOver: [{ seat: administratorSeat, kind: "standIn", href: standInPath(signingSeat) }],
      since: openedAt,
      deadline: withPassingOn(signatureDeadline(decision, now), now),
      blockedBy: findSignatureBlocker(decision, isBlocked === true),
      href: routes.toSign(),
      digest: "never",
      isStage: !amends,
    },
  ];
}

/** Once the chairman has signed, the decision waits for the system to issue it. */
function findSignatureBlocker({ state }: Decision, isBlocked: boolean): "hold" | "system" | undefined {
  if (isBlocked) return "hold";
  return state === "waiting" ? undefined : "system";
}

/** The signature as one of its nominations waits for it, with the decision's dates. */
export function awaitedSignatureWork(dossier: DossierRecord, now: Instant): SignatureWork[] {
  const { nomination, decision } = dossier;
  if (currentStageName(dossier) !== "decision" || !decision) return [];
  if (findDrafter(nomination, decision, now) !== "drafted") return [];

  const isBlocked = dossier.isDecisionBlocked === true || blocksDecision(decision, findBlock(nomination));
  return signatureWork({ decision, isBlocked }, now).map((signature) => ({
    ...signature,
    nomination,
  }));
}

/** Nobody can sign until the desk ends the block, or drafts again without the name. */
export const blockedDecisionWork = (decision: Decision): Obligation<"blockedDecision"> => ({
  kind: "blockedDecision",
  // No name is shown, because a reader would take the first awardee for the blocked one.
  subject: { id: decision.id, name: "", award: decision.award },
  responsible: [deskSeat],
  since: decision.openedAt,
  href: routes.decision(decision.id),
  listHref: routes.decisions(),
  digest: "never",
  isUrgent: true,
});

export type SignerReminderRefusal = ReminderRefusal | "onHold";

/**
 * Says why the desk cannot remind the signer now. The pages that offer the button and its handler all ask here. After a
 * bounce a second reminder may go the same day, since the address may be corrected.
 */
export function findSignerReminderRefusal(
  decision: Decision,
  { hasSigner, hasBounced, isBlocked }: Readonly<Record<"hasBounced" | "hasSigner" | "isBlocked", boolean>>,
  now: Instant,
): SignerReminderRefusal | undefined {
  if (decision.state !== "waiting") return "changed";
  if (isBlocked) return "onHold";
  if (!hasSigner) return "unheld";

  const byHand = listManualReminders(decision);
  if (byHand.some((at) => toLocalDate(at) === toLocalDate(now))) return hasBounced ? undefined : "before";

  const automatic = countDueReminders(signatureDeadline(decision, now), now);
  return automatic + byHand.length >= maxReminders && !hasBounced ? "enough" : undefined;
}
