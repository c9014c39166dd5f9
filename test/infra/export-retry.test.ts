import { expect, it, onTestFinished, vi } from "vitest";
import { createRetry } from "#infra/export/retry.ts";
import { startLoopbackServer } from "#infra/local/emulators/emulator.ts";

function retryOnFakeTime() {
  let elapsedMs = 0;
  const sleep = (ms: number) => Promise.resolve(void (elapsedMs += ms));
  const onOutage = vi.fn<(line: string) => void>();
  return { retry: createRetry({ nowMs: () => elapsedMs, sleep }, onOutage), onOutage, elapsedMs: () => elapsedMs };
}

const anError = (fields: object) => Object.assign(new Error("lost"), fields);

it.each([{ code: "ECONNRESET" }, { code: "EAI_AGAIN" }, { name: "TimeoutError" }])(
  "outlasts a drop of 45 seconds with %j, and says so once",
  async (fields) => {
    const { retry, onOutage, elapsedMs } = retryOnFakeTime();
    const attempt = () => (elapsedMs() < 45_000 ? Promise.reject(anError(fields)) : Promise.resolve("done"));
    expect(await retry(attempt)).toBe("done");
    expect(onOutage).toHaveBeenCalledOnce();
  },
);

it("gives up on a server that has cut every connection for five minutes", async () => {
  const server = await startLoopbackServer((request) => Promise.resolve(void request.socket.destroy()));
  const { retry, elapsedMs } = retryOnFakeTime();
  onTestFinished(server.close);
  await expect(retry(() => fetch(server.url))).rejects.toThrow("fetch failed");
  expect(Math.floor(elapsedMs() / 60_000)).toBe(5);
});

it.each([
  [{}, 4],
  [{ code: "ENOSPC" }, 1],
])("does not wait minutes for another error, %j", async (fields, attempts) => {
  const attempt = vi.fn<() => Promise<void>>().mockRejectedValue(anError(fields));
  await expect(retryOnFakeTime().retry(attempt)).rejects.toThrow("lost");
  expect(attempt).toHaveBeenCalledTimes(attempts);
});
