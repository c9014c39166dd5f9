import type { Amended, Decision, IssuedPaper, SignedRecord } from "../../schemas/decision.ts";
import type { PaperAwardee } from "../../schemas/papers/paper.ts";
import { canonical } from "../../schemas/values/audit-chain.ts";
import { awardeeLines } from "./awardee-lines.rules.ts";

/** What is signed with a decision of its record, beside its printed lines; nothing before the approval. */
export const signedRecord = (
  decision: Decision,
  printed: readonly PaperAwardee[],
): SignedRecord | undefined => {
  const { id, award, year, sessionId, approval, awardees, amends } = decision;
  if (!approval) return undefined;
  const { name, signsAs, at, by, draft } = approval;
  return {
    decisionId: id,
    award,
    year,
    ...(sessionId !== undefined && { sessionId }),
    approval: {
      name,
      at,
      by,
      draft,
      ...(signsAs !== undefined && { signsAs }),
    },
    awardees: awardees.map(({ nominationId, nominee }, at) => ({
      ...(printed[at] ?? { name: nominee.name }),
      nominationId,
      nominee: nominee.kind,
    })),
    ...(amends && {
      amends: {
        act: amends.act,
        decisionId: amends.decisionId,
        number: amends.number,
        date: amends.date,
        changes: amends.changes,
      },
    }),
  };
};

/** A decision's file whose signature holds: what is printed, and the record behind it. */
export type SignedPaper = IssuedPaper & {
  readonly number: number;
  readonly date: string;
  readonly record: SignedRecord;
};

/** A fact of the record beside the same fact of the signed file. */
type Pair = { readonly what: string; readonly recorded: unknown; readonly found: unknown };

/** The record of a decision beside what its signed file says; whoever changed the one cannot change the other. */
export const besideSigned = (
  decision: Decision,
  { number, date, signature, audit, record }: SignedPaper,
): Pair[] => {
  const { amends, awardees } = decision;
  const own = signedRecord(decision, amends?.lines ?? awardeeLines(awardees, []));
  // Places are left out: the registry tells them, and may tell them anew.
  const people = (all: SignedRecord["awardees"] = []) =>
    all.map(({ place: _place, ...one }) => one);
  return [
    { what: "number", recorded: decision.number, found: number },
    { what: "date", recorded: decision.date, found: date },
    { what: "awardees", recorded: people(own?.awardees), found: people(record.awardees) },
    { what: "signer", recorded: decision.approval?.name, found: signature.name },
    { what: "tally digest", recorded: decision.tallyDigest, found: audit?.tally },
    { what: "audit digest", recorded: decision.chainHead, found: audit?.chain },
    ...(
      [
        "decisionId",
        "award",
        "year",
        "sessionId",
        "approval",
        "amends",
      ] as const satisfies (keyof SignedRecord)[]
    ).map((what) => ({ what, recorded: own?.[what], found: record[what] })),
  ].filter(({ recorded, found }) => canonical(recorded) !== canonical(found));
};

/** What an amending decision's signed file does to the one that it amends. */
export const signedMark = ({ number, date, record }: SignedPaper): Amended | undefined =>
  record.amends && {
    by: record.decisionId,
    act: record.amends.act,
    number,
    date,
    nominationIds: record.awardees.map(({ nominationId }) => nominationId),
    changes: record.amends.changes,
  };
