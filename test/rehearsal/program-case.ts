import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { DraftResponse, UploadResponse } from "#functions/api/drafts/draft-operations.ts";
import { pollUntil, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { makeApiKey } from "#infra/scenarios/demo/steps/api-key.ts";
import { officerOf } from "#test/browser/support/cooperatives.ts";
import type { SeasonHost } from "#test/journeys/support/season-host.ts";
import { accepted } from "./cases.ts";

const unit = "htx-nam-yang";

/** An officer makes a key, her program submits a dossier with it, and she revokes it. */
export async function playProgram({ url }: Pick<SeasonHost, "url">): Promise<void> {
  const browser = await signedInBrowser(url, officerOf(unit));
  const key = await makeApiKey(browser, { name: "Phần mềm kế toán", days: "30", maySubmit: "yes" });
  const headers = { authorization: `Bearer ${key}`, "content-type": "application/json" };
  const call = async (path: string, body?: object): Promise<unknown> => {
    const post = body && { method: "POST", body: JSON.stringify(body) };
    const response = await fetch(`${url}/api/v1${path}`, { headers, ...post });
    if (!response.ok) throw new Error(`${path} responded with ${await response.text()}`);
    return response.json();
  };

  const nominee = { who: "person", personName: "Rơ Lan Máy", position: "Kế toán" };
  const created = await call("/drafts", { externalId: "1", season: "dot-xuat-2022", award: "MERIT_CHAIR", ...nominee });
  const draft = `/drafts/${DraftResponse.parse(created).id}`;
  await call(draft, { merit: "Đưa sổ sách lên phần mềm" });
  for (const { slot, fileName, bytes } of readSampleDossier(unit, "MERIT_CHAIR"))
    await upload(UploadResponse.parse(await call(`${draft}/uploads`, { slot, name: fileName })), bytes);
  const { version } = await pollUntil("the checks", async () => {
    const read = DraftResponse.parse(await call(draft));
    return read.checking.length === 0 ? read : undefined;
  });
  await call(`${draft}/submit`, { version });
  await call("/nominations");

  const list = await browser.open("/api-keys");
  const revoke = sha256Hex(key);
  const isKeyItem = ({ action, fields }: (typeof list.forms)[number]) =>
    action.endsWith("/api-keys") && !fields.has("salt");
  accepted(await browser.send(list, isKeyItem, { revoke }));
  const { status } = await fetch(`${url}/api/v1/nominations`, { headers });
  if (status !== 401) throw new Error(`A revoked key got ${status}`);
}

async function upload({ url, fields }: UploadResponse, bytes: Uint8Array): Promise<void> {
  const body = new FormData();
  for (const [name, value] of Object.entries(fields)) body.set(name, value);
  body.set("file", new Blob([Uint8Array.from(bytes)]));
  const response = await fetch(url, { method: "POST", body });
  if (response.status !== 204)
    throw new Error(`The upload responded with ${response.status}: ${await response.text()}`);
}
