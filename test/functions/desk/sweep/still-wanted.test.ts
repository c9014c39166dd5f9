import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { stillWanted } from "../../../../functions/desk/sweep/still-wanted.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import type { Mail } from "../../../../schemas/mail.ts";
import { reviewVisit } from "../../../support/a-request.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";
import { invented } from "../../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
let asked: Mail;

beforeEach(async () => {
  world = await deskWorld();
  await world.nominate(1);
  asked = world.mails.find(({ kind }) => kind === "daily")!;
});
afterEach(() => world.close());

describe("a mail that was held up", () => {
  it("leaves as it was written while somebody waits for its reader", async () => {
    expect(await stillWanted(world)(asked)).toEqual(asked);
  });

  it("does not leave once somebody has answered", async () => {
    await reviewDossier(world)(reviewVisit(world.tokens("lan")[0]!, { answer: "approve" }));
    expect(await stillWanted(world)(asked)).toBeUndefined();
  });

  it("does not leave once the nomination is with somebody else, or over", async () => {
    const before = await world.nomination(1);
    const holder = { role: "desk", organisationId: "vca" } as const;
    const passed = await world.nominations.save({
      before,
      after: { ...before, holder },
      events: [],
    });
    expect(await stillWanted(world)(asked)).toBeUndefined();
    const after = { ...before, state: "closed" as const, version: passed.version };
    await world.nominations.save({ before: passed, after, events: [] });
    expect(await stillWanted(world)(asked)).toBeUndefined();
  });

  it("goes to the address that its reader has by now", async () => {
    const people = invented.people.filter(({ id }) => id === "lan");
    const email = "lan.moi@kon-tum.example";
    await world.registry.load({ ...invented, people: people.map((one) => ({ ...one, email })) });
    const wanted = await stillWanted(world)(asked);
    expect([wanted?.to.email, wanted?.link?.email]).toEqual([email, email]);
  });

  it("reminds nobody of a dossier that was sent in again", async () => {
    const { link: _none, ...reminder } = { ...asked, kind: "reminder" as const };
    expect(await stillWanted(world)(reminder)).toBeUndefined();
  });
});
