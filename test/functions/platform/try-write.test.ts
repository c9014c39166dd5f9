import { expect, it } from "vitest";
import { StaleWrite, Unavailable } from "#functions/platform/pure/errors.ts";
import { tryWrite } from "#functions/platform/try-write.ts";

it("reports a write that was saved", async () => {
  expect(await tryWrite(Promise.resolve(undefined))).toBe(true);
});

it("reports a write that lost", async () => {
  expect(await tryWrite(Promise.reject(new StaleWrite("n-1")))).toBe(false);
});

it("throws any other error", async () => {
  await expect(tryWrite(Promise.reject(new Unavailable("The table")))).rejects.toThrow(Unavailable);
});
