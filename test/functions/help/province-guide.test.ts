import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { showHelp } from "#functions/help/show-help.handler.ts";
import { helpRoleFor } from "#functions/platform/site/navigation.rules.ts";
import { konTumAlliance, visitProvince } from "#test/support/one-province.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const clock = { now: () => "2022-10-10T03:00:00.000Z" };

const open = async (role: string, language: "en" | "vi" = "vi") => {
  const request = visitProvince("lan", { params: { role } });
  return parsePage(await showHelp({ clock }, { ...request, pageContext: { ...request.pageContext, language } }));
};

it("gives the same directions in both languages", async () => {
  const readLines = async (language: "en" | "vi") =>
    parse((await open("province", language)).html)
      .querySelectorAll(".guide li")
      .map((line) => [
        line.querySelectorAll("a").map((link) => link.getAttribute("href")),
        line.querySelectorAll("b").length,
      ]);
  const lines = await readLines("vi");
  expect(lines.length).toBeGreaterThan(20);
  expect(await readLines("en")).toEqual(lines);
});

it("is linked from the reviewer's help", async () => {
  expect((await open("reviewer")).links.map(({ href }) => href)).toContain("/help/province");
});

it.each([
  ["lan", "province"],
  ["admin", "province"],
  ["hoa", "officer"],
])("on a province's own server, gives %s the help of the %s", (who, role) => {
  expect(helpRoleFor({ path: "/", viewer: signedInAs(who), ownAlliance: konTumAlliance })).toBe(role);
});
