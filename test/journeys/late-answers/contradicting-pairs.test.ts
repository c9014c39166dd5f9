// @module-tag long

import { beforeAll, describe, it } from "vitest";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { startSeasonCopy } from "#test/browser/support/season-copy.ts";
import { externalEnv } from "../decisions/office.ts";
import { indexLagEnv } from "../support/season-host.ts";
import { pairs } from "./pairs.ts";
import { playPair, type Stage } from "./play-pair.ts";

let stage: Stage;

beforeAll(async () => {
  // The office issues its decisions itself, because that has more forms.
  const { host, stage: season } = await startSeasonCopy({ env: { ...indexLagEnv, ...externalEnv } });
  closeBrowsers();
  stage = { ...season, host };
  return () => host[Symbol.asyncDispose]();
});

describe("a late answer is not recorded and says so, while a repeat succeeds, in order", { shuffle: false }, () => {
  it.each(pairs.map((pair) => [pair.name, pair] as const))("%s", (_name, pair) => playPair(stage, pair));
});
