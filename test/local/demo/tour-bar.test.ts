import type { IncomingMessage } from "node:http";
import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { addTourToPage } from "#infra/scenarios/tour/product-pages.ts";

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
