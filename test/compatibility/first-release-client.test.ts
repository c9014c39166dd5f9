// @module-tag premerge

// Sends the requests of a release 24cf0d7 client to the current host. Field names are hard-coded
// and only hidden values come from the pages, so a new required field fails these tests.

import { createHash } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import * as z from "zod";
import { stableId, pollUntil } from "#infra/scenarios/demo/browser.ts";
import { demoUsers, demoReviewerFor } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { uploadAndWaitForChecks } from "#infra/scenarios/demo/steps/nominate.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { fetchSessionCookie } from "#test/journeys/support/http-helpers.ts";
import { startSeasonHost, type SeasonHost } from "#test/journeys/support/season-host.ts";
import { released } from "./released.ts";
import { openApiFacts } from "./schema-facts.ts";

let host: SeasonHost;
beforeAll(async () => {
  host = await startSeasonHost();
  await fetch(`${host.url}/_local/clock`, {
    method: "POST",
    body: JSON.stringify({ to: "2022-10-04T09:00:00+07:00" }),
  });
});
afterAll(() => host[Symbol.asyncDispose]());

type Fields = Readonly<Record<string, string>>;

/**
 * Creates an HTTP client, signed in if `email` is given. `post` copies the `hidden` fields from the
 * page at `from`.
 */
const createClient = async (email?: string) => {
  const headers = email === undefined ? {} : { cookie: await fetchSessionCookie(host.url, email) };
  const get = (path: string) => fetch(host.url + path, { headers });
  const send = async (path: string, fields: Fields) => {
    const body = new URLSearchParams(fields);
    const response = await fetch(host.url + path, { method: "POST", headers, body });
    return {
      status: response.status,
      url: response.url,
      html: await response.text(),
    };
  };
  const post = async (path: string, fields: Fields, hidden: string[] = [], from = path) => {
    const html = await (await get(from)).text();
    const copied = ["nonce", ...hidden].map((name): [string, string] => {
      const value = new RegExp(`name="${name}" value="([^"]*)"`).exec(html)?.[1];
      if (value === undefined) throw new Error(`${from} has no field ${name}: ${html}`);
      return [name, value];
    });
    const response = await send(path, { ...Object.fromEntries(copied), ...fields });
    expect(response.status, response.html).toBe(200);
    await host.settled();
    return response;
  };
  const json = async (path: string): Promise<unknown> =>
    (await fetch(host.url + path, { headers: { ...headers, accept: "application/json" } })).json();
  return { get, send, post, json };
};

const nominate = async (nomineeId: string, season: string, award: AwardCode) => {
  const nominee = readDemoNominees().find(({ id }) => id === nomineeId)!;
  const officer = await createClient(nominee.contact.email);
  const id = stableId("n", `${season} ${nomineeId}`);
  const path = `/nominations/${id}`;
  const start = `/nominations/new?season=${season}&award=${award}`;
  await officer.post("/nominations/new", { id, season, award, who: "unit" }, [], start);
  await officer.post(`${path}/details`, {
    nomineeName: nominee.name,
    achievements: "Doanh thu tăng 20 %.",
    earlierAwards: "",
  });
  const letterPage = await officer.get(`${path}/submission-letter`);
  expect([letterPage.status, letterPage.url]).toEqual([200, `${host.url}${path}/report`]);
  expect(await (await officer.get(`${path}/submission-letter.pdf`)).text()).toMatch(/^%PDF-/u);
  await uploadAndWaitForChecks(host.url, id, nominee.contact.email, readSampleDossier(nomineeId, award));
  await officer.post(`${path}/submit`, {}, ["seen"]);
  const link = await waitForEmailedLink(host.url, demoReviewerFor(nominee.province), "review", nominee.name);
  return { id, name: nominee.name, link, officer };
};

describe("a client of the first release", () => {
  it("carries a nomination from the first form to a published decision", async () => {
    const season = "dot-xuat-2022";
    const award = "MERIT_CHAIR";
    const { id, name, link, officer } = await nominate("htx-nam-yang", season, award);
    const [anonymous, desk] = [await createClient(), await createClient(demoUsers.desk)];
    const letter = await officer.get(`/nominations/${id}/submission-letter.pdf`);
    expect(letter.headers.get("content-type")).toBe("application/pdf");
    const foreign = await createClient(demoReviewerFor("Kon Tum"));
    expect((await foreign.get(`/nominations/${id}/submission-letter.pdf`)).status).toBe(404);

    const page = await (await officer.get(`/nominations/${id}`)).text();
    const filePath = /\/files\/f-\w+/u.exec(page)?.[0] ?? "";
    const file = Buffer.from(await (await anonymous.get(link + filePath)).arrayBuffer());
    expect(readSampleDossier("htx-nam-yang", award).some(({ bytes }) => file.equals(bytes))).toBe(true);

    await anonymous.post(link, { answer: "approve" });
    // The form was opened before the upgrade, so it carries the first release's CSRF token.
    const appraisal = await waitForEmailedLink(host.url, demoUsers.desk, "review", name);
    const token = appraisal.split("/").at(-1) ?? "";
    const nonce = createHash("sha256").update(`form ${token}`).digest("base64url").slice(0, 22);
    const approval = { answer: "approve", score: "90" };
    expect((await anonymous.send(link, { ...approval, nonce })).status).toBe(403);
    expect((await anonymous.send(appraisal, { ...approval, nonce })).status).toBe(200);
    await host.settled();

    await desk.post("/decisions", { season, award }, ["decision"]);
    const signing = await waitForEmailedLink(host.url, demoUsers.chairman, "sign", "");
    await anonymous.post(signing, { action: "sign" }, ["shown"]);
    // The API schema marks these fields optional, since they are withheld unless the signature is
    // valid.
    const Published = z.object({
      state: z.literal("published"),
      standing: z.literal("in-force"),
      date: z.string(),
      signer: z.string(),
      subject: z.string(),
      approved: z.object({ by: z.literal("mailed-link") }),
      amendedBy: z.array(z.unknown()),
      awardees: z.array(z.object({ name: z.string() })),
    });
    const decision = await pollUntil(
      "the published decision",
      async () => Published.safeParse(await anonymous.json("/api/v1/decisions/1/2022")).data,
    );
    expect(decision.awardees).toEqual([{ name }]);
  });

  it("opens a vote on some of the nominees without a reason field, and casts a ballot", async () => {
    const season = "co-thi-dua-2022";
    const anonymous = await createClient();
    const listed = await nominate("htx-cong-bang-po-ko", season, "FLAG_VCA");
    const omitted = await nominate("htx-cong-bang-thuan-an", season, "FLAG_VCA");
    for (const { link } of [listed, omitted]) await anonymous.post(link, { answer: "approve" });

    const leader = await createClient(demoUsers.voters["Gia Lai"]);
    const id = stableId("s", "cluster vote");
    const title = "Bình xét Cụm Tây Nguyên";
    const opened = await leader.post(`/sessions/new?season=${season}&body=cluster`, {
      id,
      title,
      nominations: listed.id,
      opensDate: "",
      opensTime: "",
      date: "2022-10-16",
      time: "17:00",
      note: "",
      agenda: "",
      step: "open",
    });
    expect(opened.url).toBe(`${host.url}/sessions/${id}`);
    const ballot = await waitForEmailedLink(host.url, demoUsers.voters["Lâm Đồng"], "ballot", title);
    const receipt = await anonymous.post(ballot, {
      [`choice-${listed.id}`]: "agree",
      step: "cast",
    });
    expect(receipt.url).toContain("receipt=");
  });

  it("proposes to hand over a council seat without a reason field", async () => {
    const administrator = await createClient("quantri@lmhtxvn.example");
    const path = "/registry/roles/lien-minh-htx-viet-nam/council-member";
    const fields = {
      from: "p-hoi-dong-02",
      name: "Lê Thị Mẫu",
      email: "mau@lmhtxvn.example",
    };
    expect((await administrator.post(path, fields)).url).toContain("proposed=");
  });

  it("is redirected from the old sign-in callback to the sign-in page", async () => {
    const response = await (await createClient()).get("/sign-in/callback?code=abc&state=def");
    expect([response.status, response.url]).toEqual([200, `${host.url}/sign-in`]);
  });
});

describe("a client of any release", () => {
  it("finds every released operation, parameter and field in the OpenAPI document", async () => {
    const facts = new Set(openApiFacts(await (await createClient()).json("/api/v1/openapi.json")));
    expect(released.apiFacts.filter((fact) => !facts.has(fact))).toEqual([]);
  });

  it("finds the embedded host's own routes with their fields", async () => {
    const { get, json } = await createClient();
    const keysOf = (value: unknown) => Object.keys(z.looseObject({}).parse(value));
    const firstOf = async (path: string) => z.array(z.unknown()).parse(await json(path))[0];
    const has = (names: string): unknown => expect.arrayContaining(names.split(" "));
    expect((await get("/_local")).status).toBe(200);
    expect((await get("/_local/sign-in")).status).toBe(200);
    expect(await json("/healthz")).toMatchObject({ status: "ok" });
    expect(keysOf(await json("/_local/clock"))).toEqual(has("now offset"));
    expect(keysOf(await json("/_local/endpoints"))).toEqual(has("dynamodb s3 states ses kms"));
    expect(keysOf(await firstOf("/_local/executions"))).toEqual(has("machine name status"));
    expect(keysOf(await firstOf("/_local/mail"))).toEqual(has("id to subject text html at"));
    const advanced = await fetch(`${host.url}/_local/clock`, {
      method: "POST",
      body: JSON.stringify({ advance: "PT1M" }),
    });
    expect(advanced.status).toBe(200);
    const invoked = await fetch(`${host.url}/2015-03-31/functions/VerifyRecord/invocations`, {
      method: "POST",
      body: JSON.stringify({ asked: "99/2022" }),
    });
    expect(await invoked.json()).toMatchObject({ outcome: "not-found" });
  });

  it("pages through the mailbox with `skip` and with `before`", async () => {
    const { json } = await createClient();
    const idsOf = async (query: string) =>
      z
        .array(z.object({ id: z.string() }))
        .parse(await json(`/_local/mail?${query}`))
        .map(({ id }) => id);
    const [first = "", second = "", third = ""] = await idsOf("limit=3");
    expect(await idsOf("skip=1&limit=2")).toEqual([second, third]);
    expect(await idsOf(`before=${first}&limit=2`)).toEqual([second, third]);
    expect(await idsOf("skip=100000")).toEqual([]);
    expect(await json(`/_local/mail/${first}`)).toMatchObject({ id: first });
  });
});
