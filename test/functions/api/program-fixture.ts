import { onTestFinished } from "vitest";
import { listDraftOperations } from "#functions/api/drafts/handle-draft-request.handler.ts";
import { loadKeyCaller } from "#functions/api/keys/load-key-caller.ts";
import { manageApiKeys } from "#functions/api/keys/manage-api-keys.handler.ts";
import type { Caller } from "#functions/api/operation.ts";
import { handleApiRequest } from "#functions/api/serve-operations.ts";
import { apiSecretPattern } from "#schemas/auth/api-key.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

export type ProgramFixture = Awaited<ReturnType<typeof programFixture>>;

/** The real stores, with the page of keys and the API's drafts. */
export async function programFixture(intercept?: DatabaseInterceptor) {
  const deps = await storedFixture(sampleRegistry, intercept);
  onTestFinished(deps.close);

  const askKeys = async (personId: string, form?: Record<string, string>) => {
    const post = form && ({ method: "POST", form: new URLSearchParams(form) } as const);
    const seats = await deps.registry.listSeatsByPerson(personId, toLocalDate(deps.clock.now()));
    const request = aSignedInRequest({ ...signedInAs(personId), seats }, { cookies: { session: personId }, ...post });
    return parsePage(await manageApiKeys(deps, request));
  };
  const makeKey = async (personId: string, form: Record<string, string> = {}) => {
    const { html } = await askKeys(personId, { name: "Kế toán", days: "30", maySubmit: "yes", ...form });
    return apiSecretPattern.exec(html)?.[0] ?? "";
  };
  /** `as` is a key's secret, or somebody with a cookie. A body makes it a POST. */
  const call = async (as: Caller | string, path: string, body?: unknown, contentType = "application/json") => {
    const reply = await handleApiRequest(listDraftOperations(deps))({
      method: body === undefined ? "GET" : "POST",
      path: `api/v1${path}`.split("/"),
      query: new URLSearchParams(),
      body: { contentType, bytes: Buffer.from(typeof body === "string" ? body : JSON.stringify(body ?? "")) },
      viewer: () => (typeof as === "string" ? loadKeyCaller(deps, as) : Promise.resolve(as)),
    });
    return { ...reply, json: JSON.parse(String(reply.body)) as Record<string, unknown> };
  };
  return Object.assign(deps, { askKeys, makeKey, call });
}
