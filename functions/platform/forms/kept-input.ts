import { InvalidInput } from "../pure/errors.ts";
import type { ParsedRequest } from "../request.ts";
import { readSetting } from "../setting.ts";
import { fromCarriedFields, type KeptInput } from "./kept-input.rules.ts";

/**
 * Whether a POST came from one of our pages. Input is offered for sending again only then, because the offer adds a
 * valid CSRF token.
 */
function isFromOwnPage({ headers, cookies }: ParsedRequest): boolean {
  const { origin, "sec-fetch-site": site } = headers;
  if (site !== undefined) return site === "same-origin";
  // Older browsers send `Origin: null` from any page, but `SameSite` cookies only from ours.
  if (origin === "null") return "session" in cookies || "browser" in cookies;
  return origin === undefined || origin === new URL(readSetting("PUBLIC_URL")).origin;
}

/** Returns a posted form for an error page to keep. Of a form with a file it keeps the other fields. */
export async function keepInput(request: ParsedRequest): Promise<KeptInput | undefined> {
  if (request.method !== "POST" || !isFromOwnPage(request)) return undefined;
  const fields = request.form.size > 0 ? request.form : await readUploadFields(request);
  return fields && fields.size > 0 ? { action: request.path, fields } : undefined;
}

async function readUploadFields({ readUpload }: ParsedRequest): Promise<URLSearchParams | undefined> {
  try {
    return (await readUpload?.())?.fields;
  } catch (error) {
    // A body that is no form has nothing to keep.
    if (error instanceof InvalidInput) return undefined;
    throw error;
  }
}

/** Returns the submission that a sign-in form carries. */
export const readCarriedInput = (request: ParsedRequest): KeptInput | undefined =>
  isFromOwnPage(request) ? fromCarriedFields(request.form) : undefined;
