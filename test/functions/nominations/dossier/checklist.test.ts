import { describe, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { buildChecklist, findDossierGaps } from "#functions/nominations/dossier/checklist.rules.ts";
import { buildDossierVersion } from "#functions/nominations/submit/dossier-version.rules.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isTextEdit } from "#schemas/rules/history-summary.rules.ts";
import { aDraft, anAcceptedFile, requiredFlagSlots } from "#test/support/a-nomination.ts";

const flagDraft = aDraft({ achievements: "Doanh thu tăng 20 %" });
const aRefusedFile = (slot: DossierFile["slot"]): DossierFile => ({
  id: "f-00000000000000zz",
  nominationId: flagDraft.id,
  slot,
  name: "a.doc",
  size: 1,
  receivedAt: "2022-10-03T03:00:00.000Z",
  removed: false,
  state: "refused",
  reason: "legacy-word",
  details: [],
});
const slotState = (nomination: Nomination, files: readonly DossierFile[], slot: string) =>
  buildChecklist({ nomination, files }).slots.find((entry) => entry.slot === slot)?.state;

describe("the checklist", () => {
  it("lists every gap of an empty draft in dossier order, text first", () => {
    const gaps = findDossierGaps(buildChecklist({ nomination: aDraft(), files: [] }));
    expect(gaps.map((gap) => (gap.kind === "text" ? gap.field : gap.slot))).toEqual([
      "achievements",
      ...requiredFlagSlots,
    ]);
  });

  it("requires a position for an individual, and only two documents for a medal", () => {
    const medal = aDraft({
      award: "MEDAL_COOP",
      nominee: { kind: "individual", name: "Hoa", organisationId: "htx-po-ko" },
    });
    const gaps = findDossierGaps(buildChecklist({ nomination: medal, files: [] }));
    expect(gaps.map((gap) => (gap.kind === "text" ? gap.field : gap.slot))).toEqual([
      "position",
      "achievements",
      "submission-letter",
      "achievement-report",
    ]);
  });

  it("has no gaps once all required documents are present, as evidence is optional", () => {
    const files = requiredFlagSlots.map((slot) => anAcceptedFile(flagDraft.id, slot));
    const list = buildChecklist({ nomination: flagDraft, files });
    expect(findDossierGaps(list)).toEqual([]);
    expect(list.slots.at(-1)).toMatchObject({ slot: "evidence", state: "optional", several: true });
  });

  it("counts neither a refused nor a removed file", () => {
    const removed = anAcceptedFile(flagDraft.id, "minutes", { removed: true });
    expect(slotState(flagDraft, [removed], "minutes")).toBe("missing");
    expect(slotState(flagDraft, [aRefusedFile("minutes")], "minutes")).toBe("refused");
    expect(
      findDossierGaps(buildChecklist({ nomination: flagDraft, files: [removed, aRefusedFile("minutes")] })),
    ).toContainEqual({ kind: "slot", slot: "minutes" });
  });

  it("keeps an accepted document when its replacement is refused", () => {
    const files = [...requiredFlagSlots.map((slot) => anAcceptedFile(flagDraft.id, slot)), aRefusedFile("minutes")];
    expect(slotState(flagDraft, files, "minutes")).toBe("refused");
    expect(findDossierGaps(buildChecklist({ nomination: flagDraft, files }))).toEqual([]);
  });

  it("asks for a part after a return until it differs from the submitted version", () => {
    const returned = aDraft({
      state: "returned",
      returnReasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }, { reason: "Ghi rõ số liệu" }],
    });
    const old = anAcceptedFile(flagDraft.id, "minutes");
    const submitted = buildDossierVersion({ nomination: returned, files: [old], at: returned.since }, sha256Hex);
    const listOpen = (nomination: Nomination, files: readonly DossierFile[]) => {
      const { slots, textReasons } = buildChecklist({ nomination, files, submitted });
      return [...slots.filter(({ state }) => state === "fix").flatMap(({ reasons }) => reasons), ...textReasons];
    };
    const newer = anAcceptedFile(flagDraft.id, "minutes", { sha256: "9".repeat(64) });
    expect(listOpen(returned, [old])).toEqual(["Thiếu chữ ký", "Ghi rõ số liệu"]);
    expect(listOpen(returned, [{ ...old, removed: true }, newer])).toEqual(["Ghi rõ số liệu"]);
    expect(listOpen({ ...returned, achievements: "Có 45 hộ" }, [old])).toEqual(["Thiếu chữ ký"]);
  });
});

it("the confirmation of a joining unit is not an edit of the text", () => {
  const officer = { kind: "person", personId: "lan", role: "officer", organisationId: "htx" };
  const events = [
    { kind: "described", actor: officer, facts: { fields: "achievements" } },
    { kind: "described", actor: { kind: "system" }, facts: { organisation: "htx" } },
  ];
  expect(events.map(isTextEdit)).toEqual([true, false]);
});
