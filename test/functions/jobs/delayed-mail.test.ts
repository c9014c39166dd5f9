import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { refreshQueuedMail } from "#functions/jobs/email/refresh-queued-mail.ts";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { aReviewRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
let queuedMail: Mail;

beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
  queuedMail = deps.mails.find(({ kind }) => kind === "daily")!;
});
afterEach(() => deps.close());

describe("a delayed email", () => {
  it("is sent unchanged while the recipient's action is still pending", async () => {
    expect(await refreshQueuedMail(deps, queuedMail)).toEqual(queuedMail);
  });

  it("is dropped once the stage has been answered", async () => {
    await reviewDossier(deps, aReviewRequest(deps.tokens("lan")[0]!, { answer: "approve" }));
    expect(await refreshQueuedMail(deps, queuedMail)).toBeUndefined();
  });

  it("is dropped once the nomination has another holder or is closed", async () => {
    const before = await deps.nomination(1);
    const holder = { role: "desk", organisationId: "vca" } as const;
    const passed = await deps.nominations.save({
      before,
      after: { ...before, holder },
      events: [],
    });
    expect(await refreshQueuedMail(deps, queuedMail)).toBeUndefined();
    const after = { ...before, state: "closed" as const, version: passed.version };
    await deps.nominations.save({ before: passed, after, events: [] });
    expect(await refreshQueuedMail(deps, queuedMail)).toBeUndefined();
  });

  it("is dropped if it is a reminder about a dossier that has been resubmitted", async () => {
    const { link: _none, ...reminder } = { ...queuedMail, kind: "reminder" as const };
    expect(await refreshQueuedMail(deps, reminder)).toBeUndefined();
  });
});
