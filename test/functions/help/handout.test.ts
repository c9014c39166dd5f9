import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { buildQrCode } from "#functions/adapters/pdf/drawing/qr-code.ts";
import { showHelp } from "#functions/help/show-help.handler.ts";
import { assetContents } from "#functions/platform/assets/contents.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { konTumAlliance } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";

const deps = {
  clock: { now: () => "2022-10-10T03:00:00.000Z" },
  drawCode: buildQrCode,
  publicUrl: "https://khen.example",
};

async function open(role: string, context: object = {}, publicUrl = deps.publicUrl) {
  const request = aPageRequest({ params: { role } });
  const pageContext = { ...request.pageContext, ...context };
  return parsePage(await showHelp({ ...deps, publicUrl }, { ...request, pageContext }));
}

async function readSteps(context: object = {}) {
  const cards = parse((await open("handout", context)).html).querySelectorAll(".handout > .card");
  return cards.slice(1).map((card) => ({
    labels: card.querySelectorAll("b[lang=vi]").map(({ text }) => text),
    src: card.querySelector("img")?.getAttribute("src") ?? "",
    circled: /“(.+)”/u.exec(card.querySelector("img")?.getAttribute("alt") ?? "")?.[1],
  }));
}

it("gives a visitor the site's whole address and the help line", async () => {
  const { text } = await open("handout", { helpLine: "024 0000 0000" });
  expect(text).toMatch(/mở địa chỉ: https:\/\/khen\.example.*024 0000 0000.*Gửi mã đăng nhập/u);
});

it("draws the QR code of the installation's own address", async () => {
  const readCode = async (url: string) => parse((await open("handout", {}, url)).html).querySelector(".qr")?.innerHTML;
  expect(await readCode("https://khen.example")).not.toBe(await readCode("https://thi-dua.example"));
});

it("has eight different pictures, each of which is served", async () => {
  const sources = new Set((await readSteps()).map(({ src }) => src));
  expect([...sources].filter((src) => Object.hasOwn(assetContents, src))).toHaveLength(8);
});

it("names each circled control in its step's sentence and in the picture's text", async () => {
  for (const { labels, circled } of await readSteps()) expect(labels).toContain(circled);
});

it("shows the same pictures and quotes the same Vietnamese labels in English", async () => {
  expect(await readSteps({ language: "en" })).toEqual(await readSteps({ language: "vi" }));
});

it.each(["vi", "en"])("on a server for one province, does not ask in %s for the pictured award", async (language) => {
  const steps = await readSteps({ language, ownAlliance: konTumAlliance });
  expect(steps[3]?.labels).toEqual(["Khen thưởng của tỉnh, Nhà nước"]);
});

it.each(["officer", "province"])("is linked from the help of the %s", async (role) => {
  expect((await open(role)).links.map(({ href }) => href)).toContain("/help/handout");
});
