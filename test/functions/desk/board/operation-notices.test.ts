import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { OperationNotices } from "#functions/desk/board/alerts/operation.page.tsx";
import { htmlReply } from "#functions/platform/reply.ts";
import { aPageRequest } from "#test/support/a-request.ts";

it("folds the recipients of many failed or delayed emails, and names each once", async () => {
  const { body } = await htmlReply(aPageRequest().pageContext, OperationNotices, {
    isHeld: false,
    silentVotes: [],
    undelivered: [],
    failed: { items: ["Y Lan", "Y Lan", "A Bình"].map((name) => ({ name, state: "bounced" })) },
    delayed: { items: [{ name: "Y Hoa" }] },
  });
  const folds = parse(String(body))
    .querySelectorAll("details:not([open])")
    .map((fold) => ["summary", "p"].map((tag) => fold.querySelector(tag)?.textContent.trim()));
  expect(folds).toEqual([
    ["2 người nhận", "Y Lan, A Bình"],
    ["1 người nhận", "Y Hoa"],
  ]);
});

it("gives the address of a mailbox that failed, and so tells namesakes apart", async () => {
  const recipients = ["lan-1", "lan-2"].map((id) => ({ id, name: "Y Lan", email: `${id}@kontum.example` }));
  const items = recipients.map(({ id, name }) => ({ personId: id, name, state: "bounced", failure: "tls" }) as const);
  const { body } = await htmlReply(aPageRequest().pageContext, OperationNotices, {
    isHeld: false,
    silentVotes: [],
    undelivered: items,
    failed: { items },
    recipients,
    delayed: { items: [] },
  });
  const page = parse(String(body));
  expect(page.querySelectorAll("li").map(({ text }) => text.split(":")[0])).toEqual([
    "Y Lan (lan-1@kontum.example)",
    "Y Lan (lan-2@kontum.example)",
  ]);
  expect(page.querySelector("details")).toBeNull();
});
