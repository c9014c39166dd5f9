import { type BrowserPage, createBrowser, postsTo, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision } from "#infra/scenarios/demo/steps/sign.ts";
import { drawSubmission, sendSubmission, uploadForSubmission } from "#infra/scenarios/demo/steps/submission.ts";
import { accepted, administrator, submit } from "#test/rehearsal/cases.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { signAsProvince } from "#test/support/a-submission.ts";
import { approveNominee, todayOn } from "../decisions/office.ts";
import { createProvincialNomination, giaLaiSeason, loadProvincialSeason } from "../provinces/provincial-season.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { findLink, opposite, type Pair, readValue, reasons, type Stage } from "./play-pair.ts";

const { desk, chairman } = demoUsers;
const reviewer = demoUsers.reviewerIn["Gia Lai"];
const sendingBack = { action: "return", reason: "Sai tên người được khen" };

/** Carries a person to a draft decision that waits for the chairman. */
async function draftFor({ host, url }: Stage, person: string) {
  const { id, officer } = await createSubmittedNomination(host, { person });
  await reviewByMail(url, reviewer, person, { answer: "approve" });
  await reviewByMail(url, desk, person, { answer: "approve", score: "90" });
  await host.settled();
  await draftDecision(url, desk, "dot-xuat-2022", "MERIT_CHAIR");
  await host.settled();
  const dossier = await (await signedInBrowser(url, desk)).open(`/nominations/${id}`);
  const path = /\/decisions\/d-\w+/u.exec(findLink(dossier, "/decisions/d-"))?.[0] ?? "";
  return { id, officer, path, link: await waitForEmailedLink(url, chairman, "sign", "") };
}

const standIn = { name: "Trần Thị Ký Thay", email: "ky-thay@lmhtxvn.example" };

/** Gives the chairman a stand-in for today, unless he has her already. */
async function nameStandIn({ host, url }: Stage): Promise<void> {
  if ((await fetchEmailsTo(url, standIn.email)).length > 0) return;

  const term = { seat: "chairman@lien-minh-htx-viet-nam", from: todayOn(host), until: todayOn(host) };
  await submit(url, administrator, "/stand-in", { ...standIn, ...term });
  const link = await waitForEmailedLink(url, demoUsers.council[0]!, "seat", standIn.name);
  const chair = createBrowser(url);
  accepted(await chair.send(await chair.open(link), postsTo(link), { answer: "agreed" }));
  await host.settled();
}

/** The stand-in gives the first answer, and the chairman both of his afterwards. */
const afterStandIn = (name: string, person: string, fields: Readonly<Record<string, string>>): Pair => ({
  name,
  routes: ["/sign/{link}"],
  prepare: async (stage) => {
    await nameStandIn(stage);
    const { link } = await draftFor(stage, person);
    return {
      first: { path: await waitForEmailedLink(stage.url, standIn.email, "sign", ""), fields },
      late: [{ action: "sign" }, sendingBack].map((late) => ({ path: link, fields: late, says: standIn.name })),
    };
  },
});

/** Has the office file a signed copy, which then waits for a second person. */
async function fileCopyFor({ host }: Stage, person: string, number: string) {
  const office = await approveNominee(host, person);
  const entry = { number, date: todayOn(host) };
  accepted(await office.draw(entry));
  const unsigned = await office.download();
  await office.upload(await signAsProvince(unsigned));
  accepted(await office.send(entry));
  const confirmation = { as: administrator, path: `${office.path}/confirm`, fields: { answer: "approve", ...entry } };
  return { office, entry, unsigned, confirmation };
}

/** Appraises a person in Gia Lai's own season, and returns the page that draws her proposal. */
async function awaitProposal({ host }: Stage, person: string): Promise<string> {
  await loadProvincialSeason(host);
  await createProvincialNomination(host, { person });
  return `/submissions?alliance=${giaLaiSeason.allianceId}&season=${giaLaiSeason.id}&kind=proposal`;
}

/** Draws a proposal and uploads its scan. Returns its path. */
async function drawProposal({ url }: Stage, listPath: string, number: string): Promise<string> {
  const browser = await signedInBrowser(url, reviewer);
  const drawn = accepted(await drawSubmission(browser, listPath, { number, signer: "Lê An", dossiers: 1 }));
  const scan = { fileName: "to-trinh.png", mediaType: "image/png", bytes: aSealPicture(200) };
  await uploadForSubmission(browser, drawn, "submission-letter", scan);
  return new URL(drawn.url).pathname;
}

/** Files a proposal, and has its sender propose another number for it. */
async function proposeNumber(stage: Stage, person: string, number: string): Promise<string> {
  const paper = await drawProposal(stage, await awaitProposal(stage, person), number);
  const browser = await signedInBrowser(stage.url, reviewer);
  accepted(await sendSubmission(browser, await browser.open(paper), "scan"));
  await submit(stage.url, reviewer, `${paper}?renumber`, { number: `${number}0`, reason: "Gõ nhầm số" });
  return `${paper}?renumber`;
}

const confirmNumber = (page: BrowserPage) => ({ compared: readValue(page, "compared") });
const dropNumber = (why: string) => (page: BrowserPage) => ({ drop: readValue(page, "drop"), why });

export const decisionPairs: readonly Pair[] = [
  {
    name: "a signed draft is sent back or reworded, or loses its nominee",
    routes: ["/sign/{link}", "/decisions/{id}/amend/{act}", "/nominations/{id}/withdraw"],
    prepare: async (stage) => {
      const { id, officer, path, link } = await draftFor(stage, "Rơ Mah Ký Trước");
      return {
        first: { path: link, fields: { action: "sign" } },
        late: [
          { path: link, fields: sendingBack },
          { as: officer, path: `/nominations/${id}/withdraw`, fields: {}, says: "Chưa có gì thay đổi ở hồ sơ" },
          {
            as: desk,
            path: `${path}/amend/merit?nomination=${id}`,
            fields: { merit: "Tạo nhiều việc làm" },
            says: "không sửa được nữa",
          },
        ],
      };
    },
  },
  {
    name: "a draft that was sent back is signed, or cancelled",
    routes: ["/sign/{link}", "/decisions/{id}/cancel"],
    prepare: async (stage) => {
      const { path, link } = await draftFor(stage, "Rơ Mah Trả Lại");
      return {
        first: { path: link, fields: sendingBack },
        late: [
          { path: link, fields: { action: "sign" }, status: 410 },
          { path: link, fields: { ...sendingBack, ...reasons[1] }, status: 410 },
          { as: desk, path: `${path}/cancel`, fields: reasons[1] },
        ],
      };
    },
  },
  {
    name: "a confirmed copy is sent back, renumbered or cancelled",
    routes: ["/decisions/{id}/confirm", "/decisions/{id}/issue", "/decisions/{id}/cancel"],
    prepare: async (stage) => {
      const { office, entry, confirmation } = await fileCopyFor(stage, "Rơ Mah Xác Nhận", "1244");
      return {
        first: confirmation,
        late: [
          { ...confirmation, fields: { answer: "return", ...reasons[1] } },
          { as: desk, path: `${office.path}/issue`, fields: { ...entry, number: "1245", action: "send" } },
          {
            as: desk,
            path: `${office.path}/cancel`,
            fields: { ...reasons[1], consent: "yes" },
            says: "Không hủy được nữa",
          },
        ],
      };
    },
  },
  {
    name: "a confirmed replacement is taken back",
    routes: ["/decisions/{id}/replace"],
    prepare: async (stage) => {
      const { office, entry, unsigned, confirmation } = await fileCopyFor(stage, "Rơ Mah Thay Bản", "1250");
      accepted(await office.confirm(administrator, entry));
      await office.upload(await signAsProvince(unsigned, { name: "Nguyễn Văn Ký" }), "replace");
      accepted(await office.sendReplacement("Đã lưu nhầm tệp"));
      const path = `${office.path}/replace`;
      return {
        first: confirmation,
        late: [{ as: desk, path, fields: (page) => ({ remove: readValue(page, "remove") }) }],
      };
    },
  },
  afterStandIn("the chairman answers a draft that his stand-in sent back", "Rơ Mah Thay Trả", sendingBack),
  afterStandIn("the chairman answers a draft that his stand-in signed", "Rơ Mah Thay Ký", { action: "sign" }),
  {
    name: "an issued paper is discarded, or drawn again",
    routes: ["/submissions", "/submissions/{id}", "/review/{link}/submissions", "/review/{link}/submissions/{id}"],
    prepare: async (stage) => {
      const listPath = await awaitProposal(stage, "Siu Tờ Trình");
      const path = await drawProposal(stage, listPath, "21");
      const link = await waitForEmailedLink(stage.url, reviewer, "review", "");
      const [discarding, drawing] = [
        { discard: "yes", consent: "yes" },
        { number: "22", signer: "Lê Văn Khác" },
      ];
      return {
        first: { as: reviewer, path, fields: { how: "scan" } },
        late: [
          { as: reviewer, path, fields: discarding },
          { as: reviewer, path, fields: (page) => ({ remove: readValue(page, "remove") }) },
          { as: reviewer, path: listPath, fields: drawing },
          { path: link + path, fields: discarding },
          { path: link + listPath, fields: drawing },
        ],
      };
    },
  },
  {
    name: "a paper's confirmed number is refused",
    routes: ["/submissions/{id}"],
    prepare: async (stage) =>
      opposite(
        { as: desk, path: await proposeNumber(stage, "Siu Đổi Số", "31") },
        confirmNumber,
        dropNumber("Số cũ đúng"),
      ),
  },
  {
    name: "a paper's refused number is confirmed, or refused for another reason",
    routes: ["/submissions/{id}"],
    prepare: async (stage) => {
      const page = { as: desk, path: await proposeNumber(stage, "Siu Giữ Số", "41") };
      return {
        first: { ...page, fields: dropNumber("Số cũ đúng") },
        late: [confirmNumber, dropNumber("Bản quét bị mờ")].map((fields) => ({ ...page, fields })),
      };
    },
  },
  {
    name: "a discarded paper is issued",
    routes: ["/submissions/{id}"],
    prepare: async (stage) => {
      const path = await drawProposal(stage, await awaitProposal(stage, "Siu Bỏ Tờ"), "51");
      return opposite({ as: reviewer, path }, { discard: "yes", consent: "yes" }, { how: "scan" });
    },
  },
];
