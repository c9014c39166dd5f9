import { describe, expect, it } from "vitest";
import { renderMailboxPage, renderMailPage } from "#infra/local/emulators/mail/mail-pages.ts";

const locale = { language: "vi", path: "/_local/mail" } as const;
const base = "/_local/mail";
const mail = {
  id: "0100abc-000000",
  to: "hoa@kontum.example",
  subject: "Cần ý kiến: HTX <Pô Kô>",
  text: "Mở (http://localhost:3000/links/abc?x=1&y=2). Cảm ơn.",
  html: '<p title="a">Mở <a href="http://localhost:3000/links/abc">hồ sơ</a></p>',
  at: "2026-10-12T01:05:00.000Z",
};

const mailbox = { locale, base, roles: new Map([[mail.to, "officer"]]), nextMorning: "2026-10-13T00:01:00.000Z" };

describe("the mailbox page", () => {
  it("names an email's kind and its reader's role, and calls a daily email no list of tasks", () => {
    const mails = [{ ...mail, mailId: "daily-p-hoa-20261012" }];
    const page = renderMailboxPage({ ...mailbox, locale: { ...locale, language: "en" }, mails });
    expect(page).toMatch(/Daily email of tasks or news → \w+/u);
  });

  it("says to which moment its button moves the clock", () => {
    expect(renderMailboxPage({ ...mailbox, mails: [] })).toContain("Cho đồng hồ chạy tới Thứ Ba, 13/10/2026, 07:01");
  });

  it("lists each email's link, recipient and time, escaped", () => {
    const page = renderMailboxPage({ ...mailbox, mails: [mail] });
    expect(page).toContain("<h1>Hộp thư thử nghiệm</h1>");
    expect(page).toContain('<html lang="vi">');
    expect(page).toContain('href="/_local/mail/0100abc-000000"');
    expect(page).toContain("Cần ý kiến: HTX &lt;Pô Kô&gt;");
    expect(page).toContain("Đến hoa@kontum.example");
    expect(page).toContain("Thứ Hai, 12/10/2026, 08:05");
    expect(page).not.toMatch(/<script|<Pô/);
  });

  it("keeps the filter in its field and shows an empty state", () => {
    const page = renderMailboxPage({ ...mailbox, mails: [], to: '"><i>' });
    expect(page).toContain('value="&quot;&gt;&lt;i&gt;"');
    expect(page).toContain("Chưa có thư nào");
  });
});

describe("the page of one email", () => {
  it("shows the HTML body in a sandboxed frame whose links open in the top window", () => {
    const [pageContext = ""] = /<iframe[^>]*>/.exec(renderMailPage({ locale, mail, base })) ?? [];
    expect(pageContext).toContain("&lt;base target=&quot;_top&quot;&gt;");
    expect(pageContext).toContain("&lt;p title=&quot;a&quot;&gt;Mở");
    expect(pageContext).toMatch(/ sandbox="[^"]*allow-top-navigation-by-user-activation/);
    expect(pageContext).not.toMatch(/allow-scripts|allow-same-origin|allow-forms/);
  });

  it("turns URLs in the text body into links, without surrounding punctuation", () => {
    expect(renderMailPage({ locale, mail, base })).toContain(
      '(<a href="http://localhost:3000/links/abc?x=1&amp;y=2">http://localhost:3000/links/abc?x=1&amp;y=2</a>). Cảm ơn.',
    );
  });

  it.each([
    ["Open the dossier", ["nominations/n-8fsj3jv6zro8ii9x"]],
    ["Open the ballot", ["nominations/n-8fsj3jv6zro8ii9x", `ballot/${"a".repeat(43)}`]],
  ])("offers “%s” to a reader of English", (label, paths) => {
    const urls = paths.map((path) => `http://localhost:3000/${path}`);
    const page = renderMailPage({
      locale: { ...locale, language: "en" },
      mail: { ...mail, text: urls.join("\n") },
      base,
    });
    expect(page).toContain(`<a class="button" href="${urls.at(-1)?.replace(/^https?:\/\/[^/]+/u, "")}">${label}</a>`);
  });

  it("omits a body that the email lacks", () => {
    expect(renderMailPage({ locale, mail: { ...mail, html: "" }, base })).not.toContain("<iframe");
    expect(renderMailPage({ locale, mail: { ...mail, text: "" }, base })).not.toContain("Bản chữ thuần");
  });
});
