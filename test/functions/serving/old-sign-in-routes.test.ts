// @module-tag premerge

import { basename } from "node:path";
import { expect, it } from "vitest";
import { webSessions } from "#functions/adapters/providers.ts";
import { handler as draftHandler } from "#functions/api/drafts/handle-draft-request.handler.ts";
import { handler as apiHandler } from "#functions/api/handle-api-request.handler.ts";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import type { HttpHandler } from "#functions/serving/http/http-handler.ts";
import { viewerOf } from "#functions/serving/http/request-viewer.ts";
import { oldSignInHandlers } from "#functions/serving/old-sign-in.rules.ts";
import { lambdaContext } from "#test/functions/platform/an-http-event.ts";
import { aBrowserEvent, hoa, passHours, send, useSignedInSite } from "./signed-in-site.ts";

useSignedInSite();

const calls = Object.values<FunctionSpec>(manifest)
  .flatMap(({ routes = {} }) => Object.entries(routes))
  .flatMap(([key, file]) => {
    const [methods = "", pattern = ""] = key.split(" ");
    const methodNames = methods.replace("ANY", "GET|POST").split("|");
    return methodNames.map((method) => ({ method, pattern, file }));
  });

const fillParams = (pattern: string): string => pattern.replaceAll(/\{[^}]+\}/gu, "1");
const formFor = (method: string) => (method.toUpperCase() === "POST" ? {} : undefined);

/** Calls the route's own handler, and tells whether it took the caller for signed in. */
async function isAccepted({ method, pattern, file }: (typeof calls)[number], cookie: string): Promise<boolean> {
  const { handler } = (await import(/* @vite-ignore */ `../../../${file}`)) as { handler: HttpHandler };
  const names = [...pattern.matchAll(/\{(\w+)/gu)].map(([, name = ""]) => name);
  const pathParameters = Object.fromEntries(names.map((name) => [name, "1"]));
  const event = { ...aBrowserEvent(fillParams(pattern), cookie, formFor(method)), pathParameters };
  await handler(event, lambdaContext);
  return viewerOf(event) !== undefined;
}

// A route belongs here only if all that it lets an officer read or do is her unit's work on dossiers.
it("accepts an old sign-in on exactly these routes", { timeout: 240_000 }, async () => {
  const cookie = await webSessions.get().start(hoa, [], { isLong: true });
  passHours(12);

  const accepted = [];
  for (const call of calls) if (await isAccepted(call, cookie)) accepted.push(call);

  expect(accepted.map(({ method, pattern }) => `${pattern} ${method}`).toSorted()).toMatchInlineSnapshot(`
    [
      "/ GET",
      "/campaigns/{campaign}/units/{unit} GET",
      "/campaigns/{campaign}/units/{unit} POST",
      "/decisions/{id}/awardees.xlsx GET",
      "/decisions/{id}/certificates.pdf GET",
      "/earlier-awards GET",
      "/earlier-awards/{id} GET",
      "/earlier-awards/{id} POST",
      "/earlier-awards/{id}/files/{file} GET",
      "/help GET",
      "/help/{role} GET",
      "/nominations GET",
      "/nominations/lists/new GET",
      "/nominations/lists/new POST",
      "/nominations/lists/sheet.xlsx GET",
      "/nominations/lists/{list} GET",
      "/nominations/lists/{list} POST",
      "/nominations/lists/{list}/files GET",
      "/nominations/lists/{list}/files POST",
      "/nominations/lists/{list}/files/{file} GET",
      "/nominations/new GET",
      "/nominations/new POST",
      "/nominations/{id} GET",
      "/nominations/{id}/certificate.pdf GET",
      "/nominations/{id}/confirm GET",
      "/nominations/{id}/confirm POST",
      "/nominations/{id}/details GET",
      "/nominations/{id}/details POST",
      "/nominations/{id}/files GET",
      "/nominations/{id}/files POST",
      "/nominations/{id}/files/{file} GET",
      "/nominations/{id}/questions GET",
      "/nominations/{id}/questions POST",
      "/nominations/{id}/report GET",
      "/nominations/{id}/report POST",
      "/nominations/{id}/returns/{visit}/notice.pdf GET",
      "/nominations/{id}/scores GET",
      "/nominations/{id}/scores POST",
      "/nominations/{id}/submit GET",
      "/nominations/{id}/submit POST",
      "/nominations/{id}/withdraw GET",
      "/nominations/{id}/withdraw POST",
      "/sign-out POST",
      "/units/{unit}/earlier-awards GET",
      "/units/{unit}/earlier-awards POST",
    ]
  `);
  expect(new Set(accepted.map(({ file }) => basename(file, ".handler.ts")))).toEqual(oldSignInHandlers);
});

it("answers an old sign-in in every operation of the JSON API as it answers a visitor", async () => {
  const cookie = await webSessions.get().start(hoa, [], { isLong: true });
  const { body = "" } = await send(apiHandler, "/api/v1/openapi.json", "");
  const { paths } = JSON.parse(body) as { paths: Record<string, object> };
  const callEveryOperation = async (session: string) => {
    const statuses: Record<string, number | undefined> = {};
    for (const [path, operations] of Object.entries(paths)) {
      const handler = path.startsWith("/drafts") ? draftHandler : apiHandler;
      for (const method of Object.keys(operations)) {
        const { statusCode } = await send(handler, `/api/v1${fillParams(path)}`, session, formFor(method));
        statuses[`${method} ${path}`] = statusCode;
      }
    }
    return statuses;
  };
  expect(await callEveryOperation(cookie)).toMatchObject({ "get /nominations": 200, "get /drafts/{id}": 400 });

  passHours(12);
  const statuses = await callEveryOperation(cookie);
  expect(statuses).toEqual(await callEveryOperation(""));
  expect(statuses).toMatchObject({ "get /nominations": 401, "get /sessions": 401, "get /drafts/{id}": 401 });
});
