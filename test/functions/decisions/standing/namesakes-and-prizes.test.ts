// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { showRegister } from "#functions/tracking/award-register/show-register.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { type Act, type Reader, testActsAgainstReaders } from "#test/support/acts-and-readers.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { createNationalWorld, type NationalWorld } from "./national-world.ts";
import { createTitlesWorld, type TitlesWorld } from "./titles-world.ts";

const person = { kind: "individual", name: "Lê Văn An", organisationId: "htx-po-ko" } as const;

describe.each<[string, Nominee, Nominee]>([
  ["the marked", { ...person, position: "Thủ quỹ", namesake: "Thủ quỹ" }, { ...person, position: "Lái xe" }],
  ["the unmarked", { ...person, position: "Thủ quỹ" }, { ...person, position: "Lái xe", namesake: "Lái xe" }],
])("%s of two namesakes", (_, followed, other) => {
  let world: NationalWorld;
  beforeAll(async () => {
    world = await createNationalWorld();
  });
  afterAll(() => world.deps.close());

  // A reader cannot cite these acts, so the label itself must be up to date, also once the award is revoked.
  const anAct = (name: string, post: string, perform: () => Promise<unknown>): Act<NationalWorld> => ({
    name,
    perform: async () => {
      await perform();
      return { citations: [], ...(post !== "" && { facts: { label: `Lê Văn An (${post})` } }) };
    },
  });
  const register = (name: string, query: () => string): Reader<NationalWorld> => ({
    name,
    states: ["label"],
    ended: "cites",
    read: async ({ deps }) => {
      const request = aSignedInRequest(signedInAs("lan"), { query: new URLSearchParams(query()) });
      return parsePage(await showRegister(deps, request)).text;
    },
  });

  testActsAgainstReaders({
    getWorld: () => world,
    acts: [
      anAct("the grant", "Thủ quỹ", () => world.grant(followed, other)),
      anAct("a corrected post", "Kế toán", () => world.amend("correct", [2], { kind: "Kế toán" })),
      anAct("the revocation", "", () => world.amend("revoke", [2])),
    ],
    readers: [
      register("the register of the year", () => "year=2022"),
      register("the register of the unit", () => "unit=htx-po-ko"),
      register("the register of the decision", () => `decision=${world.decisions[0]!.id}`),
    ],
    totals: [],
  });
});

describe("the sum that a revocation recovers", () => {
  const nominee = { ...person, position: "Kế toán", organisationId: "htx-quy-anh" };
  const titles = { lower: "WORKER_ADV", higher: "FIGHTER_BASE" } as const;
  type Title = keyof typeof titles;

  const readSum = (text: string) => Number(/nếu đã chi đủ: ([\d.]+) đồng/u.exec(text)?.[1]?.replaceAll(".", ""));
  const readRecovered = async ({ deps, ask }: TitlesWorld, { id }: Decision) =>
    readSum(parsePage(await showDecision(deps, ask({ id }))).text);

  async function start() {
    const world = await createTitlesWorld();
    onTestFinished(() => world.deps.close());
    return world;
  }

  // The prizes are 760,000 and 2,530,000 đồng.
  it.each([
    ["+lower +higher -higher", [1_770_000]],
    ["+higher +lower -higher", [1_770_000]],
    ["+lower +higher -lower", [0]],
    ["+higher +lower -lower", [0]],
    ["+lower +higher -higher -lower", [1_770_000, 760_000]],
    ["+lower +higher -lower -higher", [0, 2_530_000]],
    ["+higher -higher +lower", [2_530_000]],
  ])("is the same after every later act, for %s", async (acts, expected) => {
    const world = await start();
    const granted = new Map<string, Decision>();
    const revocations: Decision[] = [];
    for (const act of acts.split(" ")) {
      const title = act.slice(1) as Title;
      if (act.startsWith("+")) granted.set(title, await world.grant(titles[title], nominee));
      else revocations.push(await world.revoke(granted.get(title)!));
    }
    expect(await Promise.all(revocations.map((one) => readRecovered(world, one)))).toEqual(expected);
  });

  it("is shown to the revocation's signer", async () => {
    const world = await start();
    await world.grant(titles.lower, nominee);
    const draft = await world.deps.draftAmendment(await world.grant(titles.higher, nominee), "revoke");
    const { text } = await world.deps.presentToSigner(draft);
    expect(readSum(text)).toBe(1_770_000);
    expect(text).toContain("không phải 2.530.000 đồng");
  });
});
