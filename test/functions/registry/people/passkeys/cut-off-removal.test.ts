import { parse } from "node-html-parser";
import { afterEach, beforeEach, expect, it } from "vitest";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsRecordSigner, kmsRecordVerifierLoader } from "#functions/adapters/kms/kms-record-signing.ts";
import type { LockedMarks } from "#functions/adapters/s3/s3-locked-marks.ts";
import { webauthnPasskeys } from "#functions/adapters/webauthn-passkeys.ts";
import { signInWithPasskey } from "#functions/auth/sign-in/sign-in-with-passkey.handler.ts";
import { managePasskeys } from "#functions/registry/people/passkeys/manage-passkeys.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anAuthenticator } from "#test/support/an-authenticator.ts";
import { marksInMemory } from "#test/support/bucket-in-memory.ts";
import { captureLog } from "#test/support/captured-log.ts";
import { cutOff, listQueuedRecipients } from "#test/support/cut-off.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { seatChangeDriver } from "../../seat-change-fixture.ts";

type Authenticator = ReturnType<typeof anAuthenticator>;

const personId = "chu-tich";
let deps: StoredFixture;
let isBucketDown: boolean;
let lost: Authenticator;
let kept: Authenticator;
let restoreTables: () => void;

beforeEach(async () => {
  deps = await storedFixture();
  captureLog();
  isBucketDown = false;
  const marks = marksInMemory();
  const add: LockedMarks["add"] = (...mark) =>
    isBucketDown ? Promise.reject(new Error("no answer")) : marks.add(...mark);
  const passkeys = webauthnPasskeys(dynamoWorkTable(localConfig.tables.work), deps.clock, deps.publicUrl, {
    sign: kmsRecordSigner(localConfig.keys.access),
    check: kmsRecordVerifierLoader(localConfig.keys.access),
    removals: { ...marks, add },
  });
  Object.assign(deps, { passkeys });

  [lost, kept] = [anAuthenticator(), anAuthenticator()];
  await passkeys.register({ personId, name: "Điện thoại" }, lost.register("made"), "made");
  await passkeys.register({ personId, name: "Máy tính" }, kept.register("made"), "made");
  restoreTables = deps.keepTables();
});
afterEach(() => deps.close());

const cookies = { session: "cookie" };
const post = (fields: Record<string, string>) =>
  managePasskeys(
    deps,
    aSignedInRequest(signedInAs(personId), { method: "POST", cookies, form: new URLSearchParams(fields) }),
  );
const readChallenge = ({ body }: { body?: unknown }) =>
  parse(String(body)).querySelector("[data-challenge]")?.getAttribute("data-challenge") ?? "";
const loadChallenge = async () =>
  readChallenge(await managePasskeys(deps, aSignedInRequest(signedInAs(personId), { cookies })));
const listNames = async () => (await deps.passkeys.listByPerson(personId)).map(({ name }) => name);

async function removeWithoutMark() {
  const proof = kept.authenticate(await loadChallenge());
  isBucketDown = true;
  await expect(post({ act: "remove", id: lost.id, proof })).rejects.toThrow("no answer");
  isBucketDown = false;
}

async function approveAndDie() {
  await post({ act: "ask", reason: "Mất điện thoại." });
  deps.setNow("2022-10-11T03:00:00.000Z");
  await cutOff(deps, "seatChanges.save", (dying) => seatChangeDriver(dying).answer("admin", "agreed"));
}

async function signIn(device: Authenticator) {
  const page = await signInWithPasskey(deps, aPageRequest());
  const { name, value } = page.cookies![0]!;
  const challenge = readChallenge(page);
  const form = new URLSearchParams({ challenge, proof: device.authenticate(challenge, undefined, personId) });
  return signInWithPasskey(deps, aPageRequest({ method: "POST", form, cookies: { [name]: value } }));
}

it("disables a passkey and queues its notice before it writes the permanent mark", async () => {
  await removeWithoutMark();
  expect(await listNames()).toEqual(["Máy tính"]);
  expect(await listQueuedRecipients("passkeys-changed")).toEqual([personId]);
});

it.each([
  ["signs in with another passkey", () => signIn(kept)],
  ["sends the form again", () => post({ act: "remove", id: lost.id })],
])("writes a missing mark when the owner %s", async (_case, act) => {
  await removeWithoutMark();
  expect((await act()).status).toBe(303);
  restoreTables();
  expect(await listNames()).toEqual(["Máy tính"]);
});

it("lets the owner sign in although the mark still cannot be written", async () => {
  await removeWithoutMark();
  isBucketDown = true;
  expect((await signIn(kept)).status).toBe(303);
});

it.each([
  ["the approver answers again", () => seatChangeDriver(deps).answer("admin", "agreed")],
  [
    "the owner adds a new passkey",
    async () => post({ act: "add", name: "Mới", made: anAuthenticator().register(await loadChallenge()) }),
  ],
])("writes the missing marks of an approved removal when %s", async (_case, act) => {
  await approveAndDie();
  await act();
  restoreTables();
  expect(await listNames()).toEqual([]);
});
