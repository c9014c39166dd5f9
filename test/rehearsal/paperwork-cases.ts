import { signedInBrowser, type BrowserPage } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import {
  drawSubmission,
  issueSubmissionByMail,
  packBundle,
  recordAnswer,
  sendAsScan,
  sendSubmission,
  uploadForSubmission,
} from "#infra/scenarios/demo/steps/submission.ts";
import { officerOf } from "#test/browser/support/cooperatives.ts";
import { createProvincialNomination, loadProvincialSeason } from "#test/journeys/provinces/provincial-season.ts";
import { createSubmittedNomination } from "#test/journeys/support/create-nomination.ts";
import type { SeasonHost } from "#test/journeys/support/season-host.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { signAsProvince } from "#test/support/a-submission.ts";
import { playBlocMeeting } from "./bloc-case.ts";
import { accepted, submit } from "./cases.ts";
import { playProgram } from "./program-case.ts";

const { desk } = demoUsers;
const reviewer = demoUsers.reviewerIn["Gia Lai"];
const unit = "htx-nam-yang";

const findLink = ({ links, title }: BrowserPage, part: string): string => {
  const link = links.find(({ href }) => href.includes(part));
  if (!link) throw new Error(`“${title}” has no link with ${part}`);
  return link.href;
};

const nominateAndAppraise = async (host: SeasonHost, person: string) => {
  await createSubmittedNomination(host, { nominee: unit, person });
  await reviewByMail(host.url, reviewer, person, { answer: "approve" });
  await host.settled();
};

/** Cases that create their own records. They run in this order, on a host with only the registry. */
export const paperworkCases: Readonly<Record<string, (host: SeasonHost) => Promise<unknown>>> = {
  "send a scanned submission by the emailed link": async (host) => {
    await nominateAndAppraise(host, "Siu Một");
    await issueSubmissionByMail(host.url, reviewer, { number: "7", signer: "Lê An", dossiers: 1 });
  },

  "send a digitally signed submission that needs the fonts layer": async (host) => {
    await nominateAndAppraise(host, "Siu Hai");
    const browser = await signedInBrowser(host.url, reviewer);
    const input = { number: "12", signer: "Thạch Sóc Kha (សុខា)", dossiers: 1 };
    const drawn = accepted(await drawSubmission(browser, "/submissions", input));
    const signed = await uploadForSubmission(browser, drawn, "submission-letter", {
      fileName: "to-trinh.pdf",
      mediaType: "application/pdf",
      bytes: await signAsProvince(await browser.download(findLink(drawn, "?file=drawn"))),
    });
    accepted(await sendSubmission(browser, signed, "digital"));
  },

  "propose a provincial award, pack its bundles and record the answer": async (host) => {
    const { url } = host;
    await loadProvincialSeason(host);
    const browser = await signedInBrowser(url, reviewer);
    for (const [index, person] of ["Siu Ba", "Siu Bốn"].entries()) {
      const { id } = await createProvincialNomination(host, { person });
      const reviews = await waitForEmailedLink(url, reviewer, "review", "");
      const listPath = `${index === 0 ? "" : reviews}/submissions`;
      const input = { number: `2${index}`, signer: "Lê An", dossiers: 1 };
      const sent = await sendAsScan(browser, await drawSubmission(browser, listPath, input));
      await packBundle(browser, sent);
      const date = /\d\d\/\d\d\/\d{4}/u.exec(sent.title)?.[0] ?? "";
      accepted(await recordAnswer(browser, sent, { number: "614/QĐ-UBND", date, granted: id }));
    }
  },

  "enter an earlier award with its scan, and confirm it": async (host) => {
    const { url } = host;
    const officer = officerOf(unit);
    const draft = await submit(url, officer, `/units/${unit}/earlier-awards`, {
      who: "collective",
      award: "MERIT_BCH",
      year: "2020",
      number: "77/QĐ-LMHTXVN",
      date: "20/12/2020",
      issuer: "Liên minh Hợp tác xã Việt Nam",
    });
    const form = draft.forms.find(({ multipart }) => multipart);
    if (!form) throw new Error(`“${draft.title}” takes no scan`);
    const scan = { fileName: "quyet-dinh.png", mediaType: "image/png", bytes: aSealPicture(200) };
    accepted(await (await signedInBrowser(url, officer)).upload(form, scan));
    await host.settled();
    const entry = new URL(draft.url).pathname;
    await submit(url, officer, entry, { action: "send" });
    await host.settled();

    const confirmer = await signedInBrowser(url, reviewer);
    const page = await confirmer.open(findLink(await confirmer.open("/earlier-awards"), entry));
    await confirmer.download(findLink(page, "/files/"));
    await submit(url, reviewer, entry, { action: "confirm" });
    accepted(await confirmer.open(`/units/${unit}/awards`));
  },

  "set up a bloc and confirm its meeting": playBlocMeeting,

  "add a base salary to the legal register": async ({ url }) => {
    const browser = await signedInBrowser(url, desk);
    const page = await browser.open("/registry/law/salary/new");
    const salary = { dong: "3.000.000", from: "01/07/2027", supersede: "yes" };
    accepted(await browser.send(page, ({ fields }) => fields.has("dong"), salary));
  },

  "open and edit a province's season": async ({ url }) => {
    const reviewer = demoUsers.reviewerIn["Gia Lai"];
    await submit(url, reviewer, "/province/seasons", { name: "Đợt thử" });
    await submit(url, reviewer, "/province/seasons/lien-minh-htx-gia-lai-dot-thu", { flags: "2" });
  },
  "enter a day off": async ({ url }) => {
    await submit(url, demoUsers.administrator, "/registry/days-off", { date: "03/01/2023", notice: "Thông báo 01/TB" });
  },
  "remove a province's season": async ({ url }) => {
    await submit(url, reviewer, "/province/seasons", { name: "Đợt mở nhầm" });
    const browser = await signedInBrowser(url, reviewer);
    const page = await browser.open("/province/seasons/lien-minh-htx-gia-lai-dot-mo-nham");
    accepted(await browser.send(page, ({ fields }) => fields.get("action") === "remove", { consent: "yes" }));
  },
  "propose an administrator as the chairman, and withdraw it": async ({ url }) => {
    const fields = { name: "Lê Quản Trị", email: "quantri2@lmhtxvn.example", reason: "Cần người thứ hai" };
    const page = await submit(url, demoUsers.chairman, "/registry/organisations/lien-minh-htx-viet-nam/people", fields);
    await submit(url, demoUsers.chairman, page.url);
  },
  "set a season's competence": ({ url }) =>
    submit(url, desk, "/registry/seasons/bang-khen-2022/competence", { openToCooperatives: [] }),

  "name a stand-in": ({ url }) =>
    submit(url, officerOf(unit), "/stand-in", {
      seat: `officer@${unit}`,
      name: "Rơ Châm Thay",
      email: "thay@htx-nam-yang.example",
      from: "01/11/2022",
      until: "05/11/2022",
    }),

  "submit a dossier with an API key": playProgram,
};
