import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import {
  signingBodies,
  type SigningCapacity,
  signingCapacities,
} from "#schemas/catalogue/documents/signing-capacities.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Decision } from "#schemas/decision.ts";
import type { SignatureBlock } from "#schemas/documents/document.ts";
import type { Actor } from "#schemas/nominations/event.ts";

/** A signer's name and signing capacity. Without `signsAs`, the person signs in their own name. */
export type Signer = { readonly name: string; readonly signsAs?: SigningCapacity | undefined };

/** Builds the signature block of a decision, such as `TM. BAN CHẤP HÀNH / KT. CHỦ TỊCH / PHÓ CHỦ TỊCH / Trần Thị B`. */
export function signatureBlock(award: AwardCode, { name, signsAs = "own" }: Signer): SignatureBlock {
  const { above } = signingBodies[getAward(award).signedFor];
  const { line, title } = signingCapacities[signsAs];
  return {
    ...(above !== undefined && { above }),
    ...(line !== undefined && { instead: line }),
    title,
    name,
  };
}

/** Formats a signer as `Trần Thị B (Phó Chủ tịch, ký thay Chủ tịch)`, or as the name alone for the chairman. */
export function formatSigner({ name, signsAs = "own" }: Signer): string {
  const { said } = signingCapacities[signsAs];
  return said === undefined ? name : `${name} (${said})`;
}

/** Returns a decision's signer as an event actor, or the system actor if it is unsigned. */
export const signerActor = ({ approval }: Pick<Decision, "approval">): Actor =>
  approval
    ? {
        kind: "person",
        personId: approval.personId,
        role: "chairman",
        organisationId: nationalAllianceId,
      }
    : { kind: "system" };
