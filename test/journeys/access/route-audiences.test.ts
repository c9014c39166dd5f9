// @module-tag premerge

import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import { RoleName } from "#schemas/registry/registry.ts";
import { rawRequest } from "../support/http-helpers.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";

/** Each of these people of the demonstration holds only that role. */
const holders: Record<RoleName, string> = {
  officer: "thidua@lienminhhtx-daklak.example",
  reviewer: "tham-dinh@lmhtx-kon-tum.example",
  "cluster-voter": "lanh-dao@lmhtx-gia-lai.example",
  desk: "tccb@lmhtxvn.example",
  "council-member": "hoidong02@lmhtxvn.example",
  "council-chair": "hoidong01@lmhtxvn.example",
  chairman: "chutich@lmhtxvn.example",
  administrator: "quantri@lmhtxvn.example",
};

const calls = Object.values<FunctionSpec>(manifest)
  .flatMap(({ routes = {} }) => Object.entries(routes))
  .flatMap(([key, file]) => {
    const [methods = "", pattern = ""] = key.split(" ");
    const handler = basename(file, ".handler.ts");
    return methods
      .replace("ANY", "GET")
      .split("|")
      .map((method) => ({ method, pattern, handler }));
  })
  .toSorted((a, b) => (`${a.pattern} ${a.method}` < `${b.pattern} ${b.method}` ? -1 : 1));

let host: SeasonHost;
beforeAll(async () => {
  host = await startSeasonHost();
});
afterAll(() => host[Symbol.asyncDispose]());

const signIn = async (email: string): Promise<string> => {
  const response = await fetch(`${host.url}/_local/sign-in`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ email }),
  });
  expect(response.ok).toBe(true);
  return response.headers
    .getSetCookie()
    .map((cookie) => cookie.split(";")[0])
    .join("; ");
};

const send = async ({ method, pattern }: (typeof calls)[number], cookie: string) => {
  const path = pattern.replace("{link}", "A".repeat(43)).replaceAll(/\{[^}]+\}/gu, "1");
  const response = await rawRequest(host.url + path, {
    method,
    headers: { cookie },
    ...(method === "POST" && { body: new URLSearchParams() }),
  });
  expect(response.status, `${method} ${pattern}`).toBeLessThan(500);
  return { status: response.status, location: response.headers.get("location") ?? "" };
};

const readLog = async () => {
  const path = join(host.folder, "logs/functions.jsonl");
  // The file appears with the first flush, which can come after the host is ready.
  const lines = existsSync(path) ? await readFile(path, "utf8") : "";
  return lines.split("\n").slice(0, -1);
};

/**
 * A handler may also answer 403 or 404, for the invented record or the missing CSRF token. Only the
 * log tells that the platform refused the role.
 */
const callEveryRoute = async (cookie: string) => {
  const earlier = (await readLog()).length;
  const replies = [];
  for (const call of calls) replies.push(await send(call, cookie));
  const entriesWith = async (message: string) =>
    (await readLog()).slice(earlier).filter((line) => line.includes(message));
  // The log is written in the background, in order: this request's entry comes last.
  await send({ method: "GET", pattern: "/assets/{name}", handler: "show-asset" }, "");
  await expect.poll(() => entriesWith("show-asset")).toHaveLength(2);
  const refusals = await entriesWith("Role refused");
  return replies.map((reply, index) => ({
    ...reply,
    isRefused: refusals.some((line) => line.includes(`\\"handler\\":\\"${calls[index]?.handler}\\"`)),
  }));
};

// After changing who may call a route, run this test with `-u` and review the table's diff.
it("admits to each route only the roles of the table", async () => {
  const stranger = await callEveryRoute("");
  const admitted: RoleName[][] = calls.map(() => []);
  for (const role of RoleName.options) {
    const replies = await callEveryRoute(await signIn(holders[role]));
    for (const [index, { isRefused, status }] of replies.entries()) {
      if (isRefused) expect([403, 404], `${calls[index]?.pattern} as ${role}`).toContain(status);
      else admitted[index]?.push(role);
    }
  }
  const rows = calls.map(({ method, pattern }, index) => {
    const { status, location } = stranger[index]!;
    const roles = admitted[index]!;
    const mustSignIn = status === 401 || location.startsWith("/sign-in?to=");
    const isOpenToAllRoles = roles.length === RoleName.options.length;
    if (!mustSignIn) expect(isOpenToAllRoles, `${pattern} admits a stranger`).toBe(true);
    const unguarded = pattern.includes("{link}") ? "holder of the link" : "everyone";
    const signedIn = isOpenToAllRoles ? "anyone signed in" : roles.join(", ");
    return `${method.padEnd(5)}${pattern.padEnd(58)}${mustSignIn ? signedIn : unguarded}\n`;
  });
  await expect(rows.join("")).toMatchFileSnapshot("route-audiences.txt");
});
