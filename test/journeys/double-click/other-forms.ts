import { parse } from "node-html-parser";
import { type BrowserPage, createBrowser, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { officerOf } from "#test/browser/support/cooperatives.ts";
import type { BrowserSeason } from "#test/browser/support/seed-browser-season.ts";
import { draftNomineeList } from "#test/browser/support/send-list.ts";
import { accepted, administrator, submit } from "#test/rehearsal/cases.ts";

type Fields = Readonly<Record<string, string | readonly string[]>>;

/**
 * Who opens which page, and the input of each form that follows. A path with several parts names
 * the first page, then the links to follow, and last the end of the form's action, or nothing if the
 * form posts to its own page.
 */
type FormCase = readonly [
  as: string | undefined,
  path: string | readonly [string, ...string[]],
  ...steps: (Fields | (() => Promise<Fields>))[],
];

const { desk, reviewerIn, voters } = demoUsers;
const reason = "Theo văn bản mới của Ban Thường vụ.";
const objector = "dan@thon1.example";
const applicant = "mo@iamonong.example";
const waitingDecisions = "/decisions?season=bang-khen-2022";

/** The forms that neither the seeded season nor the rehearsal's cases send. In this order. */
export function listOtherForms({ url, links, nominations, sessions, campaign }: BrowserSeason): FormCase[] {
  const readCode = (email: string) => async () => ({
    code: /\d{4}-\d{4}/u.exec((await fetchEmailsTo(url, email))[0]?.text ?? "")?.[0] ?? "",
  });
  const leader = voters["Gia Lai"];
  const unit = "/registry/organisations/htx-nam-yang";
  return [
    [undefined, links.question, { "answer-1": "3,5 tỷ đồng." }],
    [undefined, links.office, { name: "Lê Thuế", position: "Chi cục trưởng" }],
    [undefined, links.facts, { name: "Lê Văn Hồng", consent: "yes" }],
    [undefined, links.unit, { answer: "confirmed" }],
    [undefined, links.seat, { answer: "refused" }],
    [undefined, `${links.review}/questions`, { question: "Số thành viên là bao nhiêu?" }],
    [
      undefined,
      `/nominees/${nominations.published}`,
      { what: "Hợp tác xã còn nợ lương.", name: "Lê Dân", email: objector },
      readCode(objector),
    ],
    [desk, `/desk/nominations/${nominations.objected}/objections`, { answer: reason, note: reason }],
    [desk, [`/nominations/${nominations.inStage}`, "/remind"], {}],
    [desk, `/desk/several?n=${nominations.returned}&act=remind`, { act: "remind" }],
    [desk, `/desk/nominations/${nominations.inStage}/reassign`, { reason }],
    [leader, `/sessions/${sessions.open}/remind`, {}],
    [desk, `/sessions/${sessions.open}/cancel`, { reason }],
    [officerOf("htx-dan-len-quy-anh"), `/nominations/${nominations.returned}/withdraw`, {}],
    [desk, `/campaigns/${campaign}/late?q=Diên+Hồng`, { reason }],
    [undefined, links.reviewList, { consent: "yes" }],
    [desk, [waitingDecisions, "/decisions/d-", "/remind"], {}],
    [demoUsers.chairman, "/sign", {}],
    [desk, [waitingDecisions, "/decisions/d-", "/amend/merit", "/amend/merit"], { merit: "Tạo việc làm" }],
    [desk, [waitingDecisions, "/decisions/d-", "/cancel", "/cancel"], { reason }],
    [
      undefined,
      "/join",
      {
        unit: "HTX Ia Mơ Nông",
        province: "Gia Lai",
        name: "Ksor Mơ",
        position: "Giám đốc",
        email: applicant,
      },
      readCode(applicant),
    ],
    [reviewerIn["Gia Lai"], ["/registry/organisations", "/registry/requests/", ""], { answer: "confirmed" }],
    [administrator, ["/registry/proposals", "/registry/regulations/h-", ""], { reason }],
    [undefined, ["/", "/language"], { language: "en" }],
    [demoUsers.reviewerIn["Gia Lai"], "/province/seasons", { name: "Đợt bấm hai lần" }],
    [demoUsers.reviewerIn["Gia Lai"], "/province/seasons/lien-minh-htx-gia-lai-dot-bam-hai-lan", { flags: "2" }],
    [desk, "/registry/seasons/co-thi-dua-2022", { closes: "2022-12-20", reason }],
    [
      desk,
      "/registry/seasons/new?like=co-thi-dua-2022",
      {
        name: "Xét tặng Cờ thi đua năm 2024",
        year: "2024",
        pledge: "optional",
        opens: "2024-09-01",
        closes: "2024-12-15",
      },
    ],
    [desk, "/registry/clusters/2024/tay-nguyen", { leader: "lien-minh-htx-kon-tum" }],
    [desk, "/registry/organisations/new", { name: "HTX Măng Bút", province: "Kon Tum" }],
    [desk, unit, { place: "xã Nam Yang, huyện Đắk Đoa", reason }],
    [administrator, `${unit}/people`, { role: "officer", name: "Siu Mới", email: "moi@namyang.example" }],
    [administrator, "/registry/people/p-htx-nam-yang", { name: "Nguyễn Thị Sửa", reason }],
    [administrator, "/registry/roles/lien-minh-htx-viet-nam/desk/end", { until: "2022-12-31", reason }],
    [
      administrator,
      "/registry/mergers/new",
      {
        members: ["lien-minh-htx-cao-bang", "lien-minh-htx-lang-son"],
        lead: "lien-minh-htx-cao-bang",
        name: "Liên minh HTX tỉnh Cao Lạng",
        province: "Cao Lạng",
        from: "2023-01-01",
        reason,
      },
      { step: "merge" },
    ],
    [administrator, "/registry/mergers/lien-minh-htx-tuyen-quang-2025", { reason }],
    [reviewerIn["Kon Tum"], ["/", "/sign-out"], {}],
  ];
}

/** Sends a case's forms. A choice that a case leaves open gets its first option. */
export async function sendForms(url: string, [as, path, ...steps]: FormCase): Promise<void> {
  const browser = as === undefined ? createBrowser(url) : await signedInBrowser(url, as);
  const [start, ...parts] = typeof path === "string" ? [path, ""] : path;
  const ending = parts.pop() ?? "";
  let page = accepted(await browser.open(start));
  for (const part of parts) {
    const link = page.links.find(({ href }) => href.includes(part));
    if (!link) throw new Error(`“${page.title}” has no link with ${part}`);
    page = accepted(await browser.open(link.href));
  }
  const target = ending === "" ? new URL(page.url).pathname : ending;
  for (const step of steps) {
    const fields = {
      ...chooseFirstOptions(page),
      ...(typeof step === "function" ? await step() : step),
    };
    page = accepted(
      await browser.send(
        page,
        ({ method, action }) =>
          method === "POST" && [target, `${target}/code`].some((end) => new URL(action).pathname.endsWith(end)),
        fields,
      ),
    );
  }
}

export async function commitSheet(url: string): Promise<void> {
  const browser = await signedInBrowser(url, desk);
  const form = (await browser.open("/registry/sheet")).forms.find(({ multipart }) => multipart);
  if (!form) throw new Error("The sheet's page takes no file");
  const rows = "Mã;Loại;Tên đơn vị;Tỉnh, thành phố\n;Hợp tác xã;HTX Đắk Ring;Kon Tum";
  const file = { fileName: "danh-sach.csv", mediaType: "text/csv", bytes: Buffer.from(rows) };
  const preview = accepted(await browser.upload(form, file));
  accepted(await browser.send(preview, ({ action }) => action.includes("/registry/sheet/"), { reason }));
}

export async function removeListFile(url: string): Promise<void> {
  const officer = officerOf("htx-nam-yang");
  const letter = readSampleDossier("htx-nam-yang", "FLAG_VCA").filter(({ slot }) => slot === "submission-letter");
  const rows = "Họ và tên;Chức vụ;Thành tích\nKsor Bỏ;Thủ kho;Giữ kho 20 năm";
  const path = `${await draftNomineeList(url, officer, letter, rows)}/files`;
  const { html } = await (await signedInBrowser(url, officer)).open(path);
  const remove = /name="remove" value="([^"]+)"/u.exec(html)?.[1] ?? "";
  await submit(url, officer, path, { remove });
}

export async function recogniseFile({ url, decision }: BrowserSeason): Promise<void> {
  const browser = createBrowser(url);
  const bytes = await browser.download(`${decision}/decision.pdf`);
  const form = (await browser.open("/verify")).forms.find(({ multipart }) => multipart);
  if (!form) throw new Error("The verification page takes no file");
  accepted(await browser.upload(form, { fileName: "qd.pdf", mediaType: "application/pdf", bytes }));
}

function chooseFirstOptions({ html }: BrowserPage): Fields {
  const page = parse(html);
  const inputs = page.querySelectorAll("input[type=radio], input[name=approve]");
  const open = [...Map.groupBy(inputs, (input) => input.getAttribute("name") ?? "")]
    .filter(([, group]) => !group.some((input) => input.hasAttribute("checked")))
    .map(([name, [first]]) => [name, first?.getAttribute("value") ?? ""] as const);
  const holder = page.querySelectorAll("select[name=to] option")[1]?.getAttribute("value");
  return { ...Object.fromEntries(open), ...(holder !== undefined && { to: holder }) };
}
