// @module-tag premerge

import { afterEach, describe, expect, it } from "vitest";
import { resolveLink } from "#functions/auth/resolve-link.ts";
import { enterCode } from "#functions/auth/sign-in/enter-code.handler.ts";
import { requestSignInCode } from "#functions/auth/sign-in/request-sign-in-code.handler.ts";
import { signInCodeMail } from "#functions/auth/sign-in/sign-in.mails.ts";
import { redeemVerificationCode, sendVerificationCode } from "#functions/auth/verify-email.ts";
import { followUpOnCorrection, saveCorrection } from "#functions/registry/people/correct-record.ts";
import { finishAddressChange } from "#functions/registry/people/finish-address-change.ts";
import { nameDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { aBloc, blocFixture, type BlocFixture, range } from "#test/support/bloc-fixture.ts";

let deps: BlocFixture;
afterEach(() => deps.close());

const voterId = "can-bo-2";
const email = "can-bo-2@mau.example";
const loadVoter = async () => (await deps.registry.findPerson(voterId))!;

function waitAMinute() {
  deps.setNow(addSeconds(deps.clock.now(), 60));
}

async function openVote() {
  deps = await blocFixture({ blocs: [aBloc(1, range(1, 5))], seats: [["officer", "mau-3", "pho-3", "2021-01-01"]] });
  await deps.nominate(1);
  await deps.openVote("lan", [1]);
}

async function saveAddress(id: string, address: string) {
  waitAMinute();
  const was = (await deps.registry.findPerson(id))!;
  const occasion = deps.hasher(deps.clock.now()).slice(0, 16);
  const correction = { was, now: { ...was, email: address }, by: "Y Lan", reason: "Đổi thư", occasion };
  await saveCorrection(deps, correction, { actor: { kind: "system" } });
  return correction;
}

const changeAddress = async (address: string) => followUpOnCorrection(deps, await saveAddress(voterId, address));

async function changeAddressAndBack() {
  await changeAddress("tam@mau.example");
  await changeAddress(email);
}

async function loadUnchangedEntry() {
  waitAMinute();
  const { name } = await loadVoter();
  await deps.importRegistryFile(RegistryFile.parse({ people: [{ id: voterId, name, email }] }));
}

const resolveBallotLinks = (id: string) =>
  Promise.all(deps.mailedTokens("ballot", id).map((token) => resolveLink(deps, token, "ballot")));

function postNewestCode(setCookies: readonly { name: string; value: string }[] = []) {
  const code = /\d{4}-\d{4}/u.exec(deps.mails.at(-1)!.text)![0];
  const cookies = Object.fromEntries(setCookies.map(({ name, value }) => [name, value]));
  return aPageRequest({ method: "POST", form: new URLSearchParams({ code }), cookies });
}

/** Each obtains a credential, and returns a function that tells whether it works. */
const credentials: Record<string, () => Promise<() => Promise<boolean>>> = {
  "an emailed link": () => {
    const token = deps.mailedTokens("ballot", voterId).at(-1)!;
    return Promise.resolve(async () => (await resolveLink(deps, token, "ballot")).outcome === "live");
  },
  "a sign-in code": async () => {
    const reply = await requestSignInCode(deps, aPageRequest({ method: "POST", form: new URLSearchParams({ email }) }));
    const request = postNewestCode(reply.cookies);
    return async () => (await enterCode(deps, request)).status === 303;
  },
  "a code to join, which signs in too": async () => {
    const voter = await loadVoter();
    const sent = await sendVerificationCode(deps, "join", aPageRequest({}), { email, returnTo: "/" }, (id, expires) =>
      signInCodeMail(id, voter, { publicUrl: deps.publicUrl, expires }),
    );
    const request = postNewestCode(sent.outcome === "sent" ? sent.cookies : []);
    return async () => (await redeemVerificationCode(deps, "join", request)) !== "code";
  },
};

describe.each(Object.entries(credentials))("%s", (_name, obtain) => {
  it("stays ended when the address is changed back", async () => {
    await openVote();
    const works = await obtain();
    // Without the follow-up, whose new link would replace the old one anyway.
    await saveAddress(voterId, "tam@mau.example");
    await saveAddress(voterId, email);
    expect(await works()).toBe(false);
  });

  it("works if it was issued after the change, also once the registry file is loaded again", async () => {
    await openVote();
    await changeAddressAndBack();
    const works = await obtain();
    await loadUnchangedEntry();
    expect(await works()).toBe(true);
  });

  it("outlasts a change of letter case", async () => {
    await openVote();
    const works = await obtain();
    await changeAddress("Can-Bo-2@mau.example");
    expect(await works()).toBe(true);
  });
});

it.each([voterId, "pho-3"])("sends %s a new link if the address went back before any had left", async (id) => {
  await openVote();
  const session = (await deps.sessions.find(deps.sessionId))!;
  const member = session.electorate.find(({ personId }) => personId === "can-bo-3")!;
  await nameDeputy(deps, session, member, { name: "Người pho-3", position: "Phó", email: "pho-3@mau.example" });

  const corrections = [await saveAddress(id, "tam@mau.example"), await saveAddress(id, `${id}@mau.example`)];
  for (const { was } of corrections) await finishAddressChange(deps, id, was.email);

  expect(await resolveBallotLinks(id)).toMatchObject([{ why: "address-changed" }, { outcome: "live" }]);
});
