// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { createBrowser } from "#infra/scenarios/demo/browser.ts";
import { readProgress, type StepName } from "#infra/scenarios/tour/progress.ts";
import { playStep, prepareStep } from "#infra/scenarios/tour/steps.ts";
import { createRun, type TourRun } from "#infra/scenarios/tour/tour-run.ts";
import { createTour } from "#infra/scenarios/tour/tour.ts";
import { type SeasonHost, startSeasonHost } from "./support/season-host.ts";

let host: SeasonHost;
beforeAll(async () => {
  host = await startSeasonHost();
  host.extend(createTour(host));
});
afterAll(() => host[Symbol.asyncDispose]());

const headersOf = (run: TourRun) => ({ accept: "text/html", cookie: `tour=${run.secret}.on; language=en` });
const read = async (run: TourRun, path: string) =>
  parse(await (await fetch(host.url + path, { headers: headersOf(run) })).text());

async function playUntil(run: TourRun, step: StepName) {
  for (let steps = 0; steps < 6; steps++) {
    const progress = await readProgress(host.url, run);
    if (progress.step === step) return (await prepareStep(host, run, progress))!;
    await playStep(host, run, progress);
  }
  throw new Error(`The tour did not reach ${step}`);
}

/** Sends the last form of a step as the visitor, whose cookie makes the tour follow her. */
async function sendAsVisitor(run: TourRun, path: string, fields: URLSearchParams) {
  const response = await fetch(host.url + path, {
    method: "POST",
    headers: headersOf(run),
    body: fields,
    redirect: "manual",
  });
  expect(response.status).toBe(303);
  return readProgress(host.url, run);
}

async function vote(run: TourRun, step: StepName, choice: string, reason = "") {
  const path = await playUntil(run, step);
  const voter = createBrowser(host.url);
  const isBallot = ({ action }: { action: string }) => action === host.url + path;
  const answers = { [`choice-${run.nominationId}`]: choice, [`reason-${run.nominationId}`]: reason };
  const review = await voter.send(await voter.open(path), isBallot, { step: "review", ...answers });
  const { fields } = review.forms.find(isBallot)!;
  fields.set("step", "cast");
  return sendAsVisitor(run, path, fields);
}

it("returns the dossier at each vote, and then links the winner's email", async () => {
  const run = createRun();
  for (const step of ["cluster-vote", "council-vote"] as const) {
    const { nomination } = await vote(run, step, "return", `Thiếu chữ ký ở bước ${step}.`);
    expect(nomination?.state).toBe("returned");
    expect(JSON.stringify(nomination?.returnReasons)).toContain(step);
  }

  const path = await playUntil(run, "decision");
  const { fields } = (await createBrowser(host.url).open(path)).forms.find((form) => form.fields.has("nonce"))!;
  fields.set("action", "sign");
  const { nomination } = await sendAsVisitor(run, path, fields);

  for (const page of [path, "/_local/tour"]) {
    const link = (await read(run, page)).querySelector("a[href^='/_local/mail/']")!;
    expect((await read(run, link.attributes["href"]!)).text).toContain(nomination!.decision!.number);
  }
});

it("outvotes a lone “Do not agree” at each vote", async () => {
  const run = createRun();
  expect((await vote(run, "cluster-vote", "disagree")).step).toBe("appraisal");
  expect((await vote(run, "council-vote", "disagree")).step).toBe("decision");
});

it.each(["mail", "executions", "sign-in"])("links back to the tour from /_local/%s", async (tool) => {
  const page = await read(createRun(), `/_local/${tool}`);
  expect(page.querySelector("a[href='/_local/tour']")?.text).toBe("Back to the tour");
});
