import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { htmlReply } from "#functions/platform/reply.ts";
import { UndeliveredMailNotices } from "#functions/votes/session/view/unreached.page.tsx";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";

it.each(["open", "tied", "closed"])("blames the address only of the email that bounced (%s)", async (state) => {
  const unreached = ["bounced", "waiting", "expired"].map((mail) => ({ name: `An ${mail}`, mail }));
  const props = { session: { id: anId("s", 1), state }, unreached };
  const { body } = await htmlReply(aPageRequest().pageContext, UndeliveredMailNotices, props);

  const notices = parse(String(body)).text.split("Thư chưa tới: An ").slice(1);
  expect(notices.map((text) => text.includes("địa chỉ"))).toEqual([true, false, false]);
  expect(notices[2]).toContain("chưa từng được gửi đi");
});
