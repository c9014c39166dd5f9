// @module-tag long

import { it } from "vitest";
import { listOtherReleases } from "./coverage.ts";
import { expectReplayToReachDecision } from "./replay-release.ts";

it.each(listOtherReleases())("the requests of the demo of %s still lead to its decision", expectReplayToReachDecision);
