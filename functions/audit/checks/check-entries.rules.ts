import type { VerificationCheck } from "#schemas/audit/verification.ts";
import { earlierAwardDigest } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { DeadlineRow } from "#schemas/law/deadline-row.ts";
import { deadlineRowKey } from "#schemas/law/deadline-rows.rules.ts";
import type { LegalChange } from "#schemas/law/legal-register.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";
import { holdsLoggedAnswer } from "#schemas/rules/former-names.rules.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";

/** Checks that the earlier awards that count are exactly those that the seat log shows as confirmed. */
export function checkEarlierAwards(
  confirmed: readonly EarlierAward[],
  events: readonly SeatEvent[],
  sha256: (text: string) => string,
): VerificationCheck[] {
  const logged = new Map<string, string>();
  for (const { kind, facts } of events) {
    const { entry = "", digest = "", replaces = "" } = facts;
    logged.delete(replaces);
    if (kind === "award-confirmed") logged.set(entry, digest);
    if (kind === "award-withdrawn") logged.delete(entry);
  }
  const stored = new Map(confirmed.map((entry) => [entry.id, earlierAwardDigest(entry, sha256)]));
  return [...compareWithLog("Confirmed earlier awards", stored, logged), ...checkNameAnswers(confirmed, events)];
}

/** Checks each answer on a former name, which no hash covers, against its entry's last event, if it has one. */
function checkNameAnswers(confirmed: readonly EarlierAward[], events: readonly SeatEvent[]): VerificationCheck[] {
  const answers = events.filter(({ kind }) => kind === "name-answered").map(({ facts }) => facts);
  const last = new Map(answers.map((facts) => [`${facts.entry} ${facts.formerName}`, facts]));
  if (last.size === 0) return [];

  const entries = new Map(confirmed.map((entry) => [entry.id, entry]));
  const differences = [...last.values()].flatMap((facts) => {
    const entry = entries.get(facts.entry ?? "");
    const isAltered = entry && !holdsLoggedAnswer(entry.formerNames, facts);
    return isAltered ? `${entry.id}: an answer on a former name differs from the log` : [];
  });
  return [{ checked: "Answers on former names of lines without a dossier, compared with the log.", differences }];
}

/** Checks that the stored edits of the legal register are exactly those in the seat log. */
export const checkLegalChanges = (changes: readonly LegalChange[], events: readonly SeatEvent[]): VerificationCheck[] =>
  compareWithLog(
    "Edits of the legal register",
    new Map(changes.map((change) => [`Edit ${change.number}`, canonicalJson(change)])),
    new Map(
      events
        .filter(({ kind }) => kind === "law-changed")
        .map(({ facts }, index) => [`Edit ${index + 1}`, facts.change ?? ""]),
    ),
  );

/** Checks that the stored deadlines are exactly those that the seat log shows as entered and not removed. */
export function checkDeadlines(rows: readonly DeadlineRow[], events: readonly SeatEvent[]): VerificationCheck[] {
  const logged = new Map<string, string>();
  for (const { kind, facts } of events) {
    const { deadline = "", row = "" } = facts;
    if (kind === "deadline-entered") logged.set(deadline, row);
    if (kind === "deadline-removed") logged.delete(deadline);
  }
  const stored = new Map(rows.map((row) => [deadlineRowKey(row), canonicalJson(row)]));
  return compareWithLog("Entered deadlines", stored, logged);
}

/** Returns no check if there is nothing on either side. */
function compareWithLog(
  subject: string,
  stored: ReadonlyMap<string, string>,
  logged: ReadonlyMap<string, string>,
): VerificationCheck[] {
  const ids = [...new Set([...stored.keys(), ...logged.keys()])];
  const differences = ids
    .filter((id) => stored.get(id) !== logged.get(id))
    .map((id) => `${id}: the stored record differs from the log`);
  return ids.length === 0 ? [] : [{ checked: `${subject}: ${stored.size}, each compared with the log.`, differences }];
}
