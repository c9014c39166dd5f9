import { jsx } from "hono/jsx";
import { expect, it } from "vitest";
import { sha256Hex } from "../../../../functions/adapters/dynamodb/keys.ts";
import { ProvinceSubmissionFiles } from "../../../../functions/nominations/dossier/view/dossier-parts.page.tsx";
import { prepareSubmission } from "../../../../functions/nominations/province-submission/prepare-submission.ts";
import { prepareForm } from "../../../../functions/nominations/province-submission/submission-forms.rules.ts";
import { planStageRoute } from "../../../../functions/nominations/stages/routes.rules.ts";
import type { Nomination } from "../../../../schemas/nominations/nomination.ts";
import { aDraft } from "../../../support/a-nomination.ts";
import { aPageRequest } from "../../../support/a-request.ts";
import { parsePage } from "../../../support/page-reader.ts";
import { registryInMemory } from "../../../support/registry-in-memory.ts";
import { renderComponent } from "../../../support/render-component.tsx";
import { sampleRegistry } from "../../../support/sample-registry.ts";
import { stubDeps } from "../../../support/stub-deps.ts";

const routeOf = (owner: "cooperative" | "provincial-alliance") =>
  planStageRoute({ award: "FLAG_VCA", season: "annual", owner });
const appraised = aDraft({ state: "in-stage", route: routeOf("cooperative"), current: 1 });

it.each<[string, Partial<Nomination>, boolean]>([
  ["appraised by its province", {}, true],
  ["still with its province", { current: 0 }, false],
  ["of the alliance itself", { route: routeOf("provincial-alliance") }, false],
  ["that has ended", { state: "closed" }, false],
])("calls the submission of a dossier %s missing only if it is", (_what, change, isMissing) => {
  const nomination = { ...appraised, ...change };
  const markup = renderComponent(jsx(ProvinceSubmissionFiles, { nomination, at: "/files" }));
  expect(markup !== "").toBe(isMissing);
});

it("refuses to list a merit line that would print with a box", () => {
  const nomination = { ...appraised, merit: "Dẫn đầu 🏆" };
  const posted = { number: "7", date: "05/02/2026", signer: "Lê An", signsAs: "own" };
  const { errors } = prepareForm("vi", [nomination], "2026-02-05").parse(
    new URLSearchParams({ ...posted, listed: nomination.id }),
  );
  expect(errors.map(({ field }) => field)).toEqual(["listed"]);
  expect(errors[0]?.message).toContain(nomination.nominee.name);
});

it("draws nothing if a name from the registry would print with a box", async () => {
  const organisations = sampleRegistry.organisations.map((one) => ({
    ...one,
    name: `${one.name} 🌾`,
  }));
  const deps = stubDeps({
    clock: { now: () => "2022-10-20T02:00:00.000Z" },
    hasher: (text: unknown) => String(text),
    hasher: sha256Hex,
    registry: registryInMemory({ ...sampleRegistry, organisations }),
    nominations: { findMany: () => Promise.resolve([appraised]) },
    submissions: {
      listUnsubmitted: () => Promise.resolve({ items: [appraised] }),
      listByAlliance: () => Promise.resolve([]),
      isNumberTaken: () => Promise.resolve(false),
    },
  });
  const posted = { number: "7", date: "20/10/2022", signer: "Lê An", signsAs: "own" };
  const page = parsePage(
    await prepareSubmission(deps, {
      ...aPageRequest({
        method: "POST",
        query: new URLSearchParams({ alliance: "lm-kon-tum", season: appraised.seasonId }),
        form: new URLSearchParams({ ...posted, listed: appraised.id }),
      }),
      seats: [{ role: "reviewer", organisationId: "lm-kon-tum", personId: "lan" }],
      through: "session",
      backUrl: "/",
    }),
  );
  expect([page.status, page.alerts.join()]).toEqual([422, expect.stringContaining("U+1F33E")]);
});
