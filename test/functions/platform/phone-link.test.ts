import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { PhoneLink } from "#functions/platform/components/phone-link.tsx";
import { renderPage } from "#test/support/render-component.tsx";

const render = (phone: string) => parse(renderPage(PhoneLink, { phone }));

it.each([
  ["0905123456", ["tel:0905123456"]],
  ["0905.123.456 / 0260 3861 234", ["tel:0905123456", "tel:02603861234"]],
  ["0905123456 0912345678", ["tel:0905123456", "tel:0912345678"]],
  ["0905 123 456 - 0912 345 678", ["tel:0905123456", "tel:0912345678"]],
  ["0240 000 0099 (máy lẻ 102)", ["tel:02400000099"]],
  ["060 3861234", ["tel:0603861234"]],
  ["3822 0099, 3822 0100", []],
  ["chưa có", []],
])("links %s to %j", (phone, hrefs) => {
  const links = render(phone).querySelectorAll("a");

  expect(links.map((link) => link.getAttribute("href"))).toEqual(hrefs);
});

it("keeps the words that say whose each number is", () => {
  expect(render("0905123456 (anh Ba), 0912345678 (chị Tư)").textContent).toContain("0912345678 (chị Tư)");
});
