import { afterEach, beforeEach, expect, it, vi } from "vitest";
import type { Mail } from "#schemas/messaging/mail.ts";
import { anId } from "#test/support/a-session.ts";
import { voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeEach(async () => {
  deps = await voteFixture();
});
afterEach(() => deps.close());

/** Opens a vote with four voters, and lists the purposes of the links in each call of the mailer. */
async function invite(): Promise<string[][]> {
  for (const [index, province] of ["kon-tum", "gia-lai", "dak-lak"].entries()) await deps.nominate(index + 1, province);
  await deps.open(1, { nominations: [anId("n", 1)], keptReason: "Xét ở phiên sau" });
  const send = vi.spyOn(deps.mailer, "send");
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "token" });
  return (send.mock.calls as Mail[][]).map((mails) => mails.map(({ link }) => link?.purpose ?? "other"));
}

it("hands the mailer all invitations at once, so that a slow server cannot stop the step halfway", async () => {
  expect((await invite()).filter((purposes) => purposes.includes("ballot"))).toEqual([Array(4).fill("ballot")]);
});
