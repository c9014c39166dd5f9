import { describe, expect, it } from "vitest";
import { listUnreachedVoters } from "#functions/votes/turnout/unreached.rules.ts";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import { aSession } from "#test/support/a-session.ts";

/** Open from 10 October 01:00 to 16 October 10:00 UTC. */
const session = aSession({ voters: 1 });
const opened = session.opensAt;
const invitation = (overrides: Partial<MailRecord>): MailRecord => ({
  id: "ballot-asked-1",
  kind: "ballot-asked",
  personId: "voter-1",
  name: "Ủy viên 1",
  subject: "Cần bỏ phiếu",
  about: [session.id],
  at: opened,
  state: "sent",
  ...overrides,
});
const unreachedNames = (...records: readonly MailRecord[]) =>
  listUnreachedVoters(session, records, []).map(({ name }) => name);

describe("a member counts as unreached", () => {
  it.each([
    ["when their invitation bounced", { state: "bounced" }],
    ["when their invitation expired unsent", { state: "expired" }],
    ["when their invitation is still pending", { state: "pending" }],
    ["when their invitation was delayed until the last day", { sentAt: "2022-10-16T08:00:00.000Z" }],
    [
      "when they were invited only by a workflow restart after closing",
      { at: "2022-10-17T08:00:00.000Z", sentAt: "2022-10-17T08:00:00.000Z" },
    ],
  ] as const)("%s", (_who, record) => {
    expect(unreachedNames(invitation(record))).toEqual(["Ủy viên 1"]);
  });

  it("when the link that followed their invitation expired unsent", () => {
    const next = { id: "ballot-extended-1", kind: "ballot-extended", state: "expired" } as const;
    const at = "2022-10-15T01:00:00.000Z";
    expect(unreachedNames(invitation({ sentAt: opened }), invitation({ ...next, at }))).toEqual(["Ủy viên 1"]);
  });

  it("when they were never invited", () => {
    expect(unreachedNames()).toEqual(["Ủy viên 1"]);
  });
});

describe("a member counts as reached", () => {
  it.each([
    ["when they were invited at once", { sentAt: opened }],
    ["when their invitation was delayed three days but left enough time", { sentAt: "2022-10-13T01:00:00.000Z" }],
    [
      "when they took over the seat on the last day",
      { kind: "seat-passed", at: "2022-10-16T08:00:00.000Z", sentAt: "2022-10-16T08:00:00.000Z" },
    ],
  ] as const)("%s", (_who, record) => {
    expect(unreachedNames(invitation(record))).toEqual([]);
  });

  it("when their first invitation arrived and a later email is still pending", () => {
    const next = { id: "ballot-extended-1", kind: "ballot-extended", state: "pending" } as const;
    const at = "2022-10-15T01:00:00.000Z";
    expect(unreachedNames(invitation({ sentAt: opened }), invitation({ ...next, at }))).toEqual([]);
  });
});

describe("a member of a scheduled vote", () => {
  const calledAt = "2022-10-03T01:00:00.000Z";
  const beforeStart = "2022-10-10T00:00:00.000Z";
  const link = { id: "ballot-reminder-1", kind: "ballot-reminder", at: beforeStart, sentAt: beforeStart } as const;

  it.each([
    ["is reached by the link before the start, although her invitation bounced", "bounced", {}, 0],
    ["stays unreached if that link bounced too", "bounced", { state: "bounced" }, 1],
    ["stays unreached if that link left after the start", "bounced", { sentAt: "2022-10-10T01:01:00.000Z" }, 1],
    ["stays reached if only that link bounced", "sent", { state: "bounced" }, 0],
  ] as const)("%s", (_who, state, delivery, count) => {
    const records = [invitation({ at: calledAt, state }), invitation({ ...link, ...delivery })];
    expect(listUnreachedVoters({ ...session, calledAt }, records, [])).toHaveLength(count);
  });
});
