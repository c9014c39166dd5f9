// @module-tag long

import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { submitMessages } from "#functions/nominations/submit/submit.messages.ts";
import { createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { actors, readProgress, type StepName } from "#infra/scenarios/tour/progress.ts";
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
const post = (run: TourRun, path: string, body: URLSearchParams) =>
  fetch(host.url + path, { method: "POST", headers: headersOf(run), body, redirect: "manual" });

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
  expect((await post(run, path, fields)).status).toBe(303);
  return readProgress(host.url, run);
}

async function fillBallot(run: TourRun, step: StepName, choice: string, reason = "") {
  const path = await playUntil(run, step);
  const voter = createBrowser(host.url);
  const isBallot = ({ action }: { action: string }) => action === host.url + path;
  const answers = { [`choice-${run.nominationId}`]: choice, [`reason-${run.nominationId}`]: reason };
  const review = await voter.send(await voter.open(path), isBallot, { step: "review", ...answers });
  const { fields } = review.forms.find(isBallot)!;
  fields.set("step", "cast");
  return { path, fields };
}

async function vote(...answer: Parameters<typeof fillBallot>) {
  const { path, fields } = await fillBallot(...answer);
  return sendAsVisitor(answer[0], path, fields);
}

it("returns the dossier at each vote, and then links the winner's email", async () => {
  const run = createRun();
  for (const step of ["cluster-vote", "council-vote"] as const) {
    const { nomination } = await vote(run, step, "return", `Thiếu chữ ký ở bước ${step}.`);
    expect(nomination?.state).toBe("returned");
    expect(JSON.stringify(nomination?.returnReasons)).toContain(step);

    await playStep(host, run, await readProgress(host.url, run));
    expect((await readProgress(host.url, run)).step).toBe(step);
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

it("has a corrected paper to resubmit after each vote's return, although a vote names none", async () => {
  const run = createRun();
  const clerk = await signedInBrowser(host.url, actors.submit);
  for (const reason of ["Thiếu chữ ký.", "Vẫn thiếu chữ ký."]) {
    const progress = await vote(run, "cluster-vote", "return", reason);

    // She may open the returned dossier twice.
    await prepareStep(host, run, progress);
    const { html } = await clerk.open((await prepareStep(host, run, progress))!);

    expect(parse(html).querySelector("main")?.text).toContain(reason);
    expect(parse(html).querySelector("main")?.text).not.toContain(submitMessages.vi.unchangedTitle);
  }
});

it("replaces the paper that a reviewer asks about", async () => {
  const run = createRun();
  const path = await playUntil(run, "province-review");
  const { fields } = (await createBrowser(host.url).open(path)).forms.find((form) => form.fields.has("why-minutes"))!;
  fields.set("answer", "return");
  fields.set("fix-submission-letter", "yes");
  fields.set("why-submission-letter", "Thiếu chữ ký.");
  await playStep(host, run, await sendAsVisitor(run, path, fields));

  const review = await read(run, await playUntil(run, "province-review"));

  expect(review.querySelectorAll(".changes li").map(({ text }) => text)).toEqual([
    expect.stringMatching(/Thiếu chữ ký.*File replaced/),
  ]);
});

it("leads both requests of a double press back to the tour", async () => {
  const run = createRun();
  const { path, fields } = await fillBallot(run, "cluster-vote", "return", "Thiếu chữ ký.");

  const responses = await Promise.all([post(run, path, fields), post(run, path, fields)]);

  expect(responses.map(({ headers }) => headers.get("location"))).toEqual(["/_local/tour", "/_local/tour"]);
  expect((await readProgress(host.url, run)).nomination?.state).toBe("returned");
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
