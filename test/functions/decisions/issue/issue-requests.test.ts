import { afterAll, beforeAll, expect, it } from "vitest";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { decisionFixture } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof decisionFixture>>;
let requests: string[] = [];

beforeAll(async () => {
  deps = await decisionFixture((send) => (operation, input) => {
    requests.push(`${operation} ${JSON.stringify(input)}`);
    return send(operation, input);
  });
});
afterAll(() => deps.close());

const countEventRequests = (operation: string) =>
  requests.filter((one) => one.startsWith(operation) && /NOMINATION#.*"EVENT#/u.test(one)).length;

it("issues and publishes ten awards with one transaction each, and reads each history once", async () => {
  const { id: decisionId } = await deps.createApproved(10);
  requests = [];
  await withRequestCache(() => issueDecision(deps, { decisionId }));
  expect([countEventRequests("Transact"), countEventRequests("Query")]).toEqual([1, 10]);

  requests = [];
  await withRequestCache(() => publishDecision(deps, { decisionId }));
  expect([countEventRequests("Transact"), countEventRequests("Query")]).toEqual([1, 0]);
});
