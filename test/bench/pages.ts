import { createCookieJar, type CookieJar } from "#infra/local/host/gateway/cookie-jar.ts";
import { demoUsers, demoReviewerFor } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { waitForReviewPath } from "#infra/scenarios/demo/steps/reviews.ts";
import type { Figure } from "./support/figure.ts";
import { percentile } from "./support/percentile.ts";
import { timeRuns } from "./support/timed.ts";

const samples = 60;

/** Measures the response time of a pending review's page. */
export const measureReviewPage = async (home: string): Promise<Figure[]> => {
  const { name, province } = cooperative();
  const link = await waitForReviewPath(home, demoReviewerFor(province), name);
  return measurePage("review link", home + link, createCookieJar());
};

/** Measures the response times of the main pages during a vote on six nominees. */
export const measurePagesDuringVote = async (home: string): Promise<Figure[]> => {
  const officer = await signIn(home, cooperative().contact.email);
  const desk = await signIn(home, demoUsers.desk);
  const ballot = await waitForEmailedLink(home, demoUsers.voters["Kon Tum"], "ballot", "Cụm thi đua");
  const list = await fetchPage(`${home}/nominations`, officer);
  const nomination = /\/nominations\/n-[a-z0-9]+(?=")/.exec(list)?.[0];
  if (nomination === undefined) throw new Error("the officer has no nomination");
  return [
    ...(await measurePage("home", `${home}/`, createCookieJar())),
    ...(await measurePage("/nominations", `${home}/nominations`, officer)),
    ...(await measurePage("/nominations/{id}", home + nomination, officer)),
    ...(await measurePage("/desk", `${home}/desk`, desk)),
    ...(await measurePage("ballot link, 6 nominees", home + ballot, createCookieJar())),
  ];
};

/** Times sequential requests over one connection, to the last byte. */
const measurePage = async (page: string, url: string, jar: CookieJar): Promise<Figure[]> => {
  const taken = await timeRuns(samples, () => fetchPage(url, jar));
  return [0.5, 0.95].map((share) => ({
    subject: "pages, warm",
    figure: `${page}, p${share * 100}`,
    isHeadline: share === 0.5,
    value: percentile(taken, share),
    unit: "ms",
  }));
};

const fetchPage = async (url: string, jar: CookieJar): Promise<string> => {
  const headers = { accept: "text/html", ...jar.header() };
  const response = await fetch(url, { headers, redirect: "manual" });
  if (response.status !== 200) throw new Error(`${new URL(url).pathname}: ${response.status}`);
  return response.text();
};

const signIn = async (home: string, email: string): Promise<CookieJar> => {
  const jar = createCookieJar();
  const headers = { "content-type": "application/json" };
  const body = JSON.stringify({ email });
  const response = await fetch(`${home}/_local/sign-in`, { method: "POST", headers, body });
  await response.body?.cancel();
  jar.store(response);
  return jar;
};

const cooperative = () => {
  const found = readDemoNominees().find(({ kind }) => kind === "cooperative");
  if (!found) throw new Error("no cooperative is nominated");
  return found;
};
