import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "node-html-parser";
import { expect, it } from "vitest";
import { mailsTo } from "../../infra/local/demo/mailbox.ts";
import { readDossier } from "../../infra/local/demo/papers.ts";
import { appointAdministrator, loadBase } from "../../infra/local/demo/start-demo.ts";
import { type Form, type SeenPage, until, visitor } from "../../infra/local/demo/visitor.ts";
import { startHost } from "../../infra/local/host.ts";
import { aFolder } from "../local/host/a-host.ts";
import { asPem, keyPem } from "../support/a-certificate.ts";
import { aSealPicture } from "../support/a-picture.ts";
import { anAuthority } from "../support/an-authority.ts";

const administrator = "lan@lienminh.example";
const officer = "lap@namyang.example";

/** Starts the product as `ADMIN_EMAIL=… npm start` does, with more settings. */
const started = async (dataDir: string, outside: Readonly<Record<string, string>>) => {
  const clockStart = Date.parse("2026-03-02T02:00:00Z");
  const host = await startHost({ dataDir, port: 0, clockStart, keep: 100, outside });
  await loadBase(host);
  await appointAdministrator(host, administrator);
  return host;
};

const at = (path: string) => (form: Form) =>
  new URL(form.action).pathname === path && form.method === "POST";
const here = (page: SeenPage) => new URL(page.url).pathname;

/** The links of the list of what is left to do, in its order. */
const tasksOn = ({ html }: SeenPage): string[] =>
  parse(html)
    .querySelectorAll("section[aria-labelledby=setup] a")
    .map((link) => link.getAttribute("href") ?? "");

/** Somebody who reads a mail and comes in by its code. */
const comeIn = async (home: string, email: string) => {
  const browser = visitor(home);
  const asked = await browser.send(await browser.open("/"), at("/sign-in"), { email });
  const code = /\d{4}-\d{4}/.exec((await mailsTo(home, email))[0]?.text ?? "")?.[0] ?? "";
  return { browser, page: await browser.send(asked, at("/sign-in/code"), { code }) };
};

/** What is typed into the form that a task leads to; people are called by what they do where. */
const typed = (href: string, number: number): Readonly<Record<string, string>> => {
  const { pathname, searchParams } = new URL(href, "http://x");
  if (pathname.startsWith("/registry/people/"))
    return { name: "Trần Thị Lan", reason: "Ghi họ tên lần đầu" };
  if (pathname.endsWith("/people")) {
    const [role = ""] = searchParams.getAll("role");
    const address = `${role}-${number}@${pathname.split("/")[3] ?? ""}.example`;
    return { name: `Ông ${address}`, email: address };
  }
  if (pathname === "/registry/organisations/new")
    return { name: "HTX Nông nghiệp Nam Yang", province: "Gia Lai" };
  return {}; // The first season is filled in, and opened as it is.
};

const aSealFolder = () => {
  const path = mkdtempSync(join(tmpdir(), "seal-"));
  const { root, middle, own } = anAuthority();
  writeFileSync(join(path, "certificate.pem"), asPem(own.der, middle.der, root.der));
  writeFileSync(join(path, "key.pem"), keyPem(own.privateKey));
  writeFileSync(join(path, "seal.png"), aSealPicture());
  return {
    path,
    [Symbol.dispose]: () => {
      rmSync(path, { recursive: true });
    },
  };
};

it("the list on the first page leads from the first mail to a nomination that its province reviews", async () => {
  await using folder = await aFolder();
  using seal = aSealFolder();
  let host = await started(folder.path, { DEMO: "0" });
  try {
    const [first] = await mailsTo(host.url, administrator);
    const link = /\/sign-in\/code\?\S+/.exec(first?.text ?? "")?.[0] ?? "";
    await host.close();
    // The link works after a restart, which also brings what only whoever runs the host can set.
    host = await started(folder.path, { SEAL_DIR: seal.path, HELP_LINE: "024 1234 5678" });
    expect(host.demo, "invented people come among real ones").toBe(false);
    const admin = visitor(host.url);
    // A mail scanner that submits the form as served neither signs in nor uses up the link.
    const scanned = await admin.send(await admin.open(link), at("/sign-in/code"));
    expect(scanned.status).toBe(422);
    let page = await admin.send(scanned, at("/sign-in/code"), { consent: "yes" });
    expect(here(page)).toBe("/registry");

    const own = await admin.open(tasksOn(page)[0] ?? "");
    const slip = { name: "Trần Thị Lan", email: "ian@lienminh.example" };
    const refused = await admin.send(own, at(here(own)), slip);
    expect(refused.text, "nobody could come in any more").toContain("địa chỉ của chính mình");

    const forms: string[] = [];
    const lists = [page.text];
    let reviewer = "";
    for (let [task] = tasksOn(page); task !== undefined; [task] = tasksOn(page)) {
      forms.push(task);
      expect(forms.length, page.text).toBeLessThan(20);
      const form = await admin.open(task);
      const fields = typed(task, forms.length);
      if (task.includes("gia-lai")) reviewer = fields["email"] ?? "";
      const sent = await admin.send(form, at(here(form)), fields);
      expect(sent.status, sent.text).toBe(200);
      if (task === "/registry/organisations/new") {
        const people = `${here(sent)}/people`;
        const who = { name: "Rơ Châm Lập", email: officer };
        await admin.send(await admin.open(people), at(people), who);
      }
      page = await admin.open("/");
      lists.push(page.text);
    }
    expect(lists.join("\n")).toContain("Còn thiếu 2 người. Chủ tịch Hội đồng");
    // Own name, desk, chairman, council of three, six provinces of the cluster, a cooperative, a season.
    expect(forms).toHaveLength(14);
    expect(page.text).not.toContain("Chuẩn bị nhận hồ sơ");
    expect(page.text).toContain("Trần Thị Lan");

    const { browser } = await comeIn(host.url, officer);
    const season = "thi-dua-thuong-xuyen-nam-2026";
    const start = await browser.open(`/nominations/new?season=${season}&award=MERIT_CHAIR`);
    const begun = await browser.send(start, at("/nominations/new"), { who: "unit" });
    const nomination = here(begun).replace("/details", "");
    await browser.send(await browser.open(`${nomination}/details`), at(`${nomination}/details`), {
      achievements: "Doanh thu tăng 12 %.",
    });
    const papers = await browser.open(`${nomination}/files`);
    for (const file of readDossier("htx-nam-yang", "MERIT_CHAIR")) {
      const slot = papers.forms.find(({ fields }) => fields.get("key")?.includes(`/${file.slot}/`));
      if (slot) await browser.upload(slot, file);
    }
    const sent = await until("the checks of the papers", async () => {
      const ready = await browser.open(`${nomination}/submit`);
      if (!ready.forms.some(at(`${nomination}/submit`))) return undefined;
      const page = await browser.send(ready, at(`${nomination}/submit`));
      // The check of a last paper may end in between: then the page asks to look again.
      return page.status === 409 ? undefined : page;
    });
    expect(sent.text).toContain("Đã nộp hồ sơ");

    const asked = await until("the mail to the reviewer", async () =>
      (await mailsTo(host.url, reviewer)).find(({ text }) => text.includes("/review/")),
    );
    const reading = visitor(host.url);
    const list = await reading.open(/\/review\/[\w-]{43}/.exec(asked.text)?.[0] ?? "");
    const waits = list.links.find(({ href }) => href.startsWith(`${list.url}/`));
    const review = await reading.open(waits?.href ?? "");
    const agreed = await reading.send(review, at(here(review)), { answer: "approve" });
    expect(agreed.text).toContain("Đã ghi ý kiến của ông/bà");
    expect(agreed.title).toContain("Không còn hồ sơ nào chờ ông/bà");
  } finally {
    await host.close();
  }
});
