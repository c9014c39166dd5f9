import type middy from "@middy/core";
import httpSecurityHeaders from "@middy/http-security-headers";
import type { Reply } from "#functions/platform/reply.ts";
import { readSetting } from "#functions/platform/setting.ts";
import type { HttpResponse } from "../http/http-response.ts";

const twoYearsInSeconds = 63_072_000;

/** The fixed security headers. No Referer is sent, because some paths contain a link token. */
export const securityHeaders = (): middy.MiddlewareObj =>
  httpSecurityHeaders({
    contentTypeOptions: { action: "nosniff" },
    crossOriginOpenerPolicy: { policy: "same-origin" },
    referrerPolicy: { policy: "no-referrer" },
    strictTransportSecurity: {
      maxAge: twoYearsInSeconds,
      includeSubDomains: true,
      preload: false,
    },
    contentSecurityPolicy: false,
    crossOriginEmbedderPolicy: false,
    crossOriginResourcePolicy: false,
    dnsPrefetchControl: false,
    downloadOptions: false,
    frameOptions: false,
    originAgentCluster: false,
    permissionsPolicy: false,
    permittedCrossDomainPolicies: false,
  });

/**
 * Adds Content-Security-Policy and Permissions-Policy. Middy always merges its own defaults into these two, and those
 * sandbox the page and forbid passkeys.
 */
export const policyHeaders = (): middy.MiddlewareObj<unknown, HttpResponse> => ({
  after: addPolicies,
  onError: addPolicies,
});

const addPolicies: middy.MiddlewareFn<unknown, HttpResponse> = ({ response }) => {
  if (!response) return;
  response.headers = {
    "content-security-policy": contentSecurityPolicy(),
    ...response.headers,
    "permissions-policy": "camera=(), geolocation=(), microphone=()",
  };
};

type Framing = {
  /** The page shows documents in frames, from this site and from the file store. */
  readonly hasFrames?: boolean;
  /** A page of this site may show the reply in a frame. */
  readonly isFramed?: boolean;
};

/** Relaxes the content security policy of one reply. Other sites can never frame it. */
export const allowFraming = (reply: Reply, framing: Framing): Reply => ({
  ...reply,
  headers: { ...reply.headers, "content-security-policy": contentSecurityPolicy(framing) },
});

/** Pages reach no other site except the file store, run no inline script and cannot be framed. */
function contentSecurityPolicy({ hasFrames = false, isFramed = false }: Framing = {}): string {
  const store = process.env["STORE_ORIGIN"] ? new URL(readSetting("STORE_ORIGIN")).origin : "";
  return [
    "default-src 'none'",
    "style-src 'self'",
    "font-src 'self'",
    "script-src 'self'",
    `img-src 'self' data: ${store}`.trim(),
    `connect-src 'self' ${store}`.trim(),
    `form-action 'self' ${store}`.trim(),
    ...(hasFrames ? [`frame-src 'self' ${store}`.trim()] : []),
    "base-uri 'none'",
    `frame-ancestors ${isFramed ? "'self'" : "'none'"}`,
  ].join("; ");
}
