import { expect, it } from "vitest";
import {
  paragraph,
  withMailLayout,
  type MailBlock,
  renderMailBody,
  withReplacedLinkNotice,
} from "#functions/platform/mails/mail-body.ts";

const hostile = `<img src=x onerror="alert('1')">&amp;`;
const blocks: MailBlock[] = [
  { kind: "paragraph", text: `${hostile}\nhai` },
  { kind: "facts", rows: [{ label: hostile, value: hostile }] },
  { kind: "list", items: [hostile] },
  { kind: "button", lead: hostile, label: hostile, url: `https://a.example/"><script>${hostile}` },
];

it.each(blocks.map((block) => [block.kind, block] as const))(
  "escapes markup in an email's %s block",
  (_kind, block) => {
    const { html, text } = renderMailBody([block]);
    expect(html).not.toMatch(/<img|<script|onerror="|="https:[^"]*"></);
    expect(html).toContain("&lt;img src=x onerror=&quot;alert(&#39;1&#39;)&quot;&gt;&amp;amp;");
    expect(text).toContain("<img src=x");
  },
);

it("escapes markup in the subject, the preview, the sender and the help line", () => {
  const { html } = withMailLayout({ subject: hostile, text: `-\n\n${hostile}`, html: "" }, hostile, hostile, hostile);
  expect(html).not.toContain("<img");
});

const opening = [paragraph("Kính gửi ông/bà,"), paragraph("Hồ sơ được trả lại.")];
const button: MailBlock = { kind: "button", lead: "Xin bấm nút.", label: "Mở", url: "https://a.example/secret" };
const facts = (label: string, isCode = false): MailBlock => ({ kind: "facts", rows: [{ label, value: "X", isCode }] });
const layOut = (subject: string, body = renderMailBody(opening), alliance?: string) =>
  withMailLayout({ subject, ...body }, "024", "https://a.example/privacy", alliance).html;
const readPreview = (html: string) => /<body[^>]*><div style="display:none[^>]*>([^&<]*)/u.exec(html)?.[1];

it("raises a button with its lead above the facts that only identify the subject", () => {
  expect(renderMailBody([...opening, facts("Đợt xét"), button]).text).toMatch(
    /Xin bấm nút\.\n\nMở:\n\S+\n\nĐợt xét: X$/u,
  );
});

it.each<[string, MailBlock]>([
  ["a list", { kind: "list", items: ["X"] }],
  ["a reason", facts("Lý do trả lại")],
  ["a code", facts("Mã", true)],
])("keeps a button below %s", (_name, news) => {
  const { text } = renderMailBody([...opening, news, facts("Đợt xét"), button]);
  expect(text).toMatch(/X\n\nXin bấm nút\.\n\nMở:\n\S+\n\nĐợt xét: X$/u);
});

it.each([
  ["Cần bỏ phiếu, hạn 13/10/2022: Phiên họp: cuối năm", "Cần bỏ phiếu, hạn 13/10/2022"],
  ["Nhắc: có câu hỏi về hồ sơ: HTX Mẫu", "Nhắc: có câu hỏi về hồ sơ"],
  ["Mã đăng nhập Suy Tôn", "Mã đăng nhập Suy Tôn"],
])("heads “%s” with its topic", (subject, headline) => {
  expect(/<h1[^>]*>(.*?)<\/h1>/u.exec(layOut(subject))?.[1]).toBe(headline);
});

it("previews the paragraph after the greeting", () => {
  expect(readPreview(layOut("-"))).toBe("Hồ sơ được trả lại.");
});

it("previews the news, not the notice of a replaced link", () => {
  expect(readPreview(layOut("-", withReplacedLinkNotice(renderMailBody(opening))))).toBe("Hồ sơ được trả lại.");
});

it("never previews a link", () => {
  const body = renderMailBody([paragraph("Kính gửi,"), paragraph("https://a.example/secret"), paragraph("Hạn mai.")]);
  expect(readPreview(layOut("-", body))).toBe("Hạn mai.");
});

it("names a province's own alliance as the sender", () => {
  const html = layOut("-", undefined, "Liên minh HTX tỉnh Lâm Đồng");
  expect(html).toContain(">Liên minh HTX tỉnh Lâm Đồng</td>");
  expect(html).not.toContain("Việt Nam");
});

it("lays out a body that an earlier release queued, and changes nothing in it", () => {
  const queued = {
    text: "Kính gửi ông/bà,\n\nMời bỏ phiếu.\n\nPhiên: Cuối năm",
    html: '<p style="margin:0 0 16px">Kính gửi ông/bà,</p><p style="margin:0 0 16px">Mời bỏ phiếu.</p><table role="presentation"><tr><td>Phiên</td><td>Cuối năm</td></tr></table>',
  };
  const html = layOut("Cần bỏ phiếu: Cuối năm", queued);
  expect(html).toContain(`Cần bỏ phiếu</h1>${queued.html}`);
  expect(readPreview(html)).toBe("Mời bỏ phiếu.");
});
