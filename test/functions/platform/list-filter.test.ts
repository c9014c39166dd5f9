import { expect, it } from "vitest";
import { keepListFilter } from "#functions/platform/pure/list-filter.ts";

const fromDesk = `back=${encodeURIComponent("/desk?season=a")}`;

it.each([
  ["a link that leaves a filtered list", "/desk?season=a&said=none&name=", "/desk/remind", `/desk/remind?${fromDesk}`],
  ["a form of the next page", `/desk/remind?${fromDesk}`, "/desk/remind?x=1#y", `/desk/remind?x=1&${fromDesk}#y`],
  ["the way back", `/desk/remind?${fromDesk}`, "/desk?said=several", "/desk?said=several&season=a"],
  [
    "a form on the list itself",
    "/decisions?season=a",
    "/decisions?result=drafted",
    "/decisions?result=drafted&season=a",
  ],
])("gives the filter to %s", (_name, path, href, expected) => {
  expect(keepListFilter(href, { path })).toBe(expected);
});

it.each([
  ["the list is not filtered", "/desk?said=none", "/desk/remind"],
  ["the address sets that filter", `/desk/remind?${fromDesk}`, "/desk?season=b"],
  ["the address is a phone number", "/desk?season=a", "tel:0912345678"],
  ["the address is on another site", "/desk?season=a", "https://files.example/a"],
  ["`back` names another site", "/desk/remind?back=//other.example/desk?season=a", "/desk"],
  ["`back` names no list", "/desk/remind?back=/sign-out?season=a", "/desk"],
  ["`back` is no address", "/desk/remind?back=constructor", "/desk"],
])("changes nothing if %s", (_name, path, href) => {
  expect(keepListFilter(href, { path })).toBe(href);
});
