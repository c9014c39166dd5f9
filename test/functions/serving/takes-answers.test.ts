import { describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import * as providers from "#functions/adapters/providers.ts";
import { markOnRecord } from "#functions/platform/own-writes.ts";
import { seeOther } from "#functions/platform/reply.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { page } from "#functions/serving/page.ts";
import { hoa, send, useSignedInSite } from "./signed-in-site.ts";

useSignedInSite();

const write = (key: { PK: string; SK: string }) => dynamoWorkTable(process.env["TABLE_NAME"]!).write([{ put: key }]);

async function answerAfter(act: () => unknown, method = "POST") {
  const run = async () => {
    await act();
    return seeOther("/registry?year=2022&said=saved");
  };
  const handler = page({ name: "answer", for: "anyone-signed-in", takesAnswers: true, run });
  const session = await providers.webSessions.get().start(hoa);
  const form = { nonce: createCsrfToken(session), draftId: "draft", reason: "Thiếu biên bản họp" };
  return send(handler, "/answer", session, method === "POST" ? form : undefined);
}

describe("a page that takes answers", () => {
  it("gives the text back, keeps its draft and announces no success if nothing was written", async () => {
    const { statusCode, body, cookies = [] } = await answerAfter(() => undefined);
    expect(statusCode).toBe(409);
    expect(body).toContain("Your form was not recorded");
    expect(body).toContain("Thiếu biên bản họp");
    expect(body).toContain('href="/registry?year=2022"');
    expect(cookies.join()).not.toContain("draft-sent");
  });

  it.each([
    keys.mail("m"),
    keys.link("l"),
    keys.subjectLink("n", "sign", "p", "l"),
    keys.sentMails("m"),
    keys.rateLimit("r"),
  ])("does not take a write of $PK for the answer", async (key) => {
    expect((await answerAfter(() => write(key))).statusCode).toBe(409);
  });

  it("redirects after the write of a record, after a repeat, and on GET", async () => {
    expect((await answerAfter(() => write(keys.decision("d")))).statusCode).toBe(303);
    expect((await answerAfter(markOnRecord)).statusCode).toBe(303);
    expect((await answerAfter(() => undefined, "GET")).statusCode).toBe(303);
  });
});
