import { expect, it } from "vitest";
import { frozenOwnerMail, unfrozenHolderMail } from "#functions/desk/actions/freeze/freeze.mails.ts";
import { unfrozenOwnerMail } from "#functions/nominations/eligibility/unfrozen.mails.ts";
import { pauseMessages } from "#functions/nominations/turn/pause.messages.ts";
import { findPause } from "#schemas/rules/pauses.rules.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aPerson } from "#test/support/a-person.ts";

const stage = { stage: "cluster-vote", kind: "vote" } as const;
const due = "2022-10-20T16:59:59.000Z";
const endedUnit = { state: "returned", wait: { hasUnitEnded: true } };

const factsOf = (fields: object) => ({
  nomination: aDraft({ due, ...fields }),
  season: { name: "Đợt xét năm 2022" },
  to: aPerson("hoa"),
  publicUrl: "https://suyton.example",
});

it.each([
  ["unit-ended", endedUnit],
  ["score", { state: "in-stage", wait: { isPausedForScore: true } }],
  ["duplicate", { state: "in-stage", noted: [{ kind: "duplicate" }] }],
] as const)("names the pause %s that a lifted hold uncovers, and no deadline", (pause, fields) => {
  const facts = factsOf(fields);
  expect(findPause(facts.nomination)).toBe(pause);

  const mails = [unfrozenOwnerMail(facts, stage, "1"), unfrozenHolderMail(facts, { ...stage, turn: undefined }, "1")];
  for (const { subject, text } of mails) {
    expect(subject).toContain("chưa được xét tiếp");
    expect(text.replaceAll(/\s+/gu, " ")).toContain(pauseMessages.vi[pause]);
    expect(text).not.toMatch(/hạn|20\/10/iu);
  }
});

it("does not tell an ended unit that it can resubmit during a hold", () => {
  expect(frozenOwnerMail(factsOf({ state: "returned" }), stage, "1").text).toContain("nộp lại được");
  expect(frozenOwnerMail(factsOf(endedUnit), stage, "1").text).not.toContain("nộp lại được");
});
