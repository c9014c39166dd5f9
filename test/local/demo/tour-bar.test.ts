import type { IncomingMessage } from "node:http";
import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { addTourToPage } from "#infra/scenarios/tour/product-pages.ts";
import type { TourRun } from "#infra/scenarios/tour/tour-run.ts";

it.each([
  { pageLanguage: "vi", browserLanguage: "en-US", offered: "en" },
  { pageLanguage: "en", browserLanguage: "vi-VN", offered: "vi" },
])(
  "offers $offered on a page in $pageLanguage, also to a $browserLanguage browser",
  ({ pageLanguage, browserLanguage, offered }) => {
    const request = { method: "GET", url: "/sign-in", headers: { "accept-language": browserLanguage } };
    const body = `<html lang="${pageLanguage}"><head></head><body><header class="site"></header></body></html>`;
    const page = { status: 200, headers: { "content-type": "text/html" }, body };

    const reply = addTourToPage(request as IncomingMessage, page, undefined, undefined, (_request, html) => html);

    const languageField = parse(String(reply.body)).querySelector(".tour-bar [name=language]");
    expect(languageField?.getAttribute("value")).toBe(offered);
  },
);

it.each([
  ["n-own", true],
  ["n-other", false],
])(
  "names the role on the ballot of %s, and ticks and sums up only the tour's own dossier",
  (nominationId, isTicked) => {
    const request = { method: "GET", url: "/ballot/token" } as IncomingMessage;
    const body = `<html lang="en"><body><header class="site"></header><input type="radio" name="choice-${nominationId}" value="agree"></body></html>`;
    const page = { status: 200, headers: { "content-type": "text/html" }, body };
    const run = { mode: "on", nominationId: "n-own" } as TourRun;

    const shown = parse(String(addTourToPage(request, page, run, "cluster-vote", (_request, html) => html).body));

    expect(shown.querySelector("[type=radio]")?.hasAttribute("checked")).toBe(isTicked);
    expect(shown.querySelector(".tour-bar")?.text.includes("The tour has ticked")).toBe(isTicked);
    expect(shown.querySelector(".tour-bar")?.text.includes("64 members")).toBe(isTicked);
    expect(shown.querySelector(".tour-bar")?.text).toContain("Voter for Kon Tum");
  },
);
