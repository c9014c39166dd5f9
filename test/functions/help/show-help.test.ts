import { parse } from "node-html-parser";
import { describe, expect, it } from "vitest";
import { showHelp } from "#functions/help/show-help.handler.ts";
import { helpRoleFor, helpRoles } from "#functions/platform/site/navigation.rules.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const clock = { now: () => "2022-10-10T03:00:00.000Z" };

const open = async (role: string | undefined, language: "en" | "vi" = "vi", reader = signedInAs("hoa")) => {
  const request = aSignedInRequest(reader, { params: role === undefined ? {} : { role } });
  const pageContext = { ...request.pageContext, language, helpLine: "024 0000 0000 (số mẫu)" };
  return parsePage(await showHelp({ clock }, { ...request, pageContext }));
};

it.each([
  ["hoa", "officer"],
  ["lan", "reviewer"],
])("shows %s her own help at /help", async (name, role) => {
  const [own, named] = await Promise.all([undefined, role].map((one) => open(one, "vi", signedInAs(name))));
  expect(own?.text).toBe(named?.text);
});

const shortGuides = helpRoles.filter((role) => role !== "administrator" && role !== "province");

it.each(shortGuides)("gives the %s three steps, a few questions and a phone number", async (role) => {
  for (const language of ["vi", "en"] as const) {
    const { html, links } = await open(role, language);
    expect(html.match(/class="node"/gu)).toHaveLength(3);
    expect(html.match(/<details class="fold"/gu)?.length).toBeLessThanOrEqual(5);
    const hrefs = links.map(({ href }) => href);
    expect(hrefs.filter((href) => href.startsWith("tel:"))).toEqual(["tel:02400000000"]);
    expect(hrefs.filter((href) => href.startsWith("/help/"))).toHaveLength(
      role === "reviewer" || role === "officer" ? 6 : 5,
    );
  }
});

it("states the catalogue's numbers, and is linked from the header", async () => {
  const { text, html } = await open("officer");
  expect(text).toMatch(/10 ngày làm việc.*tối đa 20 MB/u);
  expect(html).toContain('<a class="to-help" href="/help/officer">Trợ giúp</a>');
});

it.each(["officer", "signer", "province"])("does not promise the %s today's days for a running wait", async (role) => {
  expect((await open(role)).text).toMatch(/hạn ghi trên [^.]+\. Thời hạn hiện hành là \d+ ngày làm việc/u);
  expect((await open(role, "en")).text).toMatch(/by the date on [^.]+\. The current rule allows \d+ working days/u);
});

it("names the province's alliance on a server for one province", async () => {
  const request = aSignedInRequest(signedInAs("hoa"), { params: { role: "officer" } });
  const ownAlliance = { name: "Liên minh HTX tỉnh Đắk Lắk", province: "Đắk Lắk" };
  const pageContext = { ...request.pageContext, ownAlliance };
  const { text } = parsePage(await showHelp({ clock }, { ...request, pageContext }));
  expect(text).toContain("Xin gọi Liên minh HTX tỉnh Đắk Lắk và đọc mã");
});

it("has no page for an unknown role", async () => {
  await expect(open("constructor")).rejects.toMatchObject({ name: "NotFound" });
});

it.each([
  ["/", undefined, "officer"],
  ["/sign-in", undefined, "officer"],
  ["/review/abc/n-1/x", undefined, "reviewer"],
  ["/ballot/abc", undefined, "voter"],
  ["/sign/abc", undefined, "signer"],
  ["/", "lan", "reviewer"],
  ["/nominations", "desk", "administrator"],
])("on %s, gives %s the help of the %s", (path, who, role) => {
  expect(helpRoleFor({ path, ...(who && { viewer: signedInAs(who) }) })).toBe(role);
});

describe("the desk's guide", () => {
  const readLists = async (language: "en" | "vi", part: string) => {
    const { html } = await open("administrator", language, signedInAs("desk"));
    return parse(html)
      .querySelectorAll(`[aria-labelledby=${part}] ul`)
      .map((list) => ({
        pages: list.querySelectorAll("a").map((link) => link.getAttribute("href")),
        lines: list.querySelectorAll("li").length,
        buttons: list.querySelectorAll("b").length,
        numbers: list.text.match(/\d+/gu),
      }));
  };

  it.each(["year", "mistakes"])("links a page and names a button in each list of its %s", async (part) => {
    const lists = await readLists("vi", part);
    expect(lists.length).toBeGreaterThan(5);
    expect(lists.filter(({ pages, buttons }) => pages.length === 0 || buttons === 0)).toEqual([]);
  });

  it.each(["year", "mistakes", "departures"])(
    "gives the same directions in both languages for its %s",
    async (part) => {
      expect(await readLists("en", part)).toEqual(await readLists("vi", part));
    },
  );

  it("says that the first administrator needs no second person", async () => {
    expect((await open("administrator")).text).toMatch(/quản trị đầu tiên.{0,80}30 ngày/u);
  });

  it("only names the pages that would refuse its reader", async () => {
    const { text, links } = await open("administrator");
    expect(text).toContain("“Mở đợt xét mới”");
    expect(links.map(({ href }) => href)).not.toContain("/registry/seasons/new");
  });
});
