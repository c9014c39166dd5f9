// @module-tag premerge

import { readFile } from "node:fs/promises";
import { homedir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { startTestHost } from "./test-host.ts";

let host: Awaited<ReturnType<typeof startTestHost>>;
beforeAll(async () => {
  host = await startTestHost();
});
afterAll(() => host[Symbol.asyncDispose]());

const misbehave = (way: string) => host.invoke("Misbehave", { way });

describe("a function's environment", () => {
  it("contains only the manifest's variables, its credentials and the service endpoints", async () => {
    process.env["OF_THE_MACHINE"] = "not for functions";
    const seen = await host.invoke("TellSettings", {});
    expect(seen).toEqual({
      keys: [
        "AWS_ACCESS_KEY_ID",
        "AWS_CONFIG_FILE",
        "AWS_ENDPOINT_URL_DYNAMODB",
        "AWS_ENDPOINT_URL_KMS",
        "AWS_ENDPOINT_URL_S3",
        "AWS_ENDPOINT_URL_SESV2",
        "AWS_ENDPOINT_URL_SFN",
        "AWS_LAMBDA_FUNCTION_MEMORY_SIZE",
        "AWS_LAMBDA_FUNCTION_NAME",
        "AWS_REGION",
        "AWS_SECRET_ACCESS_KEY",
        "SEAL_MODE",
        "TABLE_NAME",
      ],
      sameByImport: true,
      sameByGlobal: true,
      table: "suy-ton",
      home: expect.not.stringMatching(new RegExp(`^${homedir()}$`)) as string,
    });
  });

  it("uses the host's clock and keeps Date working", async () => {
    await host.clock.advance(3 * 86_400_000);
    const before = host.clock.now();
    const seen = (await host.invoke("TellTime", {})) as Record<string, number>;
    const after = host.clock.now();
    for (const way of ["now", "made", "subclass", "viaGlobal"]) {
      expect(seen[way]).toBeGreaterThanOrEqual(before);
      expect(seen[way]).toBeLessThanOrEqual(after);
    }
    expect(seen).toMatchObject({
      given: "2026-10-12T00:00:00.000Z",
      parsed: Date.UTC(2026, 9, 12),
      utc: Date.UTC(2026, 9, 12),
      text: 3,
      isDate: true,
      hours: 0,
    });
  });

  it("keeps a function's globals out of the host", async () => {
    expect(await misbehave("leak")).toBe(true);
    expect("leaked" in globalThis).toBe(false);
  });

  it("denies actions outside the function's grants", async () => {
    await expect(host.invoke("ReadOne", { act: "write" })).rejects.toThrow(
      expect.objectContaining({ name: "AccessDeniedException" }),
    );
    expect(await host.invoke("KeepOne", { act: "write" })).toBe("written");
    expect(await host.invoke("ReadOne", { act: "read" })).toBe("yes");
  });
});

describe("an invocation ends", () => {
  it.each([
    ["throws", "throw", "Unavailable", /the register is closed/],
    ["throws a non-Error value", "throw text", "string", /only text/],
    ["tries to end the host", "exit", "Error", /process\.exit/],
    ["tries to start a process", "spawn", "Error", /may not start a process/],
    ["requires a file of the host", "require", "Error", /Cannot find module/],
    ["returns a value that is not JSON", "cycle", "Runtime.MarshalError", /circular/],
    ["exceeds Lambda's response size limit", "large", "Function.ResponseSizeTooLarge", /6291456/],
  ])("with an error when the function %s", async (_when, way, name, message) => {
    await expect(misbehave(way)).rejects.toThrow(
      expect.objectContaining({ name, message: expect.stringMatching(message) as string }),
    );
  });

  it("with null when the function returns nothing", async () => {
    expect(await misbehave("nothing")).toBeNull();
  });

  it("with an error when the function is unloadable or unknown", async () => {
    const Missing = { entry: "functions/not-there.ts", on: "task", env: [], grants: {} } as const;
    await using small = await startTestHost({ functions: { Missing } });
    await expect(small.invoke("Missing", {})).rejects.toThrow(/not-there/);
    await expect(host.invoke("NeverHeardOf", {})).rejects.toThrow(/unknown/);
  });

  it("with an error and a fresh instance when the function takes longer than its timeout", async () => {
    expect(await misbehave("count")).toBe(1);
    expect(await misbehave("count")).toBe(2);
    await expect(misbehave("hang")).rejects.toThrow(
      expect.objectContaining({
        name: "Sandbox.Timedout",
        message: expect.stringMatching(/timed out after 3\.00 seconds/) as string,
      }),
    );
    expect(await misbehave("count")).toBe(1);
  });
});

it("logs a function's output as JSON lines with the request id", async () => {
  await misbehave("print");
  await expect
    .poll(async () => (await readFile(join(host.folder, "logs/functions.jsonl"), "utf8")).split("\n"))
    .toEqual(
      expect.arrayContaining([
        expect.stringMatching(/"name":"Misbehave","requestId":".{36}","level":"INFO","text":"seen 7"/),
        expect.stringMatching(/"text":"written"/),
      ]),
    );
});

it("enforces the manifest's concurrency limit", async () => {
  const peaks = await Promise.all(Array.from({ length: 9 }, () => host.invoke("TakeTurns", {})));
  expect(Math.max(...peaks.map(Number))).toBe(2);
});

it("throttles an invocation that queued for longer than the function's timeout", async () => {
  const calls = ["hang", "hang", "hang"].map((way) => host.invoke("TakeTheOnlyTurn", { way }));
  const reasons = (await Promise.allSettled(calls)).map((call) =>
    call.status === "rejected" ? (call.reason as Error).name : "",
  );
  expect(reasons).toEqual(["Sandbox.Timedout", expect.anything(), "throttled"]);
});
