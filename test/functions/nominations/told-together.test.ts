import { afterAll, beforeAll, expect, it } from "vitest";
import { keys } from "../../../functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "../../../functions/adapters/dynamodb/work-table.ts";
import { product } from "../../../infra/local/product.ts";
import { MailRecord, type Mail } from "../../../schemas/mail.ts";
import { deskWorld } from "../../support/desk-fixture.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeAll(async () => {
  world = await deskWorld();
  await world.nominate(1);
});
afterAll(() => world.close());

const aMail = (id: string): Mail => ({
  id,
  kind: "reminder",
  subject: "Nhắc",
  text: "Nhắc.",
  html: "<p>Nhắc.</p>",
  about: [],
  to: { personId: "lan", name: "Lan", email: "lan@kontum.example" },
});
const kept = (id: string) => dynamoWorkTable(product.tables.work).get(MailRecord, keys.mail(id));

it("a change and what people are told of it are written together, or neither is", async () => {
  const before = await world.nomination(1);
  const change = (id: string) =>
    world.nominations.save({ before, after: before, events: [], mails: [aMail(id)] });
  await change("told-in-time");
  await expect(change("told-too-late")).rejects.toMatchObject({ name: "StaleWrite" });
  expect(await kept("told-in-time")).toMatchObject({
    state: "pending",
    waiting: { text: "Nhắc." },
  });
  expect(await kept("told-too-late")).toBeUndefined();
});
