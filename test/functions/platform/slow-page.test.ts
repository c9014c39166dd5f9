import { expect, it } from "vitest";
import { page } from "../../../functions/platform/page.ts";
import type { Reply } from "../../../functions/platform/reply.ts";
import { aContext, anHttpEvent } from "./an-http-event.ts";

it("says what to do when a service hangs, before Lambda ends it without a word", async () => {
  const handler = page({
    name: "slow-page",
    for: "everyone",
    run: () => new Promise<Reply>(() => undefined),
  });
  const almostOver = { ...aContext, getRemainingTimeInMillis: () => 450 };
  const { statusCode, body } = await handler(anHttpEvent("GET", "/"), almostOver);
  expect(statusCode).toBe(503);
  expect(body).toContain("Hệ thống đang bận");
});
