import { expect, it } from "vitest";
import { formatCurrentEnding } from "#functions/nominations/dossier/nomination.messages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { holdsAward } from "#schemas/rules/award-claims.rules.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";

const refusal = { number: "614/QĐ-UBND", date: "2022-10-03", issuer: "UBND tỉnh" };
const grant = { ...refusal, award: "COMMENDATION" } as const;
const proposed = { award: "COMMENDATION", state: "closed", ending: "proposed" } as const;
const revocation = { act: "revoke", number: "03/QĐ-LMHTXVN", date: "2023-01-05" } as const;
const correction = { name: "Lê Thị Đúng", award: "COMMENDATION" } as const;

it.each<[string, Partial<Nomination>, string, boolean]>([
  ["an open dossier", { state: "in-stage" }, "awaited", true],
  ["an unanswered proposal", proposed, "awaited", true],
  ["a decided award", { state: "closed", ending: "decided" }, "held", true],
  ["a revoked award", { state: "closed", ending: "decided", amended: revocation }, "revoked", false],
  ["a nominee who was not chosen", { state: "closed", ending: "not-chosen" }, "refused", false],
  ["a grant", { ...proposed, grantorAnswer: grant }, "held", true],
  ["a grant whose dossier is still closing", { state: "in-stage", grantorAnswer: grant }, "held", true],
  ["a grantor's refusal", { ...proposed, grantorAnswer: refusal }, "refused", false],
  ["a corrected refusal", { ...proposed, grantorAnswer: refusal, correction }, "held", true],
  ["a voided grant", { ...proposed, grantorAnswer: grant, voidedGrantId: anId("e", 1) }, "voided", false],
])("gives %s its standing, which its claim follows", (_, fields, state, isClaimed) => {
  const dossier = aDraft(fields);
  expect([awardStanding(dossier).state, holdsAward(dossier)]).toEqual([state, isClaimed]);
});

it("names a corrected refusal by its new name, award and paper", () => {
  const dossier = aDraft({ ...proposed, grantorAnswer: refusal, correction });
  expect(awardStanding(dossier)).toEqual({ state: "held", ...correction, paper: refusal });
  expect(formatCurrentEnding(dossier, "vi")).toMatch(/^Được tặng Giấy khen/u);
});
