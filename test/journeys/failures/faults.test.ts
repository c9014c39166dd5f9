// @module-tag long

import { expect, it } from "vitest";
import { kindName } from "#infra/scenarios/faults/disruption.ts";
import { runFaults, type InjectedFault } from "#infra/scenarios/faults/run-faults.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";

/** One season: every bad day, and a fault of each service. */
const expectedNames = {
  "backup-tables-restored": "SendingHeld",
  "backup-trial-restore": "desk",
  "dynamodb-paused": "ServerErrors",
  "host-down-at-closing": "VotingOutages",
  "host-killed": "Errors",
  "host-overloaded": "Throttles",
  "kms-KeyUnavailableException": "ServerErrors",
  "lambda-ClientExecutionTimeoutException": "WorkflowFailures",
  "pages-5xx": "ServerErrors",
  "s3-clock-moved": "ServerErrors",
  "ses-BadRequestException": "BackgroundFailures",
  "ses-complaint": "desk",
  "ses-flood": "PublicMailLimited",
  "ses-never-delivered": "SilentVotes",
  "ses-refused": "ServerErrors",
  "ses-tls-refused": "desk",
  "ses-transient-bounce": "desk",
  "states-throttled": expect.stringMatching(/^(?:SweepFailures|Errors)$/u) as string,
  "sweep-step-fails": "SweepFailures",
};

it("names every disruption of a season, and loses and duplicates nothing", async () => {
  await using folder = await createTempFolder();
  const kinds = Object.keys(expectedNames);
  const disruptions: InjectedFault[] = [];
  const result = await runFaults({
    folder: folder.path,
    times: kinds.length,
    seed: 20_221_031,
    kinds,
    onFault: (disruption) => {
      disruptions.push(disruption);
    },
  });
  expect(result).toEqual({ seasons: 1, faults: [] });
  const namings = new Map(disruptions.map((disruption) => [kindName(disruption), disruption.namedBy]));
  for (const [kind, name] of Object.entries(expectedNames)) expect(namings.get(kind), kind).toContainEqual(name);
});
