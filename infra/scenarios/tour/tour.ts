import type { IncomingMessage } from "node:http";
import { parse } from "node-html-parser";
import { tourPath } from "#infra/local/emulators/plain-page.ts";
import { describeError } from "#infra/local/errors.ts";
import { readCookie } from "#infra/local/host/gateway/host-cookies.ts";
import { readLimitedBody } from "#infra/local/host/gateway/limited-body.ts";
import { problemReply } from "#infra/local/host/gateway/problem.ts";
import { type Reply, seeOther } from "#infra/local/host/gateway/reply.ts";
import { languageCookie, readLanguage } from "#infra/local/host/gateway/request-language.ts";
import type { Host, HostExtension } from "#infra/local/host/host-types.ts";
import { closeBrowsers, signedInBrowser } from "../demo/browser.ts";
import { demoUsers } from "../demo/demo-users.ts";
import { advanceClockTo } from "../demo/scenario.ts";
import type { UnfinishedDemo } from "../demo/scenarios.ts";
import { isWaitingForOffice } from "../demo/steps/sign.ts";
import { createDoublePressJoiner } from "./double-press.ts";
import { createOtherVoters } from "./other-voters.ts";
import { addTourToPage, finishesStep, isSignature, pathOf, readReturnReason } from "./product-pages.ts";
import { actors, type Progress, readProgress } from "./progress.ts";
import { findStepMail, listsOwnNomination } from "./step-mail.ts";
import { finishStep, isVote, playStep, prepareStep } from "./steps.ts";
import { readSamplePaper } from "./tour-dossier.ts";
import { renderPreparation, renderTourPage } from "./tour-page.ts";
import { createRun, preparationPath, readRun, runCookie, type TourRun } from "./tour-run.ts";
import { tourStyle } from "./tour-style.ts";
import { findWinnerMailPath } from "./winner-mail.ts";

const pageHeaders = {
  "content-type": "text/html; charset=utf-8",
  "cache-control": "no-store",
  "content-security-policy":
    "default-src 'none'; style-src 'self'; font-src 'self'; img-src 'self'; frame-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'self'",
  "x-content-type-options": "nosniff",
};

/** The simulated people's sessions are dropped well before they expire. */
const browserLifetimeMs = 3_600_000;

type PlayingDemo = Pick<UnfinishedDemo, "listScenes"> & { readonly played: Promise<void> };

/**
 * Creates the guided tour of a demonstration host: its pages, and its bar on the product's. While `demo` plays, the
 * front page shows its progress, and the visitor's actions wait for its end.
 */
export function createTour(host: Host, demo?: PlayingDemo): HostExtension {
  const otherVoters = createOtherVoters(host);
  const joinDoublePress = createDoublePressJoiner();
  let signedInAt = 0;
  let playing = demo;
  let lastWork: Promise<unknown> = Promise.resolve(demo?.played).then(() => (playing = undefined));

  const currentProgress = (run: TourRun | undefined) => {
    // The demonstration's people use the same simulated browsers.
    if (playing) return readProgress(host.url, undefined);
    if (host.clock.now() - signedInAt > browserLifetimeMs) {
      closeBrowsers();
      signedInAt = host.clock.now();
    }
    // The visitor may have edited the tour's people. The product's pages must open even then.
    return readProgress(host.url, run).catch((error: unknown) => {
      console.error(`suy-ton: the tour cannot read its nomination: ${describeError(error)}`);
      closeBrowsers();
      return readProgress(host.url, undefined);
    });
  };

  /** Runs one action at a time, so that a double click does a step once. A failure is shown. */
  const act = async (request: IncomingMessage, run: TourRun, work: () => Promise<Reply>) => {
    const result = lastWork.then(work).catch(async (error: unknown) => {
      console.error(`suy-ton: a step of the tour failed: ${describeError(error)}`);
      const page = await showTour(host, request, run, await currentProgress(run), { error });
      return { ...page, status: 409, cookies: [runCookie(run)] };
    });
    lastWork = Promise.allSettled([result]);
    return result;
  };

  const handleForm = async (request: IncomingMessage): Promise<Reply> => {
    const form = new URLSearchParams((await readLimitedBody(request))?.toString());
    const action = form.get("action") ?? "";
    const run = createRun(action === "restart" ? undefined : readRun(request)?.secret);
    const goTo = async (path: string, signInAs?: string, mode: TourRun["mode"] = "on"): Promise<Reply> => ({
      ...seeOther(path),
      cookies: [
        runCookie({ ...run, mode }),
        ...(signInAs === undefined ? [] : await fetchSessionCookies(host, signInAs)),
      ],
    });
    return act(request, run, async () => {
      const progress = await currentProgress(run);
      const isStale = form.get("step") !== progress.step;
      switch (action) {
        case "open": {
          const path = isStale ? undefined : await prepareStep(host, run, progress);
          // The answer is selected for her, and would otherwise be below a phone's fold.
          const anchor = isVote(progress.step) ? `#choice-${run.nominationId}` : "";
          return goTo(
            path === undefined ? tourPath : path + anchor,
            progress.step === "submit" ? actors.submit : undefined,
          );
        }
        case "play":
          if (!isStale) await playStep(host, run, progress);
          return goTo(tourPath);
        case "restart":
          return goTo(tourPath);
        case "award":
          return goTo(`/nominations/${run.nominationId}`, actors.submit);
        case "trace":
          return goTo(await findStalledDossier(host), demoUsers.administrator, "aside");
        case "others": {
          const [round, back] = [form.get("round") ?? "", form.get("back") ?? ""];
          if (!/^s-\w+ \d+$/u.test(round) || !/^\/(?:ballot|sessions)\/[\w-]+$/u.test(back))
            return problemReply(400, request.headers.accept);
          await otherVoters.cast(round, form.get("member") ?? "");
          return seeOther(back);
        }
        case "leave":
          return goTo("/", undefined, "off");
        default:
          return problemReply(400, request.headers.accept);
      }
    });
  };

  /** Serves a product page during a run, and plays what follows from the visitor's answer on it. */
  const followRun = async (request: IncomingMessage, body: Buffer, run: TourRun, answer: () => Promise<Reply>) => {
    const progress = await currentProgress(run);
    const isSigning = progress.step === "decision" && isSignature(request, body);
    const isOwnSignature = isSigning && (await listsOwnNomination(host.url, pathOf(request), run));
    const reply = await answer();

    if (finishesStep(request, body, reply, run, progress.step)) {
      return act(request, run, async () => {
        await finishStep(host, run, progress, readReturnReason(body, run));
        return seeOther(tourPath);
      });
    }

    const page = addTourToPage(
      request,
      reply,
      run,
      progress.step,
      otherVoters.addOffer,
      await findWinnerMailPath(host.url, progress),
    );
    if (!isOwnSignature || reply.status >= 400 || (await isWaitingForOffice(host.url, pathOf(request)))) return page;
    // The chairman stays on the product's page, which shows the sealed decision.
    return act(request, run, async () => {
      await finishStep(host, run, progress);
      return page;
    });
  };

  return {
    pages: {
      [tourPath]: {
        GET: async (request) => {
          const run = readRun(request);
          return showTour(host, request, run, await currentProgress(run), { playing });
        },
        POST: handleForm,
      },
      [preparationPath]: {
        GET: (request) => ({
          status: 200,
          headers: pageHeaders,
          body: renderPreparation(readLanguage(request), playing?.listScenes()),
        }),
      },
      [`${tourPath}/style.css`]: { GET: () => fileReply("text/css; charset=utf-8", tourStyle) },
      [`${tourPath}/sample.pdf`]: { GET: () => fileReply("application/pdf", Buffer.from(readSamplePaper().bytes)) },
    },
    aroundRoute: async (request, body, invokeRoute) => {
      const isPage = request.headers.accept?.includes("text/html") === true;
      // Nothing under `/_local` opens through a proxy.
      if (!isPage || "x-forwarded-for" in request.headers) return invokeRoute();
      if (opensHome(request) && (playing || isFirstVisit(request))) return seeOther(tourPath);
      const run = playing ? undefined : readRun(request);
      const answer = async () => {
        const reply = await invokeRoute();
        if (!playing) otherVoters.notePost(request, body, reply.status);
        return reply;
      };
      if (run?.mode === "on") return joinDoublePress(request, body, () => followRun(request, body, run, answer));
      return addTourToPage(request, await answer(), run, undefined, otherVoters.addOffer);
    },
  };
}

/** Programs, such as the demonstration's own people, send no `Sec-Fetch-Dest: document`. */
const opensHome = ({ url, method, headers }: IncomingMessage): boolean =>
  url === "/" && method === "GET" && headers["sec-fetch-dest"] === "document";

const isFirstVisit = (request: IncomingMessage): boolean =>
  ["language", "session", "tour"].every((name) => readCookie(request, name) === "");

async function showTour(
  host: Host,
  request: IncomingMessage,
  run: TourRun | undefined,
  progress: Progress,
  { error, playing }: { readonly error?: unknown; readonly playing?: PlayingDemo | undefined },
): Promise<Reply> {
  const language = readLanguage(request);
  const mail = run && (await findStepMail(host.url, run, progress));
  const winnerMailPath = await findWinnerMailPath(host.url, progress);
  const failure = error === undefined ? undefined : describeError(error).slice(0, 400);
  return {
    status: 200,
    headers: pageHeaders,
    // Product pages know only this cookie, and should continue in the same language.
    cookies: [languageCookie(language)],
    body: renderTourPage({ language, run, progress, mail, winnerMailPath, failure, scenes: playing?.listScenes() }),
  };
}

const fileReply = (type: string, body: Buffer | string): Reply => ({
  status: 200,
  headers: { "content-type": type, "x-content-type-options": "nosniff" },
  body,
});

async function fetchSessionCookies({ url }: Host, email: string): Promise<readonly string[]> {
  const body = JSON.stringify({ email });
  const response = await fetch(`${url}/_local/sign-in`, { method: "POST", body });
  const text = await response.text();
  if (!response.ok) throw new Error(`Signing in as ${email} failed: ${text}`);
  return response.headers.getSetCookie();
}

/** The morning after the seeded season's first deadline, which a provincial reviewer misses. */
const firstOverdueMorning = "2022-10-11T08:30";

/** Returns the first dossier that the board names, which is its most stalled one, or else the board itself. */
async function findStalledDossier({ url }: Host): Promise<string> {
  await advanceClockTo(url, firstOverdueMorning);
  closeBrowsers();
  const browser = await signedInBrowser(url, demoUsers.administrator);
  const { html } = await browser.open("/desk");
  const link = parse(html).querySelector(".named.stalled th a, .holders .cause a[href^='/nominations/']");
  return link?.getAttribute("href") ?? "/desk";
}
