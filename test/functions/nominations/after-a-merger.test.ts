import { afterEach, beforeEach, expect, it } from "vitest";
import { NotFound } from "../../../functions/platform/pure/errors.ts";
import type { Viewer } from "../../../functions/platform/pure/page-context.ts";
import { findReadable } from "../../../functions/nominations/find-nomination.ts";
import { anId } from "../../support/a-session.ts";
import { deskWorld } from "../../support/desk-fixture.ts";
import { signedIn } from "../../support/invented.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
beforeEach(async () => {
  world = await deskWorld();
});
afterEach(() => world.close());

const heir = (id: string, from: string, ...predecessors: string[]) =>
  world.registry.merge(
    {
      id,
      kind: "provincial-alliance",
      name: id,
      province: id,
      from,
      predecessors,
      sample: false,
    },
    { actor: { kind: "system" }, facts: {} },
  );
const reviewerOf = (organisationId: string): Viewer => {
  const { person, seats } = signedIn("binh");
  return { person, seats: seats.map((seat) => ({ ...seat, organisationId })) };
};

it("a closed nomination stays with its alliance, and is read by who reviews for the one in its place", async () => {
  const nomination = await world.nominate(1);
  await world.nominations.save({
    before: nomination,
    after: { ...nomination, state: "closed" },
    events: [],
  });
  await heir("lm-moi", "2022-08-01", "lm-gia-lai", "lm-kon-tum");
  await heir("lm-moi-hon", "2022-09-01", "lm-moi", "lm-dak-lak");
  const read = async (viewer: Viewer) => (await findReadable(world)(viewer, anId("n", 1))).state;
  expect(await read(reviewerOf("lm-moi"))).toBe("closed");
  expect(await read(reviewerOf("lm-moi-hon"))).toBe("closed");
  await expect(read(reviewerOf("lm-lam-dong"))).rejects.toThrow(NotFound);
  await expect(read(signedIn("khac"))).rejects.toThrow(NotFound);
});
