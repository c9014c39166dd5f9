import { expect, it } from "vitest";
import type { Reply } from "#functions/platform/reply.ts";
import { page } from "#functions/serving/page.ts";
import { lambdaContext, anHttpEvent } from "#test/functions/platform/an-http-event.ts";
import { usePageTable } from "#test/functions/platform/page-table.ts";

usePageTable();

it("responds with the 503 page before Lambda times out when a service hangs", async () => {
  const handler = page({
    name: "slow-page",
    for: "everyone",
    run: () => new Promise<Reply>(() => undefined),
  });
  const nearTimeout = { ...lambdaContext, getRemainingTimeInMillis: () => 450 };
  const { statusCode, body } = await handler(anHttpEvent("GET", "/"), nearTimeout);
  expect(statusCode).toBe(503);
  expect(body).toContain("Hệ thống đang bận");
});
