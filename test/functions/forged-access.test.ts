import * as z from "zod";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { digest, keys } from "../../functions/adapters/dynamodb/keys.ts";
import { systemRandom } from "../../functions/adapters/system.ts";
import { dynamoWorkTable } from "../../functions/adapters/dynamodb/work-table.ts";
import { NotFound } from "../../functions/platform/pure/errors.ts";
import { followLink } from "../../functions/auth/follow-link.ts";
import { product } from "../../infra/local/product.ts";
import type { Link, NewLink } from "../../schemas/link.ts";
import { anId } from "../support/a-session.ts";
import { anAuthenticator } from "../support/an-authenticator.ts";
import { invented } from "../support/invented.ts";
import { storedWorld, type StoredWorld } from "../support/stored-fixture.ts";

/** Somebody who can write every table, and use no key. */
let world: StoredWorld;
let table: ReturnType<typeof dynamoWorkTable>;
const chairman = invented.people.find(({ id }) => id === "chu-tich")!;
const seat = invented.roles.find(({ personId }) => personId === chairman.id)!;
const aLink = (subject: number): NewLink => ({
  purpose: "sign",
  subjectId: anId("d", subject),
  occasion: 1,
  personId: chairman.id,
  role: seat.role,
  organisationId: seat.organisationId,
  email: chairman.email,
  expires: "2022-12-31T00:00:00.000Z",
});
const write = (token: string, link: object) =>
  table.write([{ put: { ...link, ...keys.link(digest(token)) } }]);
const recordOf = async (token: string): Promise<Link> => (await world.links.find(token))!;
const follow = (token: string) => followLink(world)(token, "sign");

beforeAll(async () => {
  world = await storedWorld();
  table = dynamoWorkTable(product.tables.work);
});
afterAll(() => world.close());

describe("a link whose record somebody wrote", () => {
  it("opens nothing with the stamp of another, or once anything in it was changed", async () => {
    const true1 = await world.tokenOf(aLink(1));
    await expect(follow(true1)).resolves.toMatchObject({ outcome: "live" });
    const record = await recordOf(true1);
    const forged = systemRandom.token();
    await write(forged, record);
    await expect(follow(forged)).rejects.toThrow(NotFound);
    await write(forged, { ...record, hash: digest(forged) });
    await expect(follow(forged)).rejects.toThrow(NotFound);
    await write(true1, { ...record, subjectId: anId("d", 2) });
    await expect(follow(true1)).rejects.toThrow(NotFound);
  });

  it("tells nobody where to write to", async () => {
    await world.tokenOf(aLink(4));
    const [own] = await world.links.open(anId("d", 4), "sign");
    expect(own?.email).toBe(chairman.email);
    const forged = { ...own!, hash: digest("forged"), email: "somebody@else.example" };
    const { stamp: _stamp, ...bare } = forged;
    for (const written of [forged, bare]) {
      const { subjectId, purpose, personId, hash } = written;
      const listed = { ...keys.ownLink(subjectId, purpose, personId, hash), ...written };
      await table.write([{ put: listed }, { put: { ...written, ...keys.link(hash) } }]);
      await expect(world.links.open(subjectId, purpose)).resolves.toEqual([own]);
    }
  });

  it("does nothing without a stamp, but brings its reader another at the own address, once", async () => {
    const old = systemRandom.token();
    const link = { ...aLink(3), hash: digest(old), issuedAt: "2022-10-09T00:00:00.000Z" };
    await write(old, link);
    const before = world.mails.length;
    await expect(follow(old)).resolves.toMatchObject({ outcome: "dead", why: "resent" });
    await follow(old);
    const sent = world.mails.slice(before);
    expect(sent.map(({ to }) => to.email)).toEqual([chairman.email]);
    const token = /\/sign\/([\w-]{43})/.exec(sent[0]!.text)![1]!;
    await expect(follow(token)).resolves.toMatchObject({
      outcome: "live",
      link: { subjectId: link.subjectId, expires: link.expires },
    });

    await write(old, { ...link, email: "somebody@else.example" });
    await expect(follow(old)).resolves.toMatchObject({ outcome: "dead", why: "address-changed" });
    expect(world.mails).toHaveLength(before + 1);
  });
});

describe("a passkey whose record somebody wrote", () => {
  const rowOf = (personId: string, id: string) =>
    table.get(z.looseObject({}), keys.passkey(personId, id));
  const put = (personId: string, id: string, row: object | undefined) =>
    table.write([{ put: { ...row, ...keys.passkey(personId, id) } }]);
  const added = async (personId: string) => {
    const phone = anAuthenticator();
    const owner = { personId, name: "Điện thoại" };
    await expect(world.passkeys.add(owner, phone.makes("made"), "made")).resolves.toBe(true);
    return { phone, row: await rowOf(personId, phone.id) };
  };
  /** Whom it lets in, where it says itself whose it is. */
  const opens = async (phone: ReturnType<typeof anAuthenticator>, personId: string) =>
    (await world.passkeys.prove(undefined, phone.answers("now", undefined, personId), "now"))
      ?.personId;

  it("counts for the person and the key that it was made for, and no others", async () => {
    const [thief, owner] = [await added("admin"), await added(chairman.id)];
    await expect(opens(thief.phone, "admin")).resolves.toBe("admin");
    const { stamp: _stamp, ...bare } = thief.row!;
    for (const written of [thief.row, { ...thief.row, personId: chairman.id }, bare]) {
      await put(chairman.id, thief.phone.id, written);
      await expect(opens(thief.phone, chairman.id)).resolves.toBeUndefined();
    }
    await put(chairman.id, owner.phone.id, { ...owner.row, publicKey: thief.row?.["publicKey"] });
    await expect(world.passkeys.of(chairman.id)).resolves.toEqual([]);
  });

  it("does not come back by its old row once it was removed", async () => {
    const { phone, row } = await added("desk");
    await world.passkeys.remove(await world.passkeys.of("desk"));
    await put("desk", phone.id, row);
    await expect(opens(phone, "desk")).resolves.toBeUndefined();
  });
});

describe("a sign-in whose record somebody wrote", () => {
  it("lets nobody in, with the stamp of another, changed, or without any", async () => {
    const own = await world.webSessions.start(invented.people[1]!);
    const record = await world.webSessions.find(own);
    expect(record).toMatchObject({ personId: invented.people[1]!.id });
    const forged = systemRandom.token();
    const { stamp: _stamp, ...bare } = record!;
    for (const written of [
      record,
      { ...record, hash: digest(forged) },
      { ...bare, hash: digest(forged), personId: chairman.id, email: chairman.email },
    ]) {
      await table.write([{ put: { ...written, ...keys.webSession(digest(forged)) } }]);
      await expect(world.webSessions.find(forged)).resolves.toBeUndefined();
    }
  });

  it("lets nobody in by a code that was put there, or made out to somebody else", async () => {
    const way = { email: "lan@kontum.example", returnTo: "/", expires: "2022-12-31T00:00:00.000Z" };
    await world.webSessions.keepWay("own", way);
    const record = await table.get(z.looseObject({}), keys.wayIn(digest("own")));
    await table.write([{ put: { ...record, ...keys.wayIn(digest("forged")) } }]);
    await expect(world.webSessions.takeWay("forged")).resolves.toBeUndefined();
    await table.write([
      { put: { ...record, ...keys.wayIn(digest("own")), email: chairman.email } },
    ]);
    await expect(world.webSessions.takeWay("own")).resolves.toBeUndefined();
    await table.write([{ put: { ...record, ...keys.wayIn(digest("own")) } }]);
    await expect(world.webSessions.takeWay("own")).resolves.toEqual(way);
  });
});
