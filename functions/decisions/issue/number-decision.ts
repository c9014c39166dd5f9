import { IllegalMove } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Decision, IssuedDocument } from "#schemas/decision.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import type { NumberedDecision } from "#schemas/rules/decisions/issued-award.rules.ts";
import { withSignedNames } from "#schemas/rules/decisions/unit-names.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { type ArchiveDeps, listArchivedNumbers, readSignedFile } from "../archive/archived-decisions.ts";
import { findSignedMismatches } from "../archive/signed-record.rules.ts";
import { startSigningStep } from "../external/signing.rules.ts";
import { listRepeatedDecisions } from "../restored/lost-decisions.ts";

export type NumberingDeps = ArchiveDeps & Pick<Deps, "clock" | "decisions" | "mode" | "numbers" | "sealCheck">;

/**
 * Numbers a decision above every number in the locked bucket, which a restore of the tables does not roll back. A
 * decision that was issued before such a restore gets its own number back, and one that was signed elsewhere gets the
 * number on its paper.
 */
export async function numberDecision(deps: NumberingDeps, decision: Decision, date: LocalDate): Promise<Decision> {
  if (decision.number !== undefined) return decision;
  const year = yearOf(date);
  const issued = await findEarlierIssue(deps, decision);
  if (issued) return deps.decisions.assignNumber(issued, issued.date, { exactly: issued.number });
  await assertNotRepeated(deps, decision);

  const entry = decision.signedCopy && decision.external?.entry;
  if (entry) return deps.decisions.assignNumber(decision, entry.date, { exactly: entry.number });
  await assertSystemCanSign(deps, decision);
  const [claimed, archived] = await Promise.all([
    deps.numbers.list(year),
    // Decisions of data formats 1 to 3 have a file but no claim.
    listArchivedNumbers(deps, year),
  ]);
  const used = [...claimed, ...archived.map(({ number }) => number)];
  const above = Math.max(0, ...used.filter((number) => typeof number === "number"));
  return deps.decisions.assignNumber(decision, date, { above });
}

/** The pages refuse such a draft. This stops one that was already approved in the backup. */
async function assertNotRepeated(deps: NumberingDeps, decision: Decision): Promise<void> {
  const [repeated] = await listRepeatedDecisions(deps, decision);
  if (repeated)
    throw new IllegalMove(`Decision ${decision.id} repeats decision ${repeated.number} of ${repeated.date}`);
}

/** Throws before a number is taken. The hourly sweep starts the failed workflow again. */
async function assertSystemCanSign({ clock, decisions, mode, sealCheck }: NumberingDeps, decision: Decision) {
  if (mode === "external") {
    // It was approved under another mode, and waited, as it does for an expired certificate.
    await decisions.save(startSigningStep(decision, { files: [] }, clock.now()));
    throw new IllegalMove(`Decision ${decision.id} now waits for the office to sign it`);
  }
  const problems = (await sealCheck?.(clock.now())) ?? [];
  if (problems.length > 0)
    throw new IllegalMove(`Decision ${decision.id} waits for a usable seal: ${problems.join("; ")}`);
}

/** Returns the decision as it was signed, if the archive has its file with the same content. */
export async function findEarlierIssue(
  deps: ArchiveDeps & Pick<Deps, "clock">,
  decision: Decision,
): Promise<NumberedDecision | undefined> {
  const { id, approval, openedAt } = decision;
  const years = new Set([openedAt, deps.clock.now()].map((at) => yearOf(toLocalDate(at))));
  const listed = await mapInBatches([...years], (year) => deps.archive.listByPrefix(String(year)));
  const own = listed.flat().filter(({ key }) => key.endsWith(`/${id}.pdf`));
  for (const file of await mapInBatches(own, (each) => readSignedFile(deps, each))) {
    if (!file?.paper.record || !approval) continue;
    const { number, date, audit, record } = file.paper;
    const { signsAs: _signsAs, ...signer } = approval;
    const issued = {
      ...decision,
      number,
      date,
      approval: { ...signer, ...record.approval },
      signedCopy: record.signedCopy,
      // An earlier release, or an address that the restore lost, may have given other lines.
      ...(!decision.amends && {
        signedPlaces: record.awardees.map(({ place = "" }) => place),
        awardees: withSignedNames(decision.awardees, record.awardees),
      }),
      ...(promisedUnlistedPrize(decision, file.paper) && {
        legalTerms: decision.legalTerms && { ...decision.legalTerms, unpaidKinds: undefined },
      }),
      ...(audit?.chain !== undefined && { chainHead: audit.chain }),
    };
    if (findSignedMismatches(issued, { ...file.paper, record }).length === 0) return issued;
  }
  return undefined;
}

/** An earlier release printed the article on prize money even if the register gave no awardee any. */
const promisedUnlistedPrize = ({ awardees, legalTerms }: Decision, { articles }: IssuedDocument): boolean =>
  articles.length > 2 && awardees.every(({ nominee }) => legalTerms?.unpaidKinds?.includes(nominee.kind));
