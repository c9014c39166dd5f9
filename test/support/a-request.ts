import type { SignedInVisit, Visit } from "../../functions/platform/page.ts";
import type { Viewer } from "../../functions/platform/pure/page-context.ts";
import type { Asked } from "../../functions/platform/request.ts";
import type { LinkPurpose } from "../../schemas/link.ts";
import type { RoleName } from "../../schemas/registry.ts";

/** A request for the first page, or what a test says instead. */
export const aRequest = (more: Partial<Asked> = {}): Asked => ({
  method: "GET",
  path: "/",
  params: {},
  query: new URLSearchParams(),
  form: new URLSearchParams(),
  cookies: {},
  headers: {},
  network: "192.0.2.1",
  language: "vi",
  wantsJson: false,
  ...more,
});

/** Y Hoa of Kon Tum, holding these roles. */
export const aViewer = (...roles: readonly RoleName[]): Viewer => ({
  person: { id: "y-hoa", name: "Y Hoa", email: "hoa@kontum.vn" },
  seats: roles.map((role) => ({
    role,
    organisationId: "lmhtx-kon-tum",
    personId: "y-hoa",
    from: "2020-01-01",
  })),
});

/** A visit by a viewer, or by a stranger. */
export const aVisit = (more: Partial<Asked> = {}, viewer?: Viewer): Visit => {
  const request = aRequest(more);
  const frame = { language: request.language, path: request.path, nonce: "n0nce", mock: false };
  return { ...request, frame: { ...frame, ...(viewer && { viewer }) } };
};

/** A visit by somebody who is signed in. */
export const visitBy = (viewer: Viewer, more: Partial<Asked> = {}): SignedInVisit => ({
  ...aVisit(more, viewer),
  viewer,
});

/** Visits by mailed links to a page: a GET, or a POST of these fields. */
export const visitByLink =
  (page: LinkPurpose) =>
  (
    token: string,
    fields?: Readonly<Record<string, string>> | [string, string][] | URLSearchParams,
    params: Readonly<Record<string, string>> = {},
  ) => ({
    ...aVisit({
      path: `/${page}/${token}`,
      method: fields === undefined ? "GET" : "POST",
      form: new URLSearchParams(fields),
      params: { link: token, ...params },
    }),
    token,
  });

/** A visit by the link to a ballot that was mailed: a GET, or a POST of these fields. */
export const linkVisit = visitByLink("ballot");

/** The same to a review, by the link to its reader's list and its place there, as an address has them. */
export const reviewVisit = (
  address: string,
  fields?: Parameters<ReturnType<typeof visitByLink>>[1],
  params: Readonly<Record<string, string>> = {},
) => {
  const [token = "", nomination = "", seen = ""] = address.split("/");
  const visit = visitByLink("review")(token, fields, { nomination, seen, ...params });
  const path = `/review/${address}`;
  return { ...visit, path, frame: { ...visit.frame, path } };
};

/** The same by the link to a proposal that a seat changes hands. */
export const seatVisit = visitByLink("seat");
