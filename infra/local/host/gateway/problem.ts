import { routes } from "#schemas/routes/routes.ts";
import { prefersJson } from "#schemas/runtime/prefers-json.ts";
import { markup, renderPlainPage, plainPageHeaders } from "../../emulators/plain-page.ts";
import type { Reply } from "./reply.ts";

const problems = {
  400: ["Yêu cầu không hợp lệ", "Địa chỉ này không đúng. Hãy mở lại đường dẫn trong thư."],
  403: ["Không được phép", "Trang này chỉ mở được từ chính máy đang chạy hệ thống."],
  404: ["Không tìm thấy trang", "Địa chỉ này không có. Hãy kiểm tra lại, hoặc về trang đầu."],
  405: ["Không làm được ở đây", "Trang này có, nhưng không nhận cách gửi này."],
  413: [
    "Dữ liệu gửi quá lớn",
    "Chưa có gì được ghi. Hãy quay lại, rút ngắn nội dung hoặc chọn tệp dưới 4 MB rồi gửi lại.",
  ],
  500: ["Hệ thống gặp sự cố", "Chưa có gì bị mất. Hãy thử lại sau ít phút."],
  503: ["Hệ thống đang bận", "Chưa có gì được ghi. Hãy thử lại sau ít phút."],
  507: ["Máy chủ đã hết chỗ lưu", "Chưa có gì được ghi. Xin báo người vận hành máy chủ, rồi gửi lại khi đã có chỗ."],
} as const;

const inEnglish: Readonly<Record<ProblemStatus, string>> = {
  400: "This address is not valid. Open the link in your email again.",
  403: "This page opens only on the machine that runs the system.",
  404: "This page was not found. Check the address, or go to the home page.",
  405: "This page does not accept this kind of request.",
  413: "Too much was sent, and nothing was recorded. Go back, and shorten the text or choose a file under 4 MB.",
  500: "The system has a problem. Nothing was lost. Try again in a few minutes.",
  503: "The system is busy. Nothing was recorded. Try again in a few minutes.",
  507: "The server’s disk is full. Nothing was recorded. Tell its operator, and send this again when there is space.",
};

/** A status that the gateway returns without a function's response. */
type ProblemStatus = keyof typeof problems;

/** A client of the API gets the API's own error code, whatever it accepts. */
export function tooLargeReply(url: string, accept: string | undefined): Reply {
  if (!url.startsWith(`${routes.api()}/`)) return problemReply(413, accept);
  return problemReply(413, "application/json", {}, ["too-large", "The body is too large, and nothing was recorded"]);
}

/** Builds a gateway error reply: an HTML page for browsers, or problem details for JSON clients. */
export function problemReply(
  status: ProblemStatus,
  accept: string | undefined,
  headers: Readonly<Record<string, string>> = {},
  [title, detail]: readonly [string, string] = problems[status],
): Reply {
  if (prefersJson(accept)) {
    return {
      status,
      headers: {
        "content-type": "application/problem+json",
        "cache-control": "no-store",
        ...headers,
      },
      body: JSON.stringify({ type: "about:blank", title, status, detail }),
    };
  }
  const body = renderPlainPage({
    title,
    body: markup`<h1>${title}</h1>\n<p>${detail}</p>\n<p lang="en" class="muted">${inEnglish[status]}</p>\n<p><a href="/">Về trang đầu <span lang="en">(Home)</span></a></p>`,
  });
  return { status, headers: { ...plainPageHeaders, ...headers }, body };
}
