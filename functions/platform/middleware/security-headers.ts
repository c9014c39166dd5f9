import type middy from "@middy/core";
import httpSecurityHeaders from "@middy/http-security-headers";
import type { HttpResponse } from "../http-response.ts";
import { readSetting } from "../setting.ts";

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
 * Adds Content-Security-Policy and Permissions-Policy. Middy always merges its own defaults into
 * these two, and those sandbox the page and forbid passkeys.
 */
export const policyHeaders = (): middy.MiddlewareObj<unknown, HttpResponse> => ({
  after: addPolicies,
  onError: addPolicies,
});

const addPolicies: middy.MiddlewareFn<unknown, HttpResponse> = ({ response }) => {
  if (!response) return;
  response.headers = {
    ...response.headers,
    "content-security-policy": contentSecurityPolicy(),
    "permissions-policy": "camera=(), geolocation=(), microphone=()",
  };
};

/** Pages reach no other site except the file store, run no inline script and cannot be framed. */
const contentSecurityPolicy = (): string => {
  const store = process.env["STORE_ORIGIN"] ? new URL(readSetting("STORE_ORIGIN")).origin : "";
  return [
    "default-src 'none'",
    "style-src 'self'",
    "font-src 'self'",
    "script-src 'self'",
    `img-src 'self' data: ${store}`.trim(),
    `connect-src 'self' ${store}`.trim(),
    `form-action 'self' ${store}`.trim(),
    "base-uri 'none'",
    "frame-ancestors 'none'",
  ].join("; ");
};
