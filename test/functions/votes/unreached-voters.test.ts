import { describe, expect, it } from "vitest";
import { unreachedVoters } from "../../../functions/votes/unreached.rules.ts";
import type { MailRecord } from "../../../schemas/mail.ts";
import { aSession } from "../../support/a-session.ts";

/** Open from the 10th, 01:00, to the 16th, 10:00. */
const session = aSession({ voters: 1 });
const opened = session.opensAt;
const invitation = (more: Partial<MailRecord>): MailRecord => ({
  id: "ballot-asked-1",
  kind: "ballot-asked",
  personId: "voter-1",
  name: "Ủy viên 1",
  subject: "Cần bỏ phiếu",
  about: [session.id],
  at: opened,
  state: "sent",
  ...more,
});
const names = (...records: readonly MailRecord[]) =>
  unreachedVoters(session, records, []).map(({ name }) => name);

describe("a member could not vote", () => {
  it.each([
    ["whose invitation came back", { state: "bounced" }],
    ["whose invitation still waits", { state: "pending" }],
    ["whose invitation was held up until the last day", { sentAt: "2022-10-16T08:00:00.000Z" }],
    [
      "who was invited only when the workflow ran again, after the closing",
      { at: "2022-10-17T08:00:00.000Z", sentAt: "2022-10-17T08:00:00.000Z" },
    ],
  ] as const)("%s", (_who, record) => {
    expect(names(invitation(record))).toEqual(["Ủy viên 1"]);
  });

  it("who was never invited", () => {
    expect(names()).toEqual(["Ủy viên 1"]);
  });
});

describe("a member could vote", () => {
  it.each([
    ["who was invited at once", { sentAt: opened }],
    [
      "whose invitation was held up for three days, and left time",
      { sentAt: "2022-10-13T01:00:00.000Z" },
    ],
    [
      "who took the seat over on the last day",
      { kind: "seat-passed", at: "2022-10-16T08:00:00.000Z", sentAt: "2022-10-16T08:00:00.000Z" },
    ],
  ] as const)("%s", (_who, record) => {
    expect(names(invitation(record))).toEqual([]);
  });

  it("whose first invitation came, while the next mail still waits", () => {
    const next = { id: "ballot-extended-1", kind: "ballot-extended", state: "pending" } as const;
    const at = "2022-10-15T01:00:00.000Z";
    expect(names(invitation({ sentAt: opened }), invitation({ ...next, at }))).toEqual([]);
  });
});
