import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { applyMove } from "#functions/nominations/lifecycle/apply-move.rules.ts";
import { findPhase, moves } from "#functions/nominations/lifecycle/moves.rules.ts";
import { Forbidden, IllegalMove, StaleWrite } from "#functions/platform/pure/errors.ts";
import { Nomination, NominationEnding } from "#schemas/nominations/nomination.ts";
import { aDraft, aNominationInStage, stageRecordFor } from "#test/support/a-nomination.ts";

const at = "2022-11-10T03:00:00.000Z";
const due = "2022-11-17T16:59:59.999Z";
const reason = "Không đúng đối tượng";
const holder = { role: "desk", organisationId: "vca" } as const;
const system = { kind: "system" } as const;
const clerk = { kind: "person", personId: "minh", ...holder } as const;
const wait = { remindedAt: [at] };
const waiting = aNominationInStage("2022-10-03T02:00:00.000Z", ["appraisal", "council-vote"], { holder, due, wait });
const stage = stageRecordFor(waiting, "review");

const situations: Record<string, { before: object; stage?: object }> = {
  draft: { before: aDraft() },
  moving: { before: waiting },
  "in-stage": { before: waiting, stage },
  returned: { before: { ...waiting, state: "returned" }, stage: { ...stage, kind: "revision" } },
  closed: { before: { ...waiting, state: "closed", ending: "lapsed" } },
};
const submission = { dossier: { number: 2, hash: "f".repeat(64) }, route: waiting.route };
const opening = { current: 1, stage: { visit: 2, stage: "council-vote", kind: "vote", holder, due } };
const details = {
  submit: submission,
  resubmit: submission,
  advance: { event: { kind: "stage-approved", facts: {} } },
  return: { event: { kind: "returned", facts: {} }, reasons: [{ reason }] },
  reject: { event: { kind: "rejected", facts: {} }, reason },
  "pass-over": { event: { kind: "not-chosen", facts: {} }, reason },
  lapse: {},
  withdraw: { reason },
  refuse: { reason },
  "open-stage": opening,
  "open-revision": opening,
  close: { ending: "not-chosen", reason },
};
const apply = (name: string, input: object, extra = {}) =>
  applyMove({ move: { name, ...details[name], ...extra }, actor: system, at, ...input });

const pairs = Object.entries(moves).flatMap(([name, rule]) =>
  Object.keys(situations).map((phase) => ({ name, phase, ...rule })),
);

describe("the table of moves", () => {
  it.each(pairs.filter(({ from, phase }) => from.includes(phase)))(
    "$name leads from $phase to $to",
    ({ name, phase, to, answer }) => {
      const result = apply(name, situations[phase]);
      expect(findPhase(result.after, result.stage)).toBe(to);
      expect(result.stage?.answer?.outcome).toBe(situations[phase].stage && answer);
      expect(Nomination.parse(result.after).ending !== undefined).toBe(to === "closed");
    },
  );

  it.each(pairs.filter(({ from, phase }) => !from.includes(phase)))(
    "$name is illegal from $phase",
    ({ name, phase }) => {
      expect(() => apply(name, situations[phase])).toThrow(IllegalMove);
    },
  );

  it("lets no stage be answered twice", () => {
    const { after: before, stage: answered } = apply("advance", situations["in-stage"]);
    expect(() => apply("withdraw", { before, stage: answered })).toThrow(IllegalMove);
  });

  it.each([{ visit: 2 }, { state: "closed" }])("asks for a new read if the stage is older than %o", (newer) => {
    expect(() => apply("advance", { before: { ...waiting, ...newer }, stage })).toThrow(StaleWrite);
  });

  it("refuses a lifecycle field among a move's edits", () => {
    const edited = { ...waiting, current: 1 };
    expect(() => apply("advance", { ...situations["in-stage"], edited })).toThrow("Only a move may change current");
  });
});

describe("a dossier that has reached the council", () => {
  const atCouncil = { before: { ...waiting, current: 1 }, stage, actor: clerk };

  it.each(["reject", "refuse", "withdraw"])("is not ended by one person's %s, unlike one at its appraisal", (name) => {
    expect(() => apply(name, atCouncil)).toThrow(Forbidden);
    expect(apply(name, { ...atCouncil, before: waiting }).stage?.answeredBy).toEqual(clerk);
  });

  it("is refused with a second person", () => {
    expect(apply("refuse", atCouncil, { authority: "second-person" }).after.ending).toBe("rejected");
  });
});

describe("the hashed records of an ending", () => {
  it.each([
    [
      "withdraw",
      "in-stage",
      wait,
      [
        ["withdrawn", { stage: "appraisal", reason }],
        ["closed", { ending: "withdrawn", reason: "" }],
      ],
    ],
    [
      "refuse",
      "in-stage",
      undefined,
      [
        ["rejected", { stage: "appraisal", reason }],
        ["closed", { ending: "rejected", reason }],
      ],
    ],
    ["close", "moving", undefined, [["closed", { ending: "not-chosen", reason }]]],
  ])("stay as released for %s", (name, phase, keptWait, expected) => {
    const { after, events } = apply(name, situations[phase]);
    expect(events.map(({ kind, facts }) => [kind, facts])).toEqual(expected);
    expect([after.holder, after.due, after.wait]).toEqual([undefined, undefined, keptWait]);
    expect(after).toMatchObject({ endingReason: reason, since: at, updatedAt: at });
  });
});

describe("the README", () => {
  const path = join(import.meta.dirname, "../../../../functions/nominations/lifecycle/README.md");
  const readme = readFileSync(path, "utf8");

  it("has the table's diagram; run this file with -u to redraw it", async () => {
    const edges = Map.groupBy(
      pairs.filter(({ from, phase }) => from.includes(phase)),
      ({ phase, to }) => `${phase} ${to}`,
    );
    const lines = [...edges.values()].map((group) => {
      const label = group.map(({ name, isGuarded }) => (isGuarded ? `${name} (guarded)` : name)).join(", ");
      return `  ${group[0]!.phase} -->|"${label}"| ${group[0]!.to}\n`;
    });
    const heading = "  %% Generated from moves.rules.ts\n";
    expect(readme).toContain(heading);
    const drawn = readme.replace(new RegExp(`${heading}[^\`]*`, "u"), () => heading + lines.join(""));
    await expect(drawn).toMatchFileSnapshot(path);
  });

  it("names every ending, and every move that leads to one", () => {
    const [table = ""] = /^\| Ending[^]*?\n\n/mu.exec(readme) ?? [];
    const endingMoves = Object.entries(moves)
      .filter(([, { to, answer = "advanced" }]) => to === "closed" || !["advanced", "returned"].includes(answer))
      .map(([name]) => name);
    expect([...NominationEnding.options, ...endingMoves].filter((word) => !table.includes(`\`${word}\``))).toEqual([]);
  });
});
