import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Host, type HostOptions, startHost } from "#infra/local/host/host.ts";
import { demoStartMs } from "#infra/scenarios/demo/start-demo.ts";
import { findReceipt } from "#infra/scenarios/demo/steps/vote.ts";
import type { Person, Seat } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { createChooser } from "../chooser.ts";
import { createCoverage } from "../coverage.ts";
import type { Link } from "../forms/page.ts";
import { findFlaw } from "../invariants/texts.ts";
import { type Browser, createBrowsers } from "./browser.ts";
import { createCutOffs } from "./cut-offs.ts";
import { createRecords } from "./records.ts";
import { yearOf, buildRegistryFiles, ownProvince } from "./registry.ts";
import { routeOf, withoutTokens } from "./routes.ts";
import { seedIds } from "./seeded-ids.ts";
import type { Trait } from "./traits.ts";

export type Invariant =
  | "no server error"
  | "no failed workflow"
  | "no logged error"
  | "records verify"
  | "issued documents stay"
  | "emailed links work"
  | "no email to a former address"
  | "a signer has a link"
  | "tasks open"
  | "a task can be begun"
  | "offered actions work"
  | "places are kept"
  | "scores fit their scale"
  | "a second person confirms"
  | "a vote stands"
  | "ends are final"
  | "a form acts once"
  | "an act is whole"
  | "counts are true"
  | "work is on the first page"
  | "ended seats stay ended"
  | "a nominee counts once"
  | "doubtful papers are marked"
  | "uploads are kept"
  | "uploads are whole"
  | "a signed paper can be filed"
  | "a timely press counts"
  | "texts are whole"
  | "everything finishes";

/** `key` names the fault without ids, so that a shorter run can be seen to fail in the same way. */
export type Failure = { invariant: Invariant; key: string; detail: string };

export type Email = {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  readonly at: string;
  readonly links: readonly Pick<Link, "path" | "route">[];
};

/** What the finishing phase has made go wrong. */
type Setbacks = {
  gone?: Person;
  successor?: { readonly email: string; readonly seats: readonly Seat[] };
  /** The dossier that no signer accepts. */
  unfitId?: string | undefined;
};

export type Setting = {
  readonly seed: number;
  readonly indexLagMs: number;
  readonly traits: readonly Trait[];
};

export type World = Awaited<ReturnType<typeof startWorld>>;

/** Starts a host in a temporary folder, with the registry that the seed chooses. */
export async function startWorld({ seed, indexLagMs, traits }: Setting) {
  await using cleanup = new AsyncDisposableStack();
  const dataDir = mkdtempSync(join(tmpdir(), "suy-ton-explorer-"));
  let keptDir: string | undefined;
  cleanup.defer(() => {
    if (keptDir !== undefined) {
      rmSync(keptDir, { recursive: true, force: true });
      cpSync(dataDir, keptDir, { recursive: true });
    }
    rmSync(dataDir, { recursive: true, force: true });
  });
  const ids = cleanup.use(seedIds());
  const records = createRecords();
  const cutOffs = createCutOffs();
  // The length of a step, so that waiting for a check keeps clear of the schedules.
  const scanLagMs = traits.includes("scan-lag") ? 120_000 : 0;
  let sealMode = traits.includes("office-signs") ? "external" : "mock";
  const start = (options: Pick<HostOptions, "clockStart"> = {}) =>
    startHost({
      ...options,
      dataDir,
      port: 0,
      env: {
        INDEX_LAG_MS: String(indexLagMs),
        SEAL_MODE: sealMode,
        SCAN_LAG_MS: String(scanLagMs),
        ...(traits.includes("two-people") && { PROVINCE: ownProvince }),
      },
      wrapDatabase: (send, functionName) =>
        traits.includes("cut-off") ? cutOffs.watch(records.watch(send), functionName) : records.watch(send),
    });
  let running = await start({
    clockStart: traits.includes("new-year") ? Date.parse("2026-12-28T01:30:00Z") : demoStartMs,
  });
  // A setting changes only with a restart, and everybody keeps this one reference. The folder remembers its ports.
  const host = new Proxy({} as Host, { get: (_, key) => running[key as keyof Host] });
  cleanup.defer(() => running.close());
  for (const file of buildRegistryFiles(createChooser(seed), traits)) {
    await host.invoke("LoadRegistry", file);
    await host.settled();
  }
  await records.refresh(host);

  const finishScans = async () => {
    if (scanLagMs > 0) await host.clock.advance(scanLagMs);
    await host.settled();
  };
  const postedRoutes = new Set<string>();
  const coverage = createCoverage();
  const failures: Failure[] = [];
  const story: string[] = [];
  const receipts: string[] = [];
  const fail = (invariant: Invariant, key: string, detail: string) => {
    failures.push({ invariant, key, detail: withoutTokens(detail) });
  };
  // At the gateway, so that the requests of the demo's drivers count too.
  const extension: Parameters<Host["extend"]>[0] = {
    pages: {},
    aroundRoute: async ({ method = "GET", url = "/" }, _body, invokeRoute) => {
      const reply = await invokeRoute();
      const route = `${method} ${routeOf(url, method)}`;
      if (method === "POST") postedRoutes.add(routeOf(url, method));
      if (cutOffs.hasCut()) return reply;
      coverage.countAnswer(route, reply);
      if (reply.status >= 500) fail("no server error", route, `${method} ${url} answered ${reply.status}`);
      const isPage = reply.headers["content-type"]?.includes("html") ?? false;
      const receipt = isPage ? findReceipt({ html: reply.body.toString() }) : undefined;
      if (receipt !== undefined) receipts.push(receipt);
      const flaw = isPage ? findFlaw(reply.body.toString()) : undefined;
      if (flaw !== undefined) fail("texts are whole", route, `${url} shows “${flaw}”`);
      return reply;
    },
  };
  host.extend(extension);

  const resources = cleanup.move();
  return {
    host,
    traits,
    /** The year of the seasons, clusters and blocs. */
    year: yearOf(traits),
    ids,
    records,
    cutOffs,
    coverage,
    /** The receipts that voters have seen on their screens, oldest first. */
    receipts,
    browsers: createBrowsers(host, finishScans),
    finishScans,
    /** Restarts the host with the other seal mode, and returns that mode. */
    switchSealMode: async () => {
      await running.close();
      sealMode = sealMode === "external" ? "mock" : "external";
      running = await start();
      host.extend(extension);
      return sealMode;
    },
    /** Those of the current step. */
    postedRoutes,
    /** The files that the bucket took in the current step, with the page of their form. */
    uploads: [] as { name: string; browser: Browser; path: string }[],
    /** The registry sheets that were uploaded. */
    sheets: [] as File[],
    /** Oldest first. */
    emails: [] as Email[],
    /** Forms that were filled in and left open, by the seed of their step. */
    tabs: new Map<string, () => Promise<void>>(),
    /** How often a record was disturbed, and how often a kind of record met each disturbance. */
    aimed: new Map<string, number>(),
    setbacks: {} as Setbacks,
    failures,
    fail,
    story,
    /** Adds a line to what a person would do to repeat the current step. */
    tell: (line: string) => {
      story.push(withoutTokens(line));
    },
    /** The date in Vietnam, now or some days from now. */
    today: (days = 0) => toLocalDate(new Date(host.clock.now() + days * 86_400_000).toISOString()),
    /** Has the data copied there once the host has closed. */
    keepDataIn: (folder: string | undefined) => {
      keptDir = folder;
    },
    [Symbol.asyncDispose]: () => resources.disposeAsync(),
  };
}
