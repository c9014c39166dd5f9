import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { insertMailSecret } from "#functions/adapters/dynamodb/messaging/dynamo-links.ts";
import { buildBallotInvitationMail } from "#functions/votes/ballot/ballot-invitation.mails.ts";
import { aVoter } from "#test/support/a-session.ts";
import { aTask, digestOf, dueOn, layOut, numbers, publicUrl } from "./sample-digests.ts";
import { aDecidedSession, buildSampleNotices } from "./sample-notices.ts";

// Look up an addition at caniemail.com, for every platform of Gmail and Outlook.
const supported = [
  "a br div h1 h2 li p strong table td tr ul",
  "align bgcolor border cellpadding cellspacing colspan href style width",
  "border-bottom border-top color font-family font-size font-weight line-height margin padding padding-left",
  "background-color text-align text-decoration",
];
/** Some clients ignore these. They then draw square corners, or use the table or `mso-` property beside it. */
const dispensable = [
  "aria-hidden role tabindex",
  "border-radius display max-height max-width mso-hide mso-padding-alt overflow word-break",
];
const allowed = new Set([...supported, ...dispensable].join(" ").split(" "));

const token = "T".repeat(43);

function buildSentHtml(name: string): string[] {
  const notices = Object.values(buildSampleNotices(500, name));
  const reviews = numbers(200).map((number) => aTask("review", number, { name, ...dueOn(number > 100 ? "11" : "07") }));
  const invitation = buildBallotInvitationMail(aDecidedSession(name), aVoter(1), publicUrl);
  const mails = [digestOf([], reviews), digestOf(notices, reviews), invitation, ...notices];
  return mails.map((mail) => layOut(insertMailSecret(mail, token)).html);
}

it("uses only the elements, attributes and styles that work in Gmail and Outlook", () => {
  const elements = buildSentHtml("HTX Pô Kô").flatMap((html) => parse(html).querySelectorAll("body *"));
  const used = elements.flatMap(({ rawTagName, attributes }) => [
    rawTagName,
    ...Object.keys(attributes),
    ...(attributes.style?.match(/[a-z-]+(?=:)/gu) ?? []),
  ]);
  expect(used).toContain("h2");
  expect([...new Set(used).difference(allowed)]).toEqual([]);
});

it("gives a button's white link its own background, so that no spam filter takes it for hidden text", () => {
  const links = buildSentHtml("HTX Pô Kô").flatMap((html) => parse(html).querySelectorAll("a[style*='#ffffff']"));
  expect(links).not.toEqual([]);
  for (const link of links)
    expect(link.getAttribute("style")).toContain(`background-color:${link.parentNode.getAttribute("bgcolor")};`);
});

it("stays under the 102 KB at which Gmail cuts an email, with 200 dossiers and every notice", () => {
  for (const html of buildSentHtml("Hợp tác xã ".repeat(18)))
    expect(Buffer.from(html).toString("base64").length).toBeLessThan(102_000);
});

it("shows a name with markup as text", () => {
  const name = `<img src="x"> & 'Con' &amp;`;
  const pages = buildSentHtml(name).map((html) => parse(html));
  expect(pages.flatMap((page) => page.querySelectorAll("img"))).toEqual([]);
  expect(pages[0].querySelector("strong").text).toBe(name);
});

it("never puts the reader's secret into a name", () => {
  const name = "ngoai.example/{link}";
  const { text } = insertMailSecret(digestOf([], [aTask("review", 1, { name })]), token);
  expect(text).toContain(`/review/${token}`);
  for (const body of [text, ...buildSentHtml(name)]) expect(body).not.toContain(`ngoai.example/${token}`);
});
