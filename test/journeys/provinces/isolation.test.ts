// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { type FunctionSpec, manifest } from "#functions/manifest.ts";
import { createCsrfToken } from "#functions/serving/http/authentication.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { extractCsrfToken, fetchSessionCookie, rawRequest } from "../support/http-helpers.ts";
import { type SeasonHost, startSeasonHost } from "../support/season-host.ts";
import { giaLai, officerOf } from "./province-steps.ts";
import { type ProvinceRecords, secret, seedOutsiders, seedProvince } from "./seed-province.ts";

const outsiders = {
  "another province's reviewer": demoUsers.reviewerIn["Kon Tum"],
  "another province's officer": officerOf("htx-cong-bang-po-ko"),
  "another province's cluster voter": demoUsers.voters["Kon Tum"],
  "the council's chair": demoUsers.council[0]!,
  "the chairman": demoUsers.chairman,
  "the public": undefined,
};

let host: SeasonHost;
let records: ProvinceRecords;
beforeAll(async () => {
  host = await startSeasonHost();
  records = await seedProvince(host);
  await seedOutsiders(host);
});
afterAll(() => host[Symbol.asyncDispose]());

const apiPaths = ["nominations", "nominations/{id}", "seasons", "sessions", "sessions/{id}"];
const routeTable = Object.values<FunctionSpec>(manifest)
  .flatMap(({ routes = {} }) => Object.keys(routes))
  .concat(apiPaths.map((path) => `GET /api/v1/${path}`))
  .flatMap((key) => {
    const [methods = "", pattern = ""] = key.replace("ANY", "GET").split(" ");
    return methods.split("|").map((method) => ({ method, pattern }));
  })
  .filter(({ pattern }) => pattern !== "/sign-out" && !pattern.includes("{path+}"));

/** Parameters that name no provincial record. A new parameter belongs here or in `seedProvince`. */
const nationalParameters =
  /^(decisions\/\{id\}|(assets|results)\/.*|.*\/\{(act|campaign|kind|number|person|proposal|regulation|role|row|sheet|subject)\})$/u;

/** Fills a route's parameters with every combination of the province's records. */
function fillPattern(pattern: string, tokens: readonly string[]): string[] {
  const segments = pattern.split("/").slice(1);
  return segments.reduce<string[]>(
    (paths, segment, index) =>
      paths.flatMap((path) => {
        const key = `${segments[index - 1] ?? ""}/${segment}`;
        const values = !segment.startsWith("{")
          ? [segment]
          : segment === "{link}"
            ? tokens
            : nationalParameters.test(key)
              ? ["1"]
              : (records.byParameter[key] ?? records.byParameter[segment]);
        if (!values) throw new Error(`No provincial record fills ${key} in ${pattern}`);
        const own = records.partsOf[path.split("/").find((id) => id in records.partsOf) ?? ""];
        const chosen = own ? values.filter((value) => own.includes(value)) : [];
        return (chosen.length > 0 ? chosen : values).map((value) => `${path}/${value}`);
      }),
    [""],
  );
}

/** Calls every route with a person's session and emailed links, and lists those that answer with the secret. */
async function findRevealingRoutes(email: string | undefined, methods = ["GET", "POST"]) {
  const cookie = email === undefined ? "" : await fetchSessionCookie(host.url, email);
  const sessionNonce = extractCsrfToken(await rawRequest(`${host.url}/`, { headers: { cookie } }));
  const mails = email === undefined ? [] : await fetchEmailsTo(host.url, email);
  const links = mails.flatMap(({ text }) => [...text.matchAll(/(\/[a-z]+\/)([\w-]{43})\b/gu)]);
  const revealing = new Set<string>();
  for (const { method, pattern } of routeTable.filter((one) => methods.includes(one.method))) {
    const token = links.find(([, prefix = ""]) => pattern.startsWith(prefix))?.[2];
    const isLinked = pattern.includes("{link}");
    // Without a link of this purpose there is nothing to present, so one made-up token stands for all.
    const paths = fillPattern(pattern, [token ?? "A".repeat(43)]);
    for (const path of isLinked && token === undefined ? paths.slice(0, 1) : paths) {
      // A route without a record in its path may take one from its query or form.
      const takesQuery = !/\{(?!link)/u.test(pattern);
      for (const fields of takesQuery ? records.fields : records.fields.slice(0, 1)) {
        const nonce = isLinked && token !== undefined ? createCsrfToken(token) : sessionNonce;
        const query = takesQuery ? `?${new URLSearchParams(fields).toString()}` : "";
        const { status, text, headers } = await rawRequest(host.url + path + query, {
          method,
          headers: { cookie },
          ...(method === "POST" && { body: new URLSearchParams({ ...fields, nonce }) }),
        });
        expect(status, `${method} ${path}${query}`).toBeLessThan(500);
        const isServed = status === 200 || /X-Amz-Signature/iu.test(headers.get("location") ?? "");
        // A Word file is compressed, so its text cannot be searched.
        const namesProvince = pattern.startsWith("/province/") && "alliance" in fields;
        const namesRecord = namesProvince || records.ids.some((id) => path.includes(id));
        if (text.includes(secret) || (namesRecord && isServed)) revealing.add(`${method} ${pattern}`);
      }
    }
  }
  if (JSON.stringify(mails).includes(secret)) revealing.add("an email");
  return [...revealing];
}

const loadProvincialItems = async () => {
  await host.settled();
  const marks = [secret, giaLai.seasonId, ...records.ids];
  return (await host.items("work")).filter((item) => marks.some((mark) => JSON.stringify(item).includes(mark)));
};

it("reaches the records as the province's own reviewer", async () => {
  expect(await findRevealingRoutes(giaLai.reviewer, ["GET"])).toEqual(
    expect.arrayContaining([
      "GET /nominations/{id}",
      "GET /nominations/{id}/files/{file}",
      "GET /nominations/{id}/returns/{visit}/notice.pdf",
      "GET /blocs/{year}/{bloc}",
      "GET /meetings/dossiers",
      "GET /meetings/dossiers/{cluster}/{id}",
      "GET /meetings/dossiers/{cluster}/{id}/files/{file}",
      "GET /meetings/{id}",
      "GET /sessions/{id}",
      "GET /earlier-awards/{id}",
      "GET /province/old-awards/{id}",
      "GET /province/report.docx",
      "GET /province/seasons/{season}",
      "GET /submissions/{id}",
      "GET /review/{link}/{nomination}/{seen}",
      "GET /review/{link}/{nomination}/{seen}/files/{file}",
    ]),
  );
});

it.each(Object.entries(outsiders))("reveals nothing to %s, who changes nothing", async (_who, email) => {
  const before = await loadProvincialItems();
  expect(await findRevealingRoutes(email)).toEqual([]);
  expect(await loadProvincialItems()).toEqual(before);
});
