import type { IncomingMessage } from "node:http";
import { gunzipSync, gzipSync } from "node:zlib";
import type { Reply } from "#infra/local/host/gateway/reply.ts";
import type { Language } from "#schemas/primitives.ts";
import type { StepName } from "./progress.ts";
import { translateSamples } from "./sample-translations.ts";
import { hasSamplePaper, sampleSlot } from "./tour-dossier.ts";
import { renderDraftHint, renderTourBar, tourStyleLink } from "./tour-page.ts";
import type { TourRun } from "./tour-run.ts";

export const pathOf = ({ url = "" }: IncomingMessage): string => url.split("?")[0] ?? "";

const isOwnReview = (path: string, { nominationId }: TourRun): boolean =>
  new RegExp(`^/review/[^/]+/${nominationId}/[^/]+$`).test(path);

/**
 * Whether the product has just accepted the visitor's answer to the current step. Signing is left out: its own page
 * moves on to the sealed decision.
 */
export function finishesStep(
  request: IncomingMessage,
  body: Buffer,
  { status, headers }: Reply,
  run: TourRun,
  step: StepName | undefined,
): boolean {
  if (request.method !== "POST" || status >= 400) return false;
  const path = pathOf(request);
  switch (step) {
    case "submit":
      return headers["location"] === `/nominations/${run.nominationId}?said=submitted`;
    case "province-review":
    case "appraisal":
      return status === 303 && isOwnReview(path, run);
    case "cluster-vote":
    case "council-vote": {
      const form = new URLSearchParams(path.startsWith("/ballot/") ? body.toString() : "");
      return form.get("step") === "cast" && form.has(`choice-${run.nominationId}`);
    }
    case "decision":
    case undefined:
      return false;
  }
}

/** Returns the reason with which a cast ballot returns the run's dossier, or undefined for any other answer. */
export function readReturnReason(body: Buffer, { nominationId }: TourRun): string | undefined {
  const form = new URLSearchParams(body.toString());
  return form.get(`choice-${nominationId}`) === "return" ? (form.get(`reason-${nominationId}`) ?? "") : undefined;
}

/** Whether a request signs some decision, which need not be the run's. */
export function isSignature(request: IncomingMessage, body: Buffer): boolean {
  const isSigningPost = request.method === "POST" && pathOf(request).startsWith("/sign/");
  return isSigningPost && new URLSearchParams(body.toString()).get("action") === "sign";
}

/** Adds the tour's bar to a product page, and selects the sample answer on the run's own forms. */
export function addTourToPage(
  request: IncomingMessage,
  reply: Reply,
  run: TourRun | undefined,
  step: StepName | undefined,
  addOffer: (request: IncomingMessage, html: string) => string,
  winnerMailPath?: string,
): Reply {
  if (reply.headers["content-type"]?.startsWith("text/html") !== true) return reply;

  const isGzipped = reply.headers["content-encoding"] === "gzip";
  const page = addOffer(request, (isGzipped ? gunzipSync(reply.body) : reply.body).toString());
  const html = run && step === "submit" ? addDraftHint(request, page, run) : page;
  const radio =
    request.method === "GET" && run?.mode === "on" ? findSampleAnswer(pathOf(request), html, run) : undefined;

  const locale = { language: readPageLanguage(html), path: request.url ?? "/" };
  const isOwnTurn = radio !== undefined && html.includes(radio);
  const stepPage = {
    showsOwnDossier: isOwnTurn || isOwnDraft(request, run, step),
    hasTicked: isOwnTurn,
    translations: locale.language === "en" ? translateSamples(html) : [],
    winnerMailPath,
  };
  const bar = renderTourBar(locale, run?.mode === "off" ? undefined : run, step, stepPage);

  const isSubmitting = isOwnDraft(request, run, step) && pathOf(request).endsWith("/submit");
  const body = (radio === undefined ? html : html.replace(radio, `${radio} checked`))
    .replace("<body>", isOwnTurn || isSubmitting ? '<body class="tour-turn">' : "<body>")
    .replace("</head>", `${tourStyleLink.html}</head>`)
    .replace('<header class="site">', (header) => bar.html + header);
  return { ...reply, body: isGzipped ? gzipSync(body) : body };
}

function isOwnDraft(request: IncomingMessage, run: TourRun | undefined, step: StepName | undefined): boolean {
  return run !== undefined && step === "submit" && pathOf(request).startsWith(`/nominations/${run.nominationId}`);
}

/**
 * The bar's language switch replaces the page's own, so it must offer the language that the page is not in. Unlike the
 * local tools, the product ignores the browser's language.
 */
export function readPageLanguage(html: string): Language {
  return html.includes('<html lang="en"') ? "en" : "vi";
}

/** The tour opens the draft at the row of the missing paper, and an upload returns to that row. */
function addDraftHint(request: IncomingMessage, html: string, run: TourRun): string {
  const draftPath = `/nominations/${run.nominationId}`;
  const isDraft = [draftPath, `${draftPath}/files`].includes(pathOf(request)) && html.includes(`id="${sampleSlot}"`);
  if (!isDraft || html.includes("data-pending")) return html;
  const next = hasSamplePaper(html) ? "submit" : "upload";
  const place = new RegExp(`<section[^>]* id="${sampleSlot}"[^>]*>`, "u");
  return html.replace(place, (tag) => tag + renderDraftHint(readPageLanguage(html), run, next).html);
}

function findSampleAnswer(path: string, html: string, run: TourRun): string | undefined {
  if (isOwnReview(path, run)) return 'name="answer" value="approve"';
  if (path.startsWith("/ballot/")) return `name="choice-${run.nominationId}" value="agree"`;
  const listsRun = html.includes(`${path}/nominations/${run.nominationId}"`);
  return path.startsWith("/sign/") && listsRun ? 'name="action" value="sign"' : undefined;
}
