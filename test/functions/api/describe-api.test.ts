import { expect, it } from "vitest";
import * as z from "zod";
import { describeApi } from "#functions/api/describe-api.ts";
import { listAwards } from "#functions/api/list-awards.ts";
import { listDecisions } from "#functions/api/list-decisions.ts";
import { listNominations } from "#functions/api/list-nominations.ts";
import { listSeasons } from "#functions/api/list-seasons.ts";
import { listSessions } from "#functions/api/list-sessions.ts";
import { showDecision } from "#functions/api/show-decision.ts";
import { showNomination } from "#functions/api/show-nomination.ts";
import { showSession } from "#functions/api/show-session.ts";
import { stubDeps } from "#test/support/stub-deps.ts";

const Operation = z.looseObject({
  operationId: z.string(),
  summary: z.string(),
  security: z.array(z.unknown()),
  parameters: z.array(z.looseObject({ name: z.string(), in: z.string(), required: z.boolean() })),
});
const Paths = z.record(z.string(), z.record(z.string(), Operation));

async function loadDocument() {
  const deps = { ...stubDeps({}), mock: true };
  const lists = [listAwards, listDecisions, listNominations, listSeasons, listSessions];
  const operations = () => [...lists, showDecision, showNomination, showSession].map((define) => define(deps));
  const viewer = () => Promise.resolve(undefined);
  const result = await describeApi({ operations, cookie: "session" }).serve({ params: {}, viewer });
  return z.object({ answer: z.looseObject({}) }).parse(result).answer;
}

it("forbids no unknown field, so that an addition breaks no client", async () => {
  const text = JSON.stringify(await loadDocument());
  expect(text).toContain('"awardeeCount"');
  expect(text).not.toContain('"additionalProperties":false');
});

it("gives every operation and webhook an id of its own, a summary and its security", async () => {
  const { paths, webhooks } = await loadDocument();
  const ids = Object.values({ ...Paths.parse(paths), ...Paths.parse(webhooks) })
    .flatMap((methods) => Object.values(methods))
    .map(({ operationId }) => operationId);
  expect(new Set(ids).size).toBe(9);
});

it("declares the webhook's headers", async () => {
  const { parameters } = Paths.parse((await loadDocument())["webhooks"])["nominationMoved"]!["post"]!;
  expect(parameters).toMatchObject(
    ["webhook-id", "webhook-timestamp", "webhook-signature"].map((name) => ({ name, in: "header", required: true })),
  );
});
