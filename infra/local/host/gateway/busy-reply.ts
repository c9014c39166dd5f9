import type { IncomingMessage } from "node:http";
import { prefersJson } from "#schemas/runtime/prefers-json.ts";
import { retryAfterSeconds } from "#schemas/runtime/retry-after.ts";
import { markup, plainPageHeaders, renderPlainPage } from "../../emulators/plain-page.ts";
import { problemReply } from "./problem.ts";
import { jsonReply, type Reply } from "./reply.ts";

/** Closing the connection makes room for other clients. */
const busyHeaders = { "retry-after": String(retryAfterSeconds), connection: "close" };

/** Bounds the page, which is many times the size of a body of empty fields. */
const maxKeptFields = 2_000;

const reloadSeconds = 2;

const busy = {
  title: "Hệ thống đang bận",
  titleEn: "The system is busy.",
  status: 503,
  wait: { vi: "Xin đợi vài giây", en: "Wait a few seconds" },
} as const;

/** A function that timed out may have written something. Every form is safe to send twice. */
const outcomes = {
  refused: { ...busy, problem: 503, vi: "Chưa có gì được ghi.", en: "Nothing was recorded." },
  starting: {
    ...busy,
    title: "Suy Tôn đang khởi động",
    titleEn: "Suy Tôn is starting.",
    problem: 503,
    vi: "Xin đợi trong giây lát.",
    en: "This takes a moment.",
  },
  "timed out": {
    ...busy,
    problem: 500,
    vi: "Chưa rõ nội dung đã được ghi hay chưa. Gửi lại không làm ghi hai lần.",
    en: "Your input may or may not have been recorded. Sending it again does not record it twice.",
  },
  "clock wrong": {
    title: "Hệ thống đang tạm dừng",
    titleEn: "The system is stopped.",
    status: 503,
    problem: 503,
    wait: {
      vi: "Xin đợi hệ thống chạy lại",
      en: "Wait until the system runs again",
    },
    vi: "Đồng hồ máy chủ cần được người vận hành kiểm tra. Chưa có gì được ghi. Dữ liệu đã có vẫn còn nguyên.",
    en: "Its operator must check the server’s clock. Nothing was recorded. The stored data is intact.",
  },
  "disk full": {
    title: "Máy chủ đã hết chỗ lưu",
    titleEn: "The server’s disk is full.",
    status: 507,
    problem: 507,
    wait: {
      vi: "Xin báo người vận hành máy chủ, đợi có chỗ",
      en: "Tell the server’s operator, wait until there is space",
    },
    vi: "Chưa có gì được ghi. Dữ liệu đã có vẫn còn nguyên.",
    en: "Nothing was recorded. The stored data is intact.",
  },
} as const;

type Outcome = keyof typeof outcomes;

type Advice = { readonly vi: string; readonly en: string };

/** The health check's response while the host refuses requests. */
export function overloadedHealthReply(): Reply {
  const reply = jsonReply(503, { status: "overloaded" });
  return { ...reply, headers: { ...reply.headers, ...busyHeaders } };
}

/**
 * Builds the refusal of a request that the host has no room for. It carries a posted form in hidden fields. A file or a
 * discarded body stays with the browser, which sends it again on reload. Pass `helpLine` if the refusal lasts until
 * somebody acts.
 */
export function busyReply(
  request: IncomingMessage,
  body?: Buffer,
  outcome: Outcome = "refused",
  helpLine?: string,
): Reply {
  const { accept } = request.headers;
  const { title, titleEn, status, problem, wait } = outcomes[outcome];
  const isPost = request.method === "POST";
  const isStarting = outcome === "starting";

  const needsOwnWording = helpLine !== undefined || isStarting;
  const wantsJson = prefersJson(accept);
  if (!needsOwnWording && (!isPost || wantsJson)) return problemReply(problem, accept, busyHeaders);

  const { vi, en } = describeCause(isStarting && isPost ? "refused" : outcome, helpLine);
  if (wantsJson) return problemReply(problem, accept, busyHeaders, [title, vi]);

  const form = findFormToKeep(request, body);
  const advice = form === undefined ? renderReloadAdvice(wait) : renderKeptForm(form, wait);
  // As on the product's pages. The form then passes its check of `Origin` under any host name.
  const referrerPolicy = "no-referrer";
  // Reloading a posted form's page would lose its input.
  const reload = isStarting && request.method === "GET" && { refresh: String(reloadSeconds) };
  return {
    status,
    headers: { ...plainPageHeaders, ...busyHeaders, ...reload, "referrer-policy": referrerPolicy },
    body: renderPlainPage({
      title,
      referrerPolicy,
      hasFonts: isStarting,
      body: markup`<h1>${title}</h1>
<p>${vi}</p>
<p lang="en" class="muted">${titleEn} ${en}</p>
${isPost ? advice : ""}`,
    }),
  };
}

function describeCause(outcome: Outcome, helpLine: string | undefined): Advice {
  const { vi, en } = outcomes[outcome];
  if (helpLine === undefined) return { vi, en };
  return { vi: `${vi} Xin gọi ${helpLine} để báo.`, en: `${en} Please report it on ${helpLine}.` };
}

function findFormToKeep(request: IncomingMessage, body: Buffer | undefined): string | undefined {
  if (!body || !isOwnForm(request)) return undefined;

  const form = body.toString();
  const fieldCount = form.split("&", maxKeptFields + 1).length;
  return fieldCount <= maxKeptFields ? form : undefined;
}

/** Another site's form, sent again from our page, would pass the check on cross-site posts. */
function isOwnForm({ headers }: IncomingMessage): boolean {
  const { cookie = "", host, origin, "sec-fetch-site": site } = headers;
  if (headers["content-type"]?.startsWith("application/x-www-form-urlencoded") !== true) return false;
  if (site !== undefined) return site === "same-origin";
  // Older browsers send `Origin: null` from any page, but `SameSite` cookies only from ours.
  if (origin === "null") return /(?:^|[ ;-])(?:session|browser)=/u.test(cookie);
  return origin === undefined || URL.parse(origin)?.host === host;
}

const renderReloadAdvice = (
  wait: Advice,
) => markup`<p>${wait.vi}, rồi tải lại trang này và đồng ý gửi lại: trình duyệt vẫn giữ nội dung và tệp của ông/bà.</p>
<p lang="en" class="muted">${wait.en}, then reload this page and confirm: your browser still has your input and files.</p>`;

/** A form without `action` posts to the page's own URL, which is that of the refused request. */
function renderKeptForm(form: string, wait: Advice) {
  const fields = [...new URLSearchParams(form)].map(
    ([name, value]) => markup`<input type="hidden" name="${name}" value="${value}">`,
  );
  return markup`<p>Nội dung của ông/bà vẫn còn. ${wait.vi} rồi bấm “Gửi lại”.</p>
<p lang="en" class="muted">Your input is still here. ${wait.en}, then press “Send again”.</p>
<form method="post">${fields}<button class="button">Gửi lại <span lang="en">(Send again)</span></button></form>`;
}
