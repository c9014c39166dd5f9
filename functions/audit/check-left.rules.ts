import type { Check } from "../../schemas/verification.ts";
import { amendment, leftBehind, openRecord } from "../../schemas/rules/left-behind.rules.ts";
import type { NominationRecord } from "./check-nominations.rules.ts";

/**
 * Holds every record of nominations against what their events say that they left behind. Those of
 * before events said so are told of, and prove nothing.
 */
export const checkLeft = (
  records: readonly NominationRecord[],
  sha256: (text: string) => string,
): Check => {
  const found = records.map((record) => comparedWith(record, sha256));
  const [all, older] = [sum(found.map((one) => one.all)), sum(found.map((one) => one.older))];
  const without =
    older === 0 ? "" : `; ${older} are older than that, and nothing proves what they said then`;
  return {
    checked: `${all - older} records of nominations, answers, files and dossiers: each says what the event that wrote it left behind${without}.`,
    differences: found.flatMap(({ differences }) => differences),
  };
};

const sum = (numbers: readonly number[]): number => numbers.reduce((one, two) => one + two, 0);

const comparedWith = (record: NominationRecord, sha256: (text: string) => string) => {
  const { nomination, events } = record;
  const now = leftBehind(record, sha256);
  const written = new Map<string, Set<string>>();
  for (const { left = {} } of events) {
    for (const [name, digest] of Object.entries(left)) {
      const isLastAlone = name === openRecord || name === amendment;
      const before = isLastAlone ? [] : (written.get(name) ?? []);
      written.set(name, new Set([...before, digest]));
    }
  }
  // Once it has ended, how it stood before does not matter any more.
  if (nomination.state === "closed") written.delete(openRecord);
  const names = [...new Set([...Object.keys(now), ...written.keys()])];
  const isWhole = events[0]?.left !== undefined;
  const older = isWhole ? [] : names.filter((name) => !written.has(name));
  return {
    all: names.length,
    older: older.length,
    differences: names
      .filter((name) => !older.includes(name))
      .filter((name) => [...(written.get(name) ?? [""])].some((digest) => digest !== now[name]))
      .map(
        (name) => `${nomination.nominee.name} (${nomination.id}): ${name} was written anew since`,
      ),
  };
};
