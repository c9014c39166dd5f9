// The expected values come from functions/PROVINCES.md ("A province's season", "Paper dossiers"),
// functions/registry/README.md ("Who can change what", "People and units") and functions/tracking/README.md.

import { describe, expect, it } from "vitest";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import {
  actorFromSeat,
  canContactHolder,
  canReadNomination,
  findAllianceManagerSeat,
  findFreezeSeat,
  findNextWriterSeat,
  findOwnerSeat,
  findPaperWriterSeat,
  findReportSeat,
  findReviewingAllianceId,
  findWriterSeat,
  mayWriteForUnit,
} from "#functions/platform/pure/permissions.ts";
import type { AssistedWriting } from "#schemas/nominations/assisted-writing.ts";
import type { Organisation, RoleName } from "#schemas/registry/registry.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aPerson, aTerm } from "#test/support/a-person.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";

/** Every viewer is Mai, in other roles. */
const maiAs = (...roles: [RoleName, string?][]): Viewer => ({
  person: aPerson("mai"),
  seats: roles.map(([role, unit]) => aTerm("mai", role, unit)),
});

/** The dossier is that of HTX Pô Kô, in Kon Tum. */
const viewers = {
  visitor: undefined,
  "no role": maiAs(),
  officer: maiAs(["officer", "htx-po-ko"]),
  "other officer": maiAs(["officer", "htx-khac"]),
  "alliance's officer": maiAs(["officer", "lm-kon-tum"]),
  reviewer: maiAs(["reviewer", "lm-kon-tum"]),
  "other reviewer": maiAs(["reviewer", "lm-gia-lai"]),
  "cluster voter": maiAs(["cluster-voter", "lm-kon-tum"]),
  "council member": maiAs(["council-member"]),
  "council chair": maiAs(["council-chair"]),
  chairman: maiAs(["chairman"]),
  desk: maiAs(["desk"]),
  administrator: maiAs(["administrator"]),
};

const desk = ["desk", "administrator"];
const office = ["reviewer", ...desk];

const writtenBy = (personId: string, onPaper?: true): AssistedWriting => ({
  personId,
  checked: { papers: { digest: "d".repeat(64), personId, at: "2022-10-10T03:00:00.000Z", onPaper } },
});
const provincial = (writing?: AssistedWriting) => aDraft({ award: "MERIT_PROVINCE", writing });
const heldBy = (role: RoleName, organisationId: string) => aDraft({ holder: { role, organisationId } });

describe("only these people may", () => {
  it.each<[string, (viewer: Viewer | undefined) => unknown, string[]]>([
    ["read the dossier", (viewer) => canReadNomination(viewer, aDraft()), ["officer", ...office]],
    [
      "read it while another province appraises it",
      (viewer) => canReadNomination(viewer, heldBy("reviewer", "lm-gia-lai")),
      ["officer", "reviewer", "other reviewer", ...desk],
    ],
    [
      "read it while another province leads its cluster's vote",
      (viewer) => canReadNomination(viewer, heldBy("cluster-voter", "lm-gia-lai")),
      ["officer", ...office],
    ],
    ["edit it as its unit", (viewer) => findOwnerSeat(viewer, aDraft()), ["officer"]],
    ["edit it as its writer", (viewer) => findWriterSeat(viewer, provincial(writtenBy("mai"))), office],
    ["edit it as the writer's colleague", (viewer) => findWriterSeat(viewer, provincial(writtenBy("lan"))), []],
    ["edit the unit's own dossier as a writer", (viewer) => findWriterSeat(viewer, provincial()), []],
    [
      "speak for the unit as a paper dossier's writer",
      (viewer) => findPaperWriterSeat(viewer, provincial(writtenBy("mai", true))),
      office,
    ],
    [
      "speak for a unit that confirms its dossier itself",
      (viewer) => findPaperWriterSeat(viewer, provincial(writtenBy("mai"))),
      [],
    ],
    [
      "take over a colleague's paper dossier",
      (viewer) => findNextWriterSeat(viewer, provincial(writtenBy("lan"))),
      office,
    ],
    ["take over the unit's own dossier", (viewer) => findNextWriterSeat(viewer, provincial()), []],
    [
      "take over a colleague's dossier in a national season",
      (viewer) => findNextWriterSeat(viewer, aDraft({ writing: writtenBy("lan") })),
      [],
    ],
    ["put it on hold", findFreezeSeat, desk],
    ["maintain the province's cooperatives", (viewer) => findAllianceManagerSeat(viewer, "lm-kon-tum"), office],
    ["maintain a unit without an alliance", (viewer) => findAllianceManagerSeat(viewer, undefined), desk],
    [
      "see the officer's phone number",
      (viewer) => viewer && canContactHolder(viewer, aDraft(), { role: "officer" }),
      office,
    ],
    ["see a reviewer's", (viewer) => viewer && canContactHolder(viewer, aDraft(), { role: "reviewer" }), desk],
    ["read the reports", findReportSeat, ["council chair", "chairman", ...desk]],
  ])("%s", (_act, isAllowed, expected) => {
    const allowed = Object.entries(viewers).filter(([, viewer]) => isAllowed(viewer));
    expect(allowed.map(([name]) => name)).toEqual(expected);
  });
});

describe.each<[RoleName, string?]>([["reviewer", "lm-kon-tum"], ["desk"], ["administrator"]])("the %s", (...role) => {
  const cooperative = sampleRegistry.organisations.find(({ id }) => id === "htx-po-ko")!;

  it.each([
    ["htx-khac", true],
    ["htx-po-ko", false],
  ])("who is also the officer of %s writes for HTX Pô Kô as the office: %s", (unit, isOffice) => {
    const viewer = maiAs(role, ["officer", unit]);
    expect(mayWriteForUnit(viewer, cooperative)).toBe(isOffice);
    expect(findNextWriterSeat(viewer, provincial(writtenBy("lan")))?.role).toBe(isOffice ? role[0] : undefined);
  });

  it.each<[string, Partial<Organisation>]>([
    ["a provincial alliance", { kind: "provincial-alliance" }],
    ["a cooperative that is not yet confirmed", { joining: {} as Organisation["joining"] }],
  ])("starts no dossier for %s", (_case, changes) => {
    expect(mayWriteForUnit(maiAs(role), { ...cooperative, ...changes })).toBe(false);
  });
});

it.each<[RoleName, string | undefined]>([
  ["reviewer", "lm-gia-lai"],
  ["cluster-voter", undefined],
])("a dossier that Gia Lai's %s holds is appraised by %s", (role, allianceId) => {
  expect(findReviewingAllianceId(heldBy(role, "lm-gia-lai"))).toBe(allianceId);
});

it("the history records who acted and in which role, without the term", () => {
  const actor = actorFromSeat(aTerm("mai", "reviewer", "lm-kon-tum"));
  expect(actor).toEqual({ kind: "person", personId: "mai", role: "reviewer", organisationId: "lm-kon-tum" });
});
