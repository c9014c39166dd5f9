import type { VerificationCheck } from "../../../schemas/audit/verification.ts";
import {
  amendmentHashKey,
  hashNominationRecords,
  openNominationHashKey,
} from "../../../schemas/rules/record-hashes.rules.ts";
import type { NominationRecord } from "./check-nominations.rules.ts";

/**
 * Compares each stored record of a nomination with the digest in the audit event that wrote it (the
 * event's `left` field). Older records without such a digest are counted but cannot be verified.
 */
export const checkRecordDigests = (
  records: readonly NominationRecord[],
  sha256: (text: string) => string,
): VerificationCheck => {
  const comparisons = records.map((record) => compareDigests(record, sha256));
  const [all, older] = [
    sum(comparisons.map((comparison) => comparison.all)),
    sum(comparisons.map((comparison) => comparison.older)),
  ];
  const caveat =
    older === 0
      ? ""
      : `; ${older} older records have no such digest, so their original content cannot be proved`;
  return {
    checked: `${all - older} records of nominations, answers, files and dossiers: each compared with the digest in the event that wrote it${caveat}.`,
    differences: comparisons.flatMap(({ differences }) => differences),
  };
};

const sum = (numbers: readonly number[]): number =>
  numbers.reduce((total, value) => total + value, 0);

const compareDigests = (record: NominationRecord, sha256: (text: string) => string) => {
  const { nomination, events } = record;
  const currentDigests = hashNominationRecords(record, sha256);
  const recordedDigests = new Map<string, Set<string>>();
  for (const { left = {} } of events) {
    for (const [name, digest] of Object.entries(left)) {
      const keepsOnlyLatest = name === openNominationHashKey || name === amendmentHashKey;
      const before = keepsOnlyLatest ? [] : (recordedDigests.get(name) ?? []);
      recordedDigests.set(name, new Set([...before, digest]));
    }
  }
  // The digest of the open nomination no longer applies once it is closed.
  if (nomination.state === "closed") recordedDigests.delete(openNominationHashKey);
  const names = [...new Set([...Object.keys(currentDigests), ...recordedDigests.keys()])];
  const hasDigestsFromStart = events[0]?.left !== undefined;
  const older = hasDigestsFromStart ? [] : names.filter((name) => !recordedDigests.has(name));
  return {
    all: names.length,
    older: older.length,
    differences: names
      .filter((name) => !older.includes(name))
      .filter((name) =>
        [...(recordedDigests.get(name) ?? [""])].some((digest) => digest !== currentDigests[name]),
      )
      .map(
        (name) =>
          `${nomination.nominee.name} (${nomination.id}): ${name} was changed after it was recorded`,
      ),
  };
};
