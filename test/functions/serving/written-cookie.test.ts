import { randomUUID } from "node:crypto";
import { deflateRawSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import { listOwnWrites, noteOwnWrites } from "#functions/platform/own-writes.ts";
import { seeOther } from "#functions/platform/reply.ts";
import { httpHandler } from "#functions/serving/http/http-handler.ts";
import { anHttpEvent, lambdaContext } from "#test/functions/platform/an-http-event.ts";
import { usePageTable } from "#test/functions/platform/page-table.ts";

usePageTable();

const aRow = (PK: string, shownAs: "detail" | "record" = "record") =>
  ({ PK, SK: "ROW", partitions: [], shownAs }) as const;

/** Returns the rows that a request knew of when it began, and the cookies of its reply. */
async function send(
  cookies: string[],
  written: ReturnType<typeof aRow>[] = [],
  { seconds = 0, remembersWrites = true, method = "POST" } = {},
) {
  let known: string[] = [];
  const run = () => {
    known = listOwnWrites().map(({ PK }) => PK);
    noteOwnWrites(written);
    return seeOther("/");
  };
  const event = anHttpEvent(method, "/", { cookies });
  event.requestContext.timeEpoch = seconds * 1000;
  const reply = await httpHandler({ name: "form", remembersWrites, run })(event, lambdaContext);
  return { known, cookies: (reply.cookies ?? []).map((one) => one.split(";")[0]!) };
}

describe("the cookie of written rows", () => {
  it("keeps the rows of several forms, each for 30 seconds", async () => {
    const first = await send([], [aRow("a")]);
    const { cookies } = await send(first.cookies, [aRow("b")], { seconds: 20 });
    expect((await send(cookies, [], { seconds: 30 })).known).toEqual(["b", "a"]);
    expect((await send(cookies, [], { seconds: 31 })).known).toEqual(["b"]);
  });

  it("stays small, and keeps records before their details", async () => {
    const details = Array.from({ length: 150 }, () => aRow(randomUUID(), "detail"));
    const { cookies } = await send([], [...details, aRow("record")]);
    expect(cookies[0]?.length).toBeLessThan(1_850);
    expect((await send(cookies)).known).toContain("record");
  });

  it("is set by a progress page that writes records", async () => {
    const { cookies } = await send([], [aRow("a")], { method: "GET" });
    expect((await send(cookies)).known).toEqual(["a"]);
    expect((await send([], [aRow("b", "detail")], { method: "GET" })).cookies).toEqual([]);
  });

  it("is not set by a public form, or by one that wrote nothing", async () => {
    expect((await send([], [aRow("a")], { remembersWrites: false })).cookies).toEqual([]);
    expect((await send([])).cookies).toEqual([]);
  });

  it.each([
    "",
    "not-deflated",
    deflateRawSync("{}").toString("base64url"),
    deflateRawSync(JSON.stringify([[0, "a".repeat(100_000), "b"]])).toString("base64url"),
  ])("is ignored when it is malformed (%#)", async (value) => {
    expect((await send([`written=${value}`])).known).toEqual([]);
  });
});
