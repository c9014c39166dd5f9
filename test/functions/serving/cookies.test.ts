import { afterEach, describe, expect, it, vi } from "vitest";
import { parseHttpEvent } from "#functions/platform/request.ts";
import { toHttpResponse } from "#functions/serving/http/http-response.ts";
import { anHttpEvent } from "#test/functions/platform/an-http-event.ts";

const publicUrls = { http: "http://localhost:3000", https: "https://khen-thuong.example" };
const setPublicUrl = (url: string) => {
  vi.stubEnv("PUBLIC_URL", url);
};
afterEach(() => {
  vi.unstubAllEnvs();
});

const readCookies = (...cookies: string[]) => parseHttpEvent(anHttpEvent("GET", "/", { cookies })).cookies;
const session = { name: "session", value: "v", maxAge: 60 } as const;
const serialisedCookies = () => toHttpResponse({ status: 200, body: "", cookies: [session] }, { headers: {} }).cookies;

describe("cookies over HTTPS", () => {
  it("use the __Host- prefix and Secure", () => {
    setPublicUrl(publicUrls.https);
    expect(serialisedCookies()).toEqual(["__Host-session=v; Max-Age=60; Path=/; HttpOnly; Secure; SameSite=Lax"]);
    expect(readCookies("__Host-session=v")).toEqual({ session: "v" });
  });

  it.each([
    ["alone", ["session=tossed"]],
    ["before ours", ["session=tossed", "__Host-session=v"]],
    ["after ours", ["__Host-session=v", "session=tossed"]],
    ["with a similar prefix", ["__Host-session=v", "__host-session=tossed", "x__Host-session=tossed"]],
  ])("ignore a cookie that a sibling domain set: %s", (_how, cookies) => {
    setPublicUrl(publicUrls.https);
    expect(Object.values(readCookies(...cookies))).not.toContain("tossed");
    expect(readCookies(...cookies)["session"]).toBe(cookies.includes("__Host-session=v") ? "v" : undefined);
  });
});

describe("cookies over plain HTTP", () => {
  it("have neither the prefix nor Secure, which a browser would reject", () => {
    setPublicUrl(publicUrls.http);
    expect(serialisedCookies()).toEqual(["session=v; Max-Age=60; Path=/; HttpOnly; SameSite=Lax"]);
    expect(readCookies("session=v", "__Host-session=tossed", "=x", "bare")["session"]).toBe("v");
  });
});
