// @module-tag premerge

import { describe, expect, it } from "vitest";
import { findPreviousFormat, planUpgrade, stackPolicy } from "#infra/aws/deployment/plan-upgrade.ts";
import {
  readResources,
  readSynthesisedResources,
  type Resource,
  type StackResources,
} from "#infra/aws/deployment/stack-resources.ts";
import { routesConflict } from "#infra/routing/gateway-routes.ts";
import { releasedTemplates, releaseNames } from "./released-stacks.ts";
import { synthesiseStacks } from "./synthesise-stacks.ts";

const read = ({ files }: ReturnType<typeof synthesiseStacks>) =>
  readSynthesisedResources("suy-ton", (name) => Promise.resolve(files[name]!));

const readRelease = (name: string) => {
  const { main, nested } = releasedTemplates(name);
  return readResources(main, () => Promise.resolve(nested));
};

const current = await read(synthesiseStacks());
const prepared = {
  routes: await read(synthesiseStacks({ upgrade: { preparation: "routes", previousFormat: 2 } })),
  keys: await read(synthesiseStacks({ upgrade: { preparation: "keys" } })),
};
const oneStepReleases = [
  "e19b15c0",
  "95849a09",
  "0a0aa7df",
  "67d40186",
  "15530fef",
  "4f6e4f24",
  "05fc4d69",
  "be31a22d",
  "5009822e",
  "fc4c9f14",
  "5f708902",
  "39da517b",
  "5c670c59",
  "d97e5c19",
  "c31de4e1",
  "4ef3bcd4",
  "248caf88",
  "ea0a8ec3",
  "84473611",
];
const oneDeployment = { obstacles: [] };

const routeKeys = (resources: StackResources) =>
  [...resources].flatMap(([id, { Properties }]) =>
    typeof Properties["RouteKey"] === "string" ? [{ id, key: Properties["RouteKey"] }] : [],
  );

describe("an upgrade to this template", () => {
  it.each(releaseNames)("from %s loses nothing, and each of its deployments is safe", async (name) => {
    const released = await readRelease(name);
    const { obstacles, twoSteps } = planUpgrade(released, current);
    expect(obstacles).toEqual([]);
    const between = twoSteps ? prepared[twoSteps.preparation] : current;
    expect(planUpgrade(released, between)).toEqual(oneDeployment);
    expect(planUpgrade(between, current)).toEqual(oneDeployment);
  });

  it("from a later data format is refused, naming the version to install", () => {
    const later = { Revision: "99.20", Input: '{"version":"9.1.0"}' };
    const deployed = new Map(
      [...current].map(([id, resource]) => [
        id,
        id.startsWith("MigrationRun") ? { ...resource, Properties: later } : resource,
      ]),
    );
    expect(planUpgrade(deployed, current).obstacles).toEqual([
      expect.stringContaining("install suy-ton 9.1.0 or later"),
    ]);
  });

  it.each(oneStepReleases)("from %s takes one deployment", async (name) => {
    expect(planUpgrade(await readRelease(name), current)).toEqual(oneDeployment);
  });

  it.each(["24cf0d7", ...oneStepReleases])("from %s moves no route to another logical id", async (name) => {
    const old = new Map(routeKeys(await readRelease(name)).map(({ id, key }) => [key, id]));
    const kept = routeKeys(current).filter(({ key }) => old.has(key));
    expect(kept.length).toBeGreaterThan(10);
    expect(kept.filter(({ id, key }) => old.get(key) !== id)).toEqual([]);
  });

  it("from 24cf0d7 adds the keys in a deployment that writes no data", async () => {
    expect(planUpgrade(await readRelease("24cf0d7"), current).twoSteps?.preparation).toBe("keys");
    const ids = [...prepared.keys.keys()];
    expect(ids.filter((id) => /^(Migration|Registry|FirstAdministrator)/u.test(id))).toEqual([]);
    expect(ids.filter((id) => id.startsWith("Keys"))).toHaveLength(6);
  });

  it("tells the migration which format the stack had, also after the first of two steps", async () => {
    const stacks = await Promise.all(["24cf0d7", "4440dd9a", "4dd13232"].map(readRelease));
    expect([...stacks, prepared.keys, prepared.routes].map(findPreviousFormat)).toEqual([
      1,
      2,
      undefined,
      1,
      undefined,
    ]);
    const [, migration] = [...prepared.routes].find(([id]) => id.startsWith("MigrationRun"))!;
    expect(JSON.parse(String(migration.Properties["InputOnCreate"]))).toMatchObject({
      firstUpgrade: false,
      previousFormat: 2,
    });
  });

  it("from itself takes one deployment", () => {
    expect(planUpgrade(current, current)).toEqual(oneDeployment);
  });
});

/** The current stack with the first resource whose id starts with `prefix` changed or removed. */
const changed = (prefix: string, change?: (old: Resource["Properties"]) => object): StackResources => {
  const [id, resource] = [...current].find(([one]) => one.startsWith(prefix))!;
  const resources = new Map(current);
  if (change)
    resources.set(id, {
      ...resource,
      Properties: { ...resource.Properties, ...change(resource.Properties) },
    });
  else resources.delete(id);
  return resources;
};

const withIndexes = (change: (old: object[]) => object[]) =>
  changed("TablesWork", (old) => ({
    GlobalSecondaryIndexes: change(old["GlobalSecondaryIndexes"] as object[]),
  }));

const withRoutes = (keys: readonly string[]): StackResources =>
  new Map([
    ...current,
    ...keys.map(
      (RouteKey, index) =>
        [`Added${index}`, { Type: "AWS::ApiGatewayV2::Route", Properties: { RouteKey }, Metadata: {} }] as const,
    ),
  ]);

describe("the upgrade check", () => {
  it.each([
    ["TablesWork", "KeySchema"],
    ["BucketsDecisions8", "ObjectLockEnabled"],
    ["KeysAccess", "KeySpec"],
    ["WebsiteApi", "ProtocolType"],
    ["MachinessessionDB", "StateMachineName"],
  ])("refuses to remove %s or change its %s, as the stack policy does", (prefix, property) => {
    expect(planUpgrade(current, changed(prefix)).obstacles).toEqual([expect.stringContaining(`remove ${prefix}`)]);
    expect(
      planUpgrade(
        current,
        changed(prefix, () => ({ [property]: "other" })),
      ).obstacles,
    ).toEqual([expect.stringMatching(`replace ${prefix}.*${property}`)]);
    const [, { Type }] = [...current].find(([id]) => id.startsWith(prefix))!;
    const denial = stackPolicy.Statement.find(({ Effect }) => Effect === "Deny");
    expect(denial?.Action).toEqual(["Update:Replace", "Update:Delete"]);
    expect(denial?.Condition?.StringEquals.ResourceType).toContain(Type);
  });

  it("allows one change of an index, and refuses two", () => {
    const [a, b] = [{ IndexName: "a" }, { IndexName: "b" }];
    const obstacles = (change: (old: object[]) => object[]) =>
      planUpgrade(current, withIndexes(change)).obstacles.join();
    expect(obstacles((old) => [...old, a])).toBe("");
    expect(obstacles((old) => [...old, a, b])).toContain("add a, add b");
    expect(obstacles((old) => [...old.slice(1), a])).toContain("delete byPlace, add a");
  });

  it.each(["ANY /healthz", "ANY /ballot/{path+}"])(
    "takes two steps from a stack that has %s under another id",
    (key) => {
      const deployed = new Map([...withRoutes([key])].filter(([id]) => !id.includes("/")));
      expect(planUpgrade(deployed, current).twoSteps?.reasons).toEqual([expect.stringContaining("would refuse")]);
    },
  );

  it("takes two steps if old and new routes together exceed the quota", () => {
    const many = withRoutes(Array.from({ length: 300 }, (_, index) => `GET /old/${index}`));
    expect(planUpgrade(many, current).twoSteps?.reasons).toEqual([expect.stringContaining("quota")]);
  });

  it("refuses a release that adds a key and changes the migration", () => {
    const next = changed("MigrationRun", () => ({ Revision: "next" }));
    expect(planUpgrade(changed("KeysAccess"), next).obstacles).toEqual([expect.stringContaining("KeysAccess")]);
    expect(planUpgrade(changed("KeysAccess"), current)).toEqual(oneDeployment);
  });

  // Of the 34, 20 pairs also have the same method.
  it.each([
    ["24cf0d7", 0],
    ["4440dd9a", 0],
    ["4dd13232", 34],
    ["e19b15c0", 0],
    ["95849a09", 0],
    ["0a0aa7df", 0],
    ["67d40186", 0],
  ])("finds that %s has %i pairs of conflicting routes", async (name, count) => {
    const keys = routeKeys(await readRelease(name)).map(({ key }) => key);
    const pairs = keys.flatMap((key, index) => keys.slice(0, index).filter((other) => routesConflict(key, other)));
    expect(pairs).toHaveLength(count);
  });
});
