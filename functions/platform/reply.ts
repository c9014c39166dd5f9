import { createElement } from "hono/jsx";
import type { Language } from "#schemas/primitives.ts";
import { PageContextProvider } from "./components/use-page-context.ts";
import { contentDisposition } from "./pure/files/content-disposition.ts";
import type { PageContext } from "./pure/page-context.ts";

/** A cookie to set. `maxAge` is in seconds, and 0 deletes the cookie. */
export type SetCookie = {
  readonly name: "session" | "acted" | "browser" | "language" | "draft-sent" | "receipt" | "written";
  readonly value: string;
  readonly maxAge: number;
  readonly readableByScript?: boolean;
};

/** A route's response, before `toHttpResponse` serialises it. */
export type Reply = {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly cookies?: readonly SetCookie[];
  readonly body: string | Uint8Array;
};

export type Markup = { readonly toString: () => string } | Promise<{ readonly toString: () => string }>;

/**
 * Renders a page as an HTML response. The page and its components read `pageContext` through
 * `usePageContext`. Use status 422 for a form with validation errors and 409 for a conflict.
 *
 * @example
 * return htmlReply(pageContext, VisitPage, { visit });
 */
export async function htmlReply<Props>(
  pageContext: PageContext,
  Page: (props: Props) => Markup,
  props: NoInfer<Props>,
  status = 200,
): Promise<Reply> {
  const content = createElement(() => Page(props), null);
  const document = createElement(PageContextProvider, { value: pageContext }, content);
  return {
    status,
    headers: { "content-type": "text/html; charset=utf-8" },
    body: `<!doctype html>${await document.toString()}`,
  };
}

/** Builds a 303 redirect, the response to every successful POST. */
export const seeOther = (location: string, cookies: readonly SetCookie[] = []): Reply => ({
  status: 303,
  headers: { location },
  cookies,
  body: "",
});

/** Builds a response that displays a PDF in the browser. */
export const pdfReply = (bytes: Uint8Array, name: string): Reply => ({
  status: 200,
  headers: {
    "content-type": "application/pdf",
    "content-disposition": contentDisposition("inline", name),
  },
  body: bytes,
});

export const downloadReply = (bytes: Uint8Array, mediaType: string, name: string): Reply => ({
  status: 200,
  headers: {
    "content-type": mediaType,
    "content-disposition": contentDisposition("attachment", name),
  },
  body: bytes,
});

/** Builds a response that downloads an Excel workbook. */
export const xlsxReply = (bytes: Uint8Array, name: string): Reply =>
  downloadReply(bytes, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", name);

/** Builds a response that downloads a Word document. */
export const docxReply = (bytes: Uint8Array, name: string): Reply =>
  downloadReply(bytes, "application/vnd.openxmlformats-officedocument.wordprocessingml.document", name);

/** Builds a response that downloads a CSV file. */
export const csvReply = (text: string, name: string): Reply =>
  downloadReply(new TextEncoder().encode(text), "text/csv; charset=utf-8", name);

/** Builds the cookie that stores the chosen language for a year. */
export const languageCookie = (language: Language): SetCookie => ({
  name: "language",
  value: language,
  maxAge: 31_536_000,
});
