import { afterEach, beforeEach, expect, it } from "vitest";
import { loadRegistry } from "../../../../functions/registry/load/load-registry.ts";
import { enterCode } from "../../../../functions/auth/sign-in/enter-code.ts";
import { RegistryFile } from "../../../../schemas/registry-file.ts";
import { aVisit } from "../../../support/a-request.ts";
import { invented } from "../../../support/invented.ts";
import { storedWorld } from "../../../support/stored-fixture.ts";

let world: Awaited<ReturnType<typeof storedWorld>>;
const nobody = RegistryFile.parse({ organisations: invented.organisations });
beforeEach(async () => {
  world = await storedWorld(nobody);
});
afterEach(() => world.close());

const appoint = (firstAdministrator: string) =>
  loadRegistry(world)({ ...RegistryFile.parse({}), firstAdministrator });
const administrators = async () =>
  (await world.registry.holdersOfRole("administrator", world.clock.now().slice(0, 10))).map(
    ({ person }) => person.email,
  );
const follow = (method: "GET" | "POST") => {
  const code = /code=([\w-]{43})\s/.exec(world.mails[0]?.text ?? "")?.[1] ?? "";
  const fields = new URLSearchParams({ code });
  return enterCode(world)(aVisit({ method, path: "/sign-in/code", query: fields, form: fields }));
};

it("the first administrator of an empty system is let in by a mailed link, once, in any browser", async () => {
  await appoint("first@vca.example");
  expect(await administrators()).toEqual(["first@vca.example"]);
  expect(world.mails.map(({ to }) => to.email)).toEqual(["first@vca.example"]);
  const looked = await follow("GET");
  expect([looked.status, looked.cookies]).toEqual([200, undefined]);
  const entered = await follow("POST");
  expect([entered.status, entered.headers?.["location"]]).toEqual([303, "/registry"]);
  expect((await follow("POST")).status).toBe(422);
});

it("whoever was named is mailed again, also after the link has expired, until somebody has come in by it", async () => {
  await appoint("first@vca.example");
  world.setNow("2022-10-20T03:00:00.000Z");
  expect((await follow("POST")).status).toBe(422);
  world.mails.length = 0;
  await appoint("second@vca.example");
  expect(world.mails).toEqual([]);
  await appoint("first@vca.example");
  expect(world.mails.map(({ to }) => to.email)).toEqual(["first@vca.example"]);
  expect((await follow("POST")).status).toBe(303);
  await appoint("first@vca.example");
  expect(world.mails).toHaveLength(1);
  expect(await administrators()).toEqual(["first@vca.example"]);
});

it("naming one again, or another one, gives nobody power, not even when the first has left", async () => {
  await appoint("first@vca.example");
  await follow("POST");
  const log = await world.seatChanges.log();
  await appoint("first@vca.example");
  await appoint("second@vca.example");
  expect(await world.seatChanges.log()).toEqual(log);
  const [seat] = await world.registry.seatsAt("lien-minh-htx-viet-nam");
  await world.registry.load(
    RegistryFile.parse({ ...nobody, roles: [{ ...seat, until: "2022-10-10" }] }),
  );
  world.setNow("2022-10-12T03:00:00.000Z");
  await appoint("second@vca.example");
  expect(await administrators()).toEqual([]);
  expect(world.mails).toHaveLength(1);
});

it("the log of seats tells who it was, as of any seat that a file fills", async () => {
  await appoint("first@vca.example");
  const log = await world.seatChanges.log();
  expect(log.at(-1)).toMatchObject({
    kind: "loaded",
    facts: { seats: expect.stringContaining("first@vca.example") as string },
  });
});
