import { afterEach, expect, it, vi } from "vitest";
import { parseHttpEvent } from "#functions/platform/request.ts";
import { findVisitorAddress } from "#functions/platform/visitor-address.ts";
import { checkSettings, sampleSettings } from "#infra/aws/settings.ts";
import { readTrustedProxies } from "#infra/local/host/settings.ts";
import { anHttpEvent } from "./an-http-event.ts";

const proxies = "10.0.0.0/8, 192.0.2.7,2001:db8:1::/48";
afterEach(() => {
  vi.unstubAllEnvs();
});

it.each([
  ["a direct visitor who sends the header", "203.0.113.9", "198.51.100.1", "203.0.113.9"],
  ["a visitor behind a proxy", "192.0.2.7", "203.0.113.9", "203.0.113.9"],
  ["a header that the gateway extended", "192.0.2.7", "203.0.113.9, 192.0.2.7", "203.0.113.9"],
  ["a header that the visitor began", "192.0.2.7", "198.51.100.1, 203.0.113.9", "203.0.113.9"],
  ["two proxies", "10.1.2.3", "203.0.113.9:4711, 192.0.2.7", "203.0.113.9"],
  ["IPv6", "2001:db8:1::5", "[2001:db8:2::9]:443", "2001:db8:2::9"],
  ["a malformed header", "192.0.2.7", "203.0.113.9, unknown", "192.0.2.7"],
  ["no header", "192.0.2.7", undefined, "192.0.2.7"],
])("finds the address of %s", (_case, sourceIp, forwardedFor, expected) => {
  expect(findVisitorAddress(sourceIp, forwardedFor, proxies)).toBe(expected);
});

it("gives the rate limits the forwarded address only if the proxy is trusted", () => {
  const event = anHttpEvent("GET", "/", { headers: { "x-forwarded-for": "198.51.100.77" } });
  const { sourceIp } = event.requestContext.http;
  expect(parseHttpEvent(event).network).toBe(sourceIp);
  vi.stubEnv("TRUSTED_PROXIES", sourceIp);
  expect(parseHttpEvent(event).network).toBe("198.51.100.77");
});

it.each(["proxy.example", "10.0.0.0/33", "192.0.2.7,"])("both hosts refuse the list %s", (list) => {
  expect(() => readTrustedProxies({ TRUSTED_PROXIES: list })).toThrow("must list IP addresses");
  expect(checkSettings({ ...sampleSettings, trustedProxies: list })).toHaveProperty("problems");
});
