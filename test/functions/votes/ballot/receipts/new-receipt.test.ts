// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Reply } from "#functions/platform/reply.ts";
import { nameDeputyRoute } from "#functions/votes/ballot/deputy/name-deputy.handler.ts";
import { findReceipt } from "#infra/scenarios/demo/steps/vote.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

const sessionId = anId("s", 1);
const member = "an-dak-nong";
let deps: Awaited<ReturnType<typeof voteFixture>>;
let token: string;

beforeEach(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
  token = deps.ballotToken(member);
});
afterEach(() => deps.close());

const post = (fields: Record<string, string>) => deps.ballotRoute(aBallotRequest(token, fields));
const receiptOn = ({ body }: Reply) => findReceipt({ html: String(body) });

/** Returns the press of the review page's button. */
async function review() {
  const seed = parsePage(await post({ step: "review", ...agreeTo(1) })).hidden("seed");
  return () => post({ step: "cast", seed, ...agreeTo(1) });
}

describe("a receipt", () => {
  it("is shown by the page after casting, which deletes its cookie", async () => {
    const page = await deps.followRedirect(await (await review())());
    expect(receiptOn(page)).toMatch(/^[0-9A-Z]{16}$/u);
    expect(page.cookies).toEqual([{ name: "receipt", value: "", maxAge: 0 }]);
  });

  it("is in no email, and on no page that the link alone opens", async () => {
    const cast = await (await review())();
    const receipt = receiptOn(await deps.followRedirect(cast));

    const pages = [
      await deps.followRedirect({ ...cast, cookies: [] }),
      await post({ step: "cast", ...agreeTo(1) }),
      await post({ step: "cast", seed: "x".repeat(43), ...agreeTo(1) }),
      await post({ step: "receipt" }),
    ];
    expect(pages.map((page) => [page.status, receiptOn(page)])).toEqual(
      [200, 409, 409, 409].map((s) => [s, undefined]),
    );
    expect(deps.mails.filter(({ kind }) => kind === "ballot-receipt")).toHaveLength(1);
    expect(JSON.stringify(deps.mails).replaceAll(" ", "")).not.toContain(receipt);
  });

  it("is the same after every press of the button", async () => {
    const press = await review();
    const replies = [...(await Promise.all([press(), press()])), await press()];
    const receipts = await Promise.all(replies.map(async (reply) => receiptOn(await deps.followRedirect(reply))));
    expect(receipts).toEqual([expect.any(String), receipts[0], receipts[0]]);
    expect((await deps.ballotBoxes.find(sessionId, 1))?.cast).toBe(1);
  });

  it("is shown although a newer invitation has ended the link meanwhile", async () => {
    const cast = await (await review())();
    await deps.links.revoke(sessionId, "resent", { personId: member });
    expect(receiptOn(await deps.followRedirect(cast))).toBeDefined();
  });
});

describe("after closing", () => {
  const close = () => {
    deps.setNow("2022-10-16T10:00:01.000Z");
  };
  const deputy = { step: "name", name: "Thay", position: "Phó", email: "thay@dak-nong.example" };
  const postDeputy = async (fields: Record<string, string>) =>
    parsePage(await nameDeputyRoute(deps, aBallotRequest(token, fields)));

  it("a ballot is told first that it does not count", async () => {
    const press = await review();
    close();
    expect(parsePage(await press()).headings[0]).toBe("Lá phiếu vừa gửi không được tính");
    expect(parsePage(await deps.ballotRoute(aBallotRequest(token))).alerts).toEqual([]);
  });

  it("a ballot is told so too if a second round's invitation has ended its link", async () => {
    const press = await review();
    close();
    await deps.links.revoke(sessionId, "resent", { personId: member });
    expect(parsePage(await press()).headings[0]).toBe("Lá phiếu vừa gửi không được tính");
  });

  it("a second ballot does not disown the one that counted", async () => {
    await deps.cast(member, agreeTo(1));
    close();
    expect(parsePage(await deps.cast(member, agreeTo(1))).alerts).toEqual([]);
  });

  it("a member is told that her deputy was not named", async () => {
    close();
    expect((await postDeputy(deputy)).headings[0]).toBe("Người thay vừa cử không được ghi nhận");
  });

  it("naming the same deputy again is no failure, but withdrawing her is", async () => {
    await postDeputy(deputy);
    const { id } = (await deps.seating.findMandate(sessionId, 1, member))!;
    close();
    expect((await postDeputy(deputy)).alerts).toEqual([]);
    expect((await postDeputy({ step: "take-back", mandate: id })).headings[0]).toContain("rút lại");
  });
});
