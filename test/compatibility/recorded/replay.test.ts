// @module-tag premerge

import { it } from "vitest";
import { coveringReleases } from "./coverage.ts";
import { expectReplayToReachDecision } from "./replay-release.ts";

it.each(coveringReleases)("the requests of the demo of %s still lead to its decision", expectReplayToReachDecision);
