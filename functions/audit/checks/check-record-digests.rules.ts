import type { VerificationCheck } from "#schemas/audit/verification.ts";
import { isMissingFile } from "#schemas/files/placeholder.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import {
  amendmentHashKey,
  fileHashKey,
  hashNominationRecords,
  openNominationHashKey,
  removalHashKey,
} from "#schemas/rules/record-hashes.rules.ts";
import { withCount } from "#schemas/values/plural.ts";
import { sum } from "#schemas/values/sum.ts";
import type { NominationRecord } from "./check-nominations.rules.ts";
import {
  listArrangements,
  listFormsBeforeMergers,
  listFormsOfRefusal,
  listFormsWithObjection,
} from "./earlier-forms.rules.ts";

/**
 * Compares each stored record of a nomination with the digest in the audit event that wrote it (the event's `left`
 * field). Older records without such a digest are counted but cannot be verified.
 */
export function checkRecordDigests(
  records: readonly NominationRecord[],
  alliances: readonly Organisation[],
  sha256: (text: string) => string,
): VerificationCheck {
  const alliancesById = new Map(alliances.map((alliance) => [alliance.id, alliance]));
  const comparisons = records.map((record) => compareDigests(record, alliancesById, sha256));
  const [all, older] = [
    sum(comparisons.map((comparison) => comparison.all)),
    sum(comparisons.map((comparison) => comparison.older)),
  ];
  const caveat =
    older === 0
      ? ""
      : `; ${withCount(older, "older record has", "older records have")} no such digest, so the original content cannot be proved`;
  return {
    checked: `${withCount(all - older, "record")} of nominations, answers, files and dossiers: each compared with the digest in the event that wrote it${caveat}.`,
    differences: comparisons.flatMap(({ differences }) => differences),
  };
}

/** Returns the digests that the events hold for each record, oldest first. */
function listRecordedDigests({ nomination, events, files }: NominationRecord) {
  const recorded = new Map<string, readonly string[]>();
  for (const { left = {} } of events) {
    for (const [name, digest] of Object.entries(left)) {
      const keepsOnlyLatest = name === openNominationHashKey || name === amendmentHashKey;
      recorded.set(name, [...(keepsOnlyLatest ? [] : (recorded.get(name) ?? [])), digest]);
    }
  }
  // The digest of the open nomination no longer applies once it is closed.
  if (nomination.state === "closed") recorded.delete(openNominationHashKey);
  // A missing file has no digest, but a release before 0.21.0 records one if it removes the place after a rollback.
  for (const { id } of files.filter(isMissingFile)) {
    recorded.delete(fileHashKey(id));
    recorded.delete(removalHashKey(id));
  }
  return recorded;
}

/**
 * A record must match its latest digest. It must also match the earlier ones, apart from the fields that a user may
 * change: otherwise an appended event could replace what a checkpoint has locked.
 */
function compareDigests(
  record: NominationRecord,
  alliances: ReadonlyMap<string, Organisation>,
  sha256: (text: string) => string,
) {
  const { nomination, events, files } = record;
  const recorded = listRecordedDigests(record);
  const hash = (parts: Partial<NominationRecord>) =>
    hashNominationRecords({ nomination, stages: [], files: [], dossiers: [], ...parts }, sha256);
  const current = hash(record);
  const homes = listFormsBeforeMergers(nomination, alliances).flatMap(listFormsOfRefusal);
  const latestForms = [current, ...homes.map((form) => hash({ nomination: form }))];
  const earlierForms = [
    ...latestForms,
    ...homes.flatMap((form) => listFormsWithObjection(form, events)).map((form) => hash({ nomination: form })),
    ...files
      .filter(({ id }) => new Set(recorded.get(fileHashKey(id))).size > 1)
      .flatMap((file) => listArrangements(file, files))
      .map((form) => hash({ files: [form] })),
  ];
  const isIntact = (name: string) =>
    recorded
      .get(name)
      ?.every((digest, index, all) =>
        (index === all.length - 1 ? latestForms : earlierForms).some((form) => form[name] === digest),
      ) ?? false;

  const names = [...new Set([...Object.keys(current), ...recorded.keys()])];
  const hasDigestsFromStart = events[0]?.left !== undefined;
  const older = hasDigestsFromStart ? [] : names.filter((name) => !recorded.has(name));
  return {
    all: names.length,
    older: older.length,
    differences: names
      .filter((name) => !older.includes(name) && !isIntact(name))
      .map((name) => `${nomination.nominee.name} (${nomination.id}): ${name} was changed after it was recorded`),
  };
}
