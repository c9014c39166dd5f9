import { describe, expect, it } from "vitest";
import { switchLanguage } from "#functions/serving/site/switch-language.handler.ts";
import { aRequest } from "#test/support/a-request.ts";

const post = (form: Record<string, string>) =>
  switchLanguage(aRequest({ method: "POST", form: new URLSearchParams(form) }));

describe("switching the language", () => {
  it("sets the cookie and redirects back to the page", () => {
    expect(post({ language: "en", to: "/nominations?page=2" })).toMatchObject({
      status: 303,
      headers: { location: "/nominations?page=2" },
      cookies: [{ name: "language", value: "en" }],
    });
  });

  it("ignores an external redirect target and an unknown language", () => {
    expect(post({ language: "fr", to: "//evil.example" })).toMatchObject({
      headers: { location: "/" },
      cookies: [],
    });
  });
});
