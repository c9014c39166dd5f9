import type { Filing, RegisterEntry } from "../../../schemas/documents/external-signing.ts";
import type { AcceptedFile } from "../../../schemas/files/dossier.ts";
import { buildLegalRegister } from "../../../schemas/law/legal-register.rules.ts";
import type { Language, LocalDate } from "../../../schemas/primitives.ts";
import { yearOf } from "../../../schemas/rules/decisions/decision-number.rules.ts";
import { canonicalJson } from "../../../schemas/values/audit-chain.ts";
import { formatShortDate, toLocalDate } from "../../../schemas/values/dates.ts";
import { Altered } from "../../platform/pure/errors.ts";
import type { StoredFileRef } from "../../ports/decisions.ts";
import type { Deps } from "../../ports/deps.ts";
import { decisionArchiveFolder } from "../archive/signed-file.ts";
import { composeDecision } from "../document/compose-decision.ts";
import { legalTermsOn } from "../document/legal-terms.rules.ts";
import { type CopyRefusal, signingMessages } from "./signing.messages.ts";
import { type SigningDecision, earliestDate, findEmbeddedMismatch } from "./signing.rules.ts";

export type DrawDeps = Pick<Deps, "drawDecision" | "publicUrl" | "registry" | "sessions">;

export async function drawUnsealed(
  deps: DrawDeps,
  decision: SigningDecision,
  entry: RegisterEntry | undefined,
): Promise<Uint8Array> {
  const { approval } = decision;
  const options = { signer: approval, day: toLocalDate(approval.at), mode: "external" } as const;
  return deps.drawDecision(await composeDecision(deps, { ...decision, ...entry }, options));
}

/** Decisions of data formats 1 to 3 have no claim, and a restored table may lack any decision. */
export async function isNumberUsed(
  { archive, decisions, numbers }: Pick<Deps, "archive" | "decisions" | "numbers">,
  id: string,
  { number, date }: RegisterEntry,
): Promise<boolean> {
  const year = yearOf(date);
  const [holder = id, numbered, files] = await Promise.all([
    numbers.findHolder({ number, year }),
    decisions.findByNumber(number, year),
    archive.listByPrefix(decisionArchiveFolder(number, year)),
  ]);
  return holder !== id || numbered !== undefined || files.length > 0;
}

export async function findDateError(
  { clock, registry }: Pick<Deps, "clock" | "registry">,
  decision: SigningDecision,
  date: LocalDate,
  language: Language,
): Promise<string | undefined> {
  const { errors } = signingMessages[language];
  if (date < earliestDate(decision)) return errors.tooEarly(formatShortDate(earliestDate(decision)));
  if (date > toLocalDate(clock.now())) return errors.future;
  const terms = legalTermsOn(decision.award, date, buildLegalRegister(await registry.listLegalChanges()));
  // An amendment prints no prize.
  const printed = decision.amends ? { ...decision.legalTerms, bases: terms.bases } : terms;
  return canonicalJson(printed) === canonicalJson(decision.legalTerms) ? undefined : errors.otherTerms;
}

/** Refuses only what cannot be the signed decision. The confirmer judges every other outcome. */
export async function checkUpload(
  deps: DrawDeps &
    Pick<Deps, "checkSignedCopy" | "clock" | "extractDecisionData" | "files" | "readClaimedDocument" | "readSigners">,
  decision: SigningDecision,
  entry: RegisterEntry,
  upload: AcceptedFile,
): Promise<CopyRefusal | Pick<Filing, "outcome" | "signers">> {
  if (upload.type !== "pdf") return "not-pdf";
  const signed = await readStored(deps, upload);
  const isSystemFile = deps.readClaimedDocument(signed) !== undefined;
  const mismatch = isSystemFile && findEmbeddedMismatch(decision, entry, deps.extractDecisionData(signed));
  if (mismatch) return mismatch;
  const { drawn: stored } = decision.external;
  const drawn = await (stored ? readStored(deps, stored) : drawUnsealed(deps, decision, entry));
  const { outcome } = await deps.checkSignedCopy({ signed, drawn, at: deps.clock.now() });
  if (outcome === "broken" || outcome === "original") return outcome;
  // An earlier download, whose number was still blank.
  if (outcome === "unsigned" && isSystemFile) return "original";
  return { outcome, signers: await deps.readSigners(signed) };
}

async function readStored({ files }: Pick<Deps, "files">, { key, versionId }: StoredFileRef) {
  const file = await files.download(key, versionId);
  if (typeof file !== "object") throw new Altered(key);
  return file.bytes;
}
