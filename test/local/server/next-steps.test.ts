import { expect, it } from "vitest";
import { describeLoss } from "#infra/local/host/backup/describe-loss.ts";
import { describeNextSteps } from "#infra/local/host/backup/next-steps.ts";
import { createTestFolder } from "../s3/test-store.ts";

const madeAt = "2026-03-02T02:00:00.000Z";

it("names the wrapper's go-live and then setup after a restore on a server", () => {
  const text = describeNextSteps("/var/lib/suy-ton/data", madeAt).join("\n");
  expect(text).toMatch(/: sudo suy-ton go-live\n.*: sudo suy-ton setup$/u);
});

it("names any other folder in the command, because the wrapper would make the server's data live", async () => {
  const text = describeNextSteps(await createTestFolder(), madeAt).join("\n");
  expect(text).toMatch(/DATA_DIR=.* npm run go-live --$/u);
});

it("asks only for national decisions, because a province's own have no sealed PDF", () => {
  const laterDecisions = { withFile: [], withoutFile: [], isLastKnown: false };
  const text = describeLoss({ lostSince: madeAt, openVotes: [], laterDecisions }).join("\n");
  expect(text).toContain("If a national decision was issued");
});
