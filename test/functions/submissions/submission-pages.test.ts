import { parse } from "node-html-parser";
import { expect, it, onTestFinished } from "vitest";
import { planStageRoute } from "#functions/nominations/stages/routes.rules.ts";
import { prepareSubmission } from "#functions/submissions/prepare-submission.ts";
import { prepareForm } from "#functions/submissions/submission-forms.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { listConcerns } from "#schemas/rules/concerns.rules.ts";
import { aDraft, aRoute } from "#test/support/a-nomination.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry } from "#test/support/sample-registry.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";
import { submissionFixture } from "./submission-fixture.ts";

const routeOf = (owner: "cooperative" | "provincial-alliance") =>
  aRoute(planStageRoute({ award: "FLAG_VCA", season: "annual", owner }));
const appraised = aDraft({ state: "in-stage", route: routeOf("cooperative"), current: 1 });

it.each<[string, Partial<Nomination>, boolean]>([
  ["appraised by its province", {}, true],
  ["still with its province", { current: 0 }, false],
  ["of the alliance itself", { route: routeOf("provincial-alliance") }, false],
  ["that has ended", { state: "closed" }, false],
])("calls the submission of a dossier %s missing only if it is", (_what, change, isMissing) => {
  const nomination = { ...appraised, ...change };
  expect(listConcerns(nomination, { now: nomination.since }).some(({ kind }) => kind === "no-submission")).toBe(
    isMissing,
  );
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

it.each([
  ["12", []],
  ["12/TTr-LMHTX", []],
  ["12a", []],
  ["", []],
  ["12 bis", ["number"]],
  ["12,5", ["number"]],
])("takes the number “%s” only if it can be printed as typed", (number, refused) => {
  const posted = { number, date: "05/02/2026", signer: "Lê An", signsAs: "own", listed: appraised.id };
  const { errors } = prepareForm("vi", [appraised], "2026-02-05").parse(new URLSearchParams(posted));
  expect(errors.map(({ field }) => field)).toEqual(refused);
});

it("draws nothing if a name from the registry would print with a box", async () => {
  const organisations = sampleRegistry.organisations.map((one) => ({
    ...one,
    name: `${one.name} 🌾`,
  }));
  const deps = await storedFixture({ ...sampleRegistry, organisations });
  onTestFinished(() => deps.close());
  deps.setNow("2022-10-20T02:00:00.000Z");
  await deps.nominations.save({ after: appraised, events: [] });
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

it("lists several seasons above the form, until the sender has chosen one", async () => {
  const deps = await submissionFixture();
  onTestFinished(() => deps.close());
  await deps.saveAtDispatch({ id: anId("n", 77) });
  await deps.nominations.save({ after: { ...appraised, dossierVersion: 1 }, events: [] });
  const listParts = async (query: string) =>
    parse(String((await deps.request("lan", query)).body))
      .querySelectorAll("main .tasks a, main form")
      .map(({ tagName }) => tagName);

  expect(await listParts("")).toEqual(["A", "A", "FORM"]);
  expect(await listParts(`alliance=lm-kon-tum&season=${appraised.seasonId}`)).toEqual(["FORM", "A"]);
});
