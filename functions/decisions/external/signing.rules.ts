import { currentFiles } from "#functions/nominations/documents/file-order.rules.ts";
import type { DecisionApproval } from "#schemas/decision-approval.ts";
import type { Decision, IssuedDocument } from "#schemas/decision.ts";
import { signedCopySlots } from "#schemas/documents/copy-replacement.ts";
import type { ExternalSigning, Filing, RegisterEntry } from "#schemas/documents/external-signing.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import type { Instant, LocalDate } from "#schemas/primitives.ts";
import type { Account } from "#schemas/registry/registry.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import { areIndependent, areOnePerson } from "#schemas/rules/registry/independence.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";

export type ExternalDecision = Decision & { readonly approval: DecisionApproval; readonly external: ExternalSigning };

export type SigningDecision = ExternalDecision & { readonly state: "signing" };

export const isSigning = (decision: Decision): decision is SigningDecision =>
  decision.state === "signing" && decision.approval !== undefined && decision.external !== undefined;

/** Whether the workflow's first task still waits, and the desk can still cancel. */
export const isUnsigned = ({ state }: Pick<Decision, "state">): boolean => state === "waiting" || state === "signing";

export const findCurrentUpload = (holder: Pick<ExternalSigning, "files"> | undefined): AcceptedFile | undefined =>
  currentFiles(holder?.files ?? [])[0];

export const uploadOwnerId = ({ id }: Decision, copy: keyof typeof signedCopySlots): string =>
  [id, signedCopySlots[copy]].join("/");

export const earliestDate = ({ external, approval, openedAt }: Decision): LocalDate =>
  external?.notBefore ?? toLocalDate(approval?.at ?? openedAt);

const workingDays = { signing: 5, confirming: 3 };

export const signingStepDue = (since: Instant, step: keyof typeof workingDays): Instant =>
  dueAfterWorkingDays(since, workingDays[step]);

/** Hands the decision to the desk, or to the confirmer if it is filed, with a new deadline. */
export function startSigningStep(decision: Decision, external: ExternalSigning, at: Instant): Decision {
  const to = signingStepDue(at, external.filing ? "confirming" : "signing");
  const extension = { at, from: signatureDue(decision), to, reason: "external-signing" } as const;
  const extensions = [...(decision.extensions ?? []), extension];
  return { ...decision, state: "signing", resumed: false, external, due: to, extensions };
}

/**
 * On a new system the filer may have appointed everybody. The approver may confirm all the same, because the decision
 * already rests on that account.
 */
export const isSecondPerson = (
  { approval }: Decision,
  { by, at }: Pick<Filing, "at" | "by">,
  person: Account,
): boolean => (person.id === approval?.personId ? !areOnePerson(by, person) : areIndependent(by, person, at));

/** Says why a PDF that embeds this data is not the decision's. A scan embeds none. */
export function findEmbeddedMismatch(
  { id, approval }: ExternalDecision,
  entry: RegisterEntry,
  paper: IssuedDocument | undefined,
): "other-decision" | "other-number" | undefined {
  if (paper?.record?.decisionId !== id || paper.record.approval.draft !== approval.draft) return "other-decision";
  const isSameEntry = paper.number === entry.number && paper.date === entry.date;
  return paper.number === null || isSameEntry ? undefined : "other-number";
}
