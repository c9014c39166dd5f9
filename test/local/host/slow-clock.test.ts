import { expect, it, vi } from "vitest";
import { advanceClockTo } from "#infra/scenarios/demo/scenario.ts";

/** What Node's `fetch` throws after five minutes without an answer. */
const timeout = new TypeError("fetch failed", {
  cause: Object.assign(new Error(), { code: "UND_ERR_HEADERS_TIMEOUT" }),
});
const clock = () => Response.json({ now: "2022-10-01T00:00:00.000Z" });

it("waits for a move of the clock that outlasts fetch, without moving it twice", async () => {
  const send = vi.spyOn(globalThis, "fetch").mockResolvedValueOnce(clock());
  send.mockRejectedValueOnce(timeout).mockRejectedValueOnce(timeout).mockResolvedValueOnce(clock());
  await advanceClockTo("http://localhost", "2022-10-16T07:00");
  expect(send.mock.calls.slice(1).map(([, init]) => init?.body)).toEqual([
    '{"to":"2022-10-16T00:00:00.000Z"}',
    '{"advance":"PT0S"}',
    '{"advance":"PT0S"}',
  ]);
});

it("fails if the host is gone", async () => {
  vi.spyOn(globalThis, "fetch").mockResolvedValueOnce(clock()).mockRejectedValue(new TypeError("fetch failed"));
  await expect(advanceClockTo("http://localhost", "2022-10-16T07:00")).rejects.toThrow("fetch failed");
});
