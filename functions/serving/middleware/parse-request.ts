import { parseHttpEvent } from "#functions/platform/request.ts";
import { requestOf, type RouteMiddleware } from "./route-event.ts";

type ParseOptions = { readonly files?: boolean | undefined };

/** Parses method, query, cookies and form. A multipart body is accepted only with `files`. */
export function parseRequest({ files = false }: ParseOptions = {}): RouteMiddleware {
  return {
    before: (request) => {
      request.event = { ...request.event, parsed: parseHttpEvent(request.event, { files }) };
    },
  };
}

/** Parses a multipart body, so that its text fields, including the CSRF token, are in `form`. */
export function parseUpload(): RouteMiddleware {
  return {
    before: async (request) => {
      const parsed = requestOf(request.event);
      if (parsed.method !== "POST" || !parsed.readUpload) return;

      // A submission that was kept and is sent again arrives URL-encoded, without its file.
      const isUrlEncoded = parsed.form.size > 0;
      const upload = isUrlEncoded ? ({ outcome: "none", fields: parsed.form } as const) : await parsed.readUpload();

      const withUpload = { ...parsed, form: upload.fields, readUpload: () => Promise.resolve(upload) };
      request.event = { ...request.event, parsed: withUpload };
    },
  };
}
