// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { indexUnsubmitted } from "#functions/adapters/dynamodb/migrations/index-unsubmitted.ts";
import { dynamoSubmissions } from "#functions/adapters/dynamodb/nominations/dynamo-submissions.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { planStageRoute } from "#functions/nominations/stages/routes.rules.ts";
import { prepareSubmission } from "#functions/submissions/prepare-submission.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { ReportedNomination } from "#schemas/nominations/reported-nomination.ts";
import { maxSubmissionEntries } from "#schemas/submissions/province-submission.ts";
import { aDraft, aRoute } from "#test/support/a-nomination.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { cloneRecords } from "#test/support/many-records.ts";
import { scanFromStart } from "#test/support/scan-from-start.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";

let deps: StoredFixture;
let nomination: Nomination;
const table = () => dynamoWorkTable(localConfig.tables.work);
const listUnsubmitted = async () => (await dynamoSubmissions(table()).listUnsubmitted(nomination.allianceId)).items;
const change = async (fields: Partial<Nomination>) => {
  const after = { ...nomination, ...fields };
  nomination = await deps.nominations.save({ before: nomination, after, events: [] });
};

beforeAll(async () => {
  deps = await storedFixture();
  const route = aRoute(planStageRoute({ award: "FLAG_VCA", season: "annual", owner: "cooperative" }));
  const after = aDraft({ state: "in-stage", route, current: 0, dossierVersion: 1 });
  nomination = await deps.nominations.save({ after, events: [] });
});
afterAll(() => deps.close());

describe("nominations that await a submission, in order", { shuffle: false }, () => {
  it("lists a nomination only while it awaits its province's submission", async () => {
    expect(await listUnsubmitted()).toEqual([]);
    await change({ current: 1 });
    expect(await listUnsubmitted()).toMatchObject([{ id: nomination.id }]);
    await change({ state: "returned" });
    expect(await listUnsubmitted()).toEqual([]);
    await change({ state: "in-stage", merit: "Dẫn đầu phong trào" });
    expect(await listUnsubmitted()).toMatchObject([{ merit: "Dẫn đầu phong trào" }]);
  });

  it("lists a nomination of an earlier format after the migration", async () => {
    const key = keys.nominated(nomination.seasonId, nomination.id);
    await table().write([{ put: { ...key, ...ReportedNomination.parse(nomination) } }]);
    expect(await listUnsubmitted()).toEqual([]);
    await indexUnsubmitted({ table: table(), scanner: scanFromStart() });
    expect(await listUnsubmitted()).toMatchObject([{ id: nomination.id }]);
  });

  it("offers more dossiers than one submission holds, says so, and leads to the rest", async () => {
    // Each copy gets its own id, and so its own nominee.
    await change({ nominee: { ...nomination.nominee, name: `Tổ ${nomination.id}` } });
    cloneRecords(deps.databaseFile, maxSubmissionEntries);
    const open = async (path: string) => {
      const request = aPageRequest({ query: new URLSearchParams(path.split("?")[1]) });
      const { body } = await prepareSubmission(
        { ...deps, submissions: dynamoSubmissions(table()) },
        {
          ...request,
          pageContext: { ...request.pageContext, path },
          seats: [{ role: "reviewer", organisationId: nomination.allianceId, personId: "lan" }],
          through: "session",
          backUrl: "/",
        },
      );
      const page = parse(String(body));
      return {
        count: page.querySelectorAll("input[name=listed]").length,
        ticked: page.querySelectorAll("input[name=listed][checked]").length,
        folded: page.querySelectorAll("details input[name=listed]").length,
        text: page.textContent,
        next: page.querySelector("a[rel=next]")?.getAttribute("href"),
      };
    };
    const whole = await open("/submissions");
    expect(whole).toMatchObject({ count: 401, ticked: 400, folded: 400, next: undefined });
    expect(whole.text).toMatch(/401 hồ sơ đang chờ trình.*lập văn bản bổ sung/u);

    cloneRecords(deps.databaseFile, 459);
    const first = await open("/submissions");
    expect(first.text).toContain("Ít nhất 450 hồ sơ");
    expect(await open(first.next!)).toMatchObject({ count: 10, next: undefined });
  });
});
