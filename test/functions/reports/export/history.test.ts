import { expect, it } from "vitest";
import { buildExportedHistory } from "#functions/reports/export/history.rules.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import { anId } from "#test/support/a-session.ts";

type Step = readonly [
  kind: NominationEvent["kind"],
  facts?: NominationEvent["facts"],
  actor?: NominationEvent["actor"],
];

const desk = { kind: "person", personId: "desk", role: "desk", organisationId: "vca" } as const;

function describeHistory(steps: readonly Step[], deskName = "Lê Thị Bàn"): string {
  const events = steps.map(([kind, facts = {}, actor = desk], index) => ({
    nominationId: anId("n", 1),
    number: index + 1,
    kind,
    at: "2022-10-10T03:00:00.000Z",
    actor,
    facts,
    previous: "",
    hash: "",
  }));
  return JSON.stringify(buildExportedHistory(events, { people: [{ id: "desk", name: deskName }], organisations: [] }));
}

it("keeps a refusal's reason, and a question with its answer", () => {
  const history = describeHistory([
    ["submitted"],
    ["question-asked", { question: "MỘT" }],
    ["question-answered", { answer: "HAI" }],
    ["rejected", { reason: "BA" }],
  ]);
  expect(history).toMatch(/Lê Thị Bàn.*MỘT.*HAI.*BA/u);
});

it("names neither a deadline nor an appraisal for the returned dossier of a unit that has ended", () => {
  const stage = "province-review";
  const history = describeHistory([
    ["submitted"],
    ["reassigned", { stage, revision: "yes" }],
    ["objected"],
    ["lapsed", { stage, reason: "Đơn vị đã ngừng hoạt động" }],
  ]);
  expect(history).toMatch(/Chuyển nơi khác xử lý.*Không được xét tiếp.*Đơn vị đã ngừng hoạt động/u);
});

it.each<[string, Step[]]>([
  ["a refusal's reason after a freeze", [["frozen"], ["unfrozen"], ["rejected", { reason: "SECRET" }]]],
  ["a refusal's reason after an objection", [["objected"], ["rejected", { reason: "SECRET" }]]],
  ["the answer to an objection", [["objection-answered", { answer: "SECRET", objection: "SECRET" }]]],
  ["the grounds of a namesake finding", [["told-apart", { reason: "SECRET" }]]],
  ["the name of an upload", [["file-refused", { slot: "minutes", name: "SECRET" }]]],
  ["the head who was asked", [["report-asked", { head: "SECRET" }]]],
  [
    "the count of a vote with too few ballots",
    [["voted", { reason: "SECRET", agree: "1", disagree: "0", returned: "0", abstain: "0" }]],
  ],
])("leaves out %s", (_what, steps) => {
  expect(describeHistory([["submitted"], ...steps])).not.toContain("SECRET");
});

it("keeps a vote's count after a hold", () => {
  const voted: Step = ["voted", { reason: "11 phiếu" }, { kind: "body", name: "Hội đồng" }];
  expect(describeHistory([["submitted"], ["frozen"], voted])).toContain("11 phiếu");
});

it("starts at the first submission", () => {
  expect(describeHistory([["drafted"], ["submitted"]])).not.toContain("drafted");
});

it("does not name a person whose name is an email address", () => {
  expect(describeHistory([["submitted"]], "dau-tien@mau.example")).not.toContain("@");
});
