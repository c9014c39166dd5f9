import type { Page } from "playwright-core";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { chooseFileToCompare } from "./choose-file-to-compare.ts";
import { registrationApplicant, officerOf } from "./cooperatives.ts";
import type { BrowserSeason } from "./seed-browser-season.ts";

/*
 * A page also goes through axe in dark mode and at 1,280 pixels if it has a kind of element that no
 * earlier page of its test file had. province-pages.test.ts checks a province's pages the same way.
 * These checks leave frames out; beside.test.ts checks the documents in their frames.
 */

/** A page of the product, and how to reach it in a given state. */
export type ProductPage = {
  readonly name: string;
  readonly path: string;
  /** Email address of the user to sign in as. Anonymous if omitted. */
  readonly as?: string;
  /** Interaction to run before the page is checked. */
  readonly act?: (page: Page) => Promise<void>;
};

/** One user of each role that has a home page of its own kind. */
export const homeUsers = {
  officer: officerOf("htx-van-tai-dien-hong"),
  reviewer: demoUsers.reviewerIn["Gia Lai"],
  leader: demoUsers.voters["Gia Lai"],
  voter: demoUsers.voters["Kon Tum"],
  desk: demoUsers.desk,
  chairman: demoUsers.chairman,
  administrator: "quantri@lmhtxvn.example",
} as const;

/** Lists every page of the product in each visually distinct state. */
export const productPages = (stage: BrowserSeason): readonly ProductPage[] => {
  const { nominations, links, sessions, decision } = stage;
  const nominationPath = (state: keyof typeof nominations, suffix = "") =>
    `/nominations/${nominations[state]}${suffix}`;
  const { desk } = demoUsers;
  const objectionPath = `/nominees/${nominations.published}`;
  const objectionAnswerPath = `/desk/nominations/${nominations.objected}/objections`;
  const administrator = "quantri@lmhtxvn.example";
  const opener = demoUsers.voters["Gia Lai"];
  const draft = officerOf("htx-van-tai-dien-hong");
  return [
    { name: "home", path: "/" },
    ...Object.entries(homeUsers).map(([role, as]) => ({ name: `home-${role}`, path: "/", as })),
    { name: "help-own", path: "/help", as: administrator },
    { name: "help-officer", path: "/help/officer" },
    { name: "help-handout", path: "/help/handout" },
    { name: "help-administrator", path: "/help/administrator", as: administrator },
    { name: "help-province", path: "/help/province" },
    { name: "verify", path: "/verify" },
    { name: "privacy", path: "/privacy" },
    { name: "decision-unknown", path: "/verify/99/2022" },
    { name: "decision-verified", path: decision },
    { name: "not-found", path: "/no-such-page" },
    { name: "nominees", path: "/nominees" },
    { name: "object", path: objectionPath },
    { name: "object-mistaken", path: objectionPath, act: (page) => submitEmptyForm(page) },
    { name: "object-code", path: objectionPath, act: (page) => fillObjectionForm(page) },
    { name: "objected", path: `${objectionPath}?said=sent` },
    { name: "object-too-late", path: `/nominees/${nominations.closed}` },
    { name: "nominations", path: "/nominations", as: draft },
    { name: "choose-award", path: "/nominations/new", as: draft },
    { name: "nominee", path: "/nominations/new?season=bang-khen-2022&award=MERIT_BCH", as: draft },
    { name: "many", path: medalListPath, as: draft },
    {
      name: "many-mistaken",
      path: medalListPath,
      as: draft,
      act: (page) => sendList(page, wrongPeople),
    },
    {
      name: "many-preview",
      path: medalListPath,
      as: draft,
      act: (page) => sendList(page, twoPeople),
    },
    { name: "many-nominated", path: medalListPath, as: draft, act: nominateTwo },
    { name: "many-papers", path: medalListPath, as: draft, act: openListAttachments },
    { name: "many-discard", path: medalListPath, as: draft, act: askToDiscardList },
    { name: "details", path: nominationPath("draft", "/details"), as: draft },
    { name: "files", path: nominationPath("draft", "/files"), as: draft },
    { name: "details-figures", path: nominationPath("draft", "/details?part=figures"), as: draft },
    { name: "details-awards", path: nominationPath("draft", "/details?part=awards"), as: draft },
    { name: "report", path: nominationPath("draft", "/report"), as: draft },
    { name: "report-to-confirm", path: links.report },
    { name: "scores", path: nominationPath("draft", "/scores"), as: draft },
    { name: "scores-to-check", path: links.scores },
    { name: "scores-mistaken", path: links.scores, act: (page) => submitEmptyForm(page) },
    { name: "submit", path: nominationPath("draft", "/submit"), as: draft },
    { name: "show-draft", path: nominationPath("draft"), as: draft },
    { name: "show-in-stage", path: nominationPath("inStage"), as: officerOf("htx-nam-yang") },
    {
      name: "show-returned",
      path: nominationPath("returned"),
      as: officerOf("htx-dan-len-quy-anh"),
    },
    {
      name: "files-returned",
      path: nominationPath("returned", "/files"),
      as: officerOf("htx-dan-len-quy-anh"),
    },
    { name: "show-closed", path: nominationPath("closed"), as: officerOf("htx-nam-yang") },
    {
      name: "withdraw",
      path: nominationPath("inStage", "/withdraw"),
      as: officerOf("htx-nam-yang"),
    },
    { name: "alliance", path: "/nominations", as: demoUsers.reviewerIn["Gia Lai"] },
    { name: "reviews", path: links.reviews },
    { name: "reviews-recorded", path: links.recorded },
    { name: "review", path: links.review },
    { name: "ask-unit", path: `${links.review}/questions` },
    {
      name: "ask-unit-mistaken",
      path: `${links.review}/questions`,
      act: (page) => submitEmptyForm(page),
    },
    { name: "ask-office", path: `${links.review}/questions?whom=office` },
    {
      name: "ask-office-mistaken",
      path: `${links.review}/questions?whom=office`,
      act: (page) => submitEmptyForm(page),
    },
    { name: "answer-for-office", path: links.office },
    {
      name: "answer-for-office-mistaken",
      path: links.office,
      act: (page) => submitEmptyForm(page),
    },
    { name: "answer-question", path: links.question },
    {
      name: "answer-question-mistaken",
      path: links.question,
      act: (page) => submitEmptyForm(page),
    },
    { name: "review-list", path: links.reviewList },
    {
      name: "review-list-nobody",
      path: links.reviewList,
      act: (page) => approveEmptySelection(page),
    },
    { name: "review-mistaken", path: links.review, act: (page) => returnWithoutReason(page) },
    { name: "review-appraisal", path: links.appraisal },
    { name: "review-answered", path: links.answered },
    { name: "submissions", path: `${links.reviews}/submissions` },
    { name: "link-unknown", path: `/review/${"a".repeat(43)}` },
    { name: "ballot", path: links.ballot },
    { name: "ballot-mistaken", path: links.ballot, act: (page) => continueToReview(page) },
    { name: "candidate", path: links.ballot, act: (page) => openDossier(page) },
    { name: "ballot-review", path: links.longBallot, act: (page) => agreeToAll(page) },
    { name: "ballot-receipt", path: links.longBallot, act: (page) => castAll(page) },
    { name: "ballot-cast", path: links.longBallot },
    { name: "unit-awards", path: "/units/lien-minh-htx-dak-nong/awards" },
    { name: "receipt-form", path: "/receipts" },
    { name: "receipt-mistaken", path: "/receipts", act: (page) => checkReceipt(page, "abc") },
    {
      name: "receipt-unknown",
      path: `/receipts?session=${sessions.announced}`,
      act: (page) => checkReceipt(page, "ABCD EFGH JKLM 2345"),
    },
    {
      name: "receipt-counted",
      path: `/receipts?session=${sessions.announced}`,
      act: (page) => checkReceipt(page, stage.receipt),
    },
    { name: "ballot-announced", path: links.announced },
    { name: "ballot-requests", path: links.requests },
    { name: "sessions", path: "/sessions", as: desk },
    { name: "waiting-dossiers", path: "/meetings/dossiers?season=co-thi-dua-2022&cluster=tay-nguyen", as: opener },
    {
      name: "session-new",
      path: "/sessions/new?season=co-thi-dua-2022&body=cluster",
      as: opener,
    },
    {
      name: "session-preview",
      path: "/sessions/new?season=co-thi-dua-2022&body=cluster",
      as: opener,
      act: (page) => openPreview(page),
    },
    ...(["extend", "remind", "cancel", "close"] as const).map((act) => ({
      name: `session-${act}`,
      path: `/sessions/${sessions.open}/${act}`,
      as: act === "cancel" ? desk : opener,
    })),
    {
      name: "session-cancel-mistaken",
      path: `/sessions/${sessions.open}/cancel`,
      as: desk,
      act: (page) => submitConfirmForm(page),
    },
    { name: "session-open", path: `/sessions/${sessions.open}`, as: opener },
    { name: "deputy", path: `${links.absentBallot}/deputy` },
    {
      name: "deputy-mistaken",
      path: `${links.absentBallot}/deputy`,
      act: (page) => continueToReview(page),
    },
    {
      name: "deputy-review",
      path: `${links.absentBallot}/deputy`,
      act: (page) => reviewDeputy(page),
    },
    // Recording a member's written opinion issues that member a new link and revokes the old one.
    { name: "opinions", path: `/sessions/${sessions.open}/opinions`, as: opener },
    { name: "opinion", path: `/sessions/${sessions.open}/opinions`, as: opener, act: openOpinion },
    {
      name: "opinion-mistaken",
      path: `/sessions/${sessions.open}/opinions`,
      as: opener,
      act: async (page) => {
        await sendOpinion(page);
        await recordOpinion(page);
      },
    },
    {
      name: "opinion-entered",
      path: `/sessions/${sessions.open}/opinions`,
      as: opener,
      act: (page) => enterOpinion(page),
    },
    { name: "session-announced", path: `/sessions/${sessions.announced}`, as: desk },
    { name: "desk", path: "/desk", as: desk },
    { name: "search", path: "/search?q=nam+yang", as: desk },
    { name: "awards", path: "/awards?year=2022", as: desk },
    { name: "awards-of-unit", path: "/awards?unit=lien-minh-htx-dak-nong", as: desk },
    { name: "search-unknown", path: "/search?q=22-9999", as: desk },
    { name: "desk-remind", path: "/desk/remind?said=reminded", as: desk },
    { name: "desk-season", path: "/desk/season", as: desk },
    { name: "season", path: "/desk/season?season=co-thi-dua-2022&said=season", as: desk },
    { name: "season-forecast", path: "/desk/season?forecast=yes", as: desk },
    { name: "desk-several", path: `/desk/several?n=${nominations.inStage}`, as: desk },
    { name: "show-to-desk", path: nominationPath("inStage"), as: desk },
    { name: "reassign", path: `/desk/nominations/${nominations.inStage}/reassign`, as: desk },
    {
      name: "reassign-too-late",
      path: `/desk/nominations/${nominations.inStage}/reassign`,
      as: desk,
      act: sendOutdatedReassignment,
    },
    { name: "freeze", path: freezePath(nominations.inStage), as: desk },
    {
      name: "freeze-mistaken",
      path: freezePath(nominations.inStage),
      as: desk,
      act: submitConfirmForm,
    },
    { name: "refuse", path: `/desk/nominations/${nominations.inStage}/refuse`, as: desk },
    { name: "duplicate", path: `/desk/nominations/${nominations.inStage}/duplicate`, as: desk },
    { name: "lift", path: freezePath(nominations.frozen), as: desk },
    {
      name: "lift-mistaken",
      path: freezePath(nominations.frozen),
      as: desk,
      act: submitConfirmForm,
    },
    { name: "answer", path: objectionAnswerPath, as: desk },
    { name: "answer-mistaken", path: objectionAnswerPath, as: desk, act: submitConfirmForm },
    { name: "show-objected-to-desk", path: nominationPath("objected"), as: desk },
    { name: "desk-holder", path: "/desk?holder=returned", as: desk },
    { name: "desk-frozen", path: "/desk?frozen=yes", as: desk },
    { name: "show-frozen", path: nominationPath("frozen"), as: officerOf("htx-nam-yang") },
    { name: "show-frozen-to-desk", path: nominationPath("frozen"), as: desk },
    {
      name: "show-frozen-to-alliance",
      path: nominationPath("frozen"),
      as: demoUsers.reviewerIn["Gia Lai"],
    },
    { name: "review-frozen", path: links.frozen },
    { name: "to-sign", path: "/sign", as: demoUsers.chairman },
    { name: "decisions", path: "/decisions", as: desk },
    { name: "decision", path: issuedDecisionsPath, as: desk, act: (page) => openIssued(page) },
    { name: "amend", path: issuedDecisionsPath, as: desk, act: (page) => amend(page, "correct") },
    {
      name: "revoke-mistaken",
      path: issuedDecisionsPath,
      as: desk,
      act: (page) => previewEmptyRevocation(page),
    },
    { name: "decision-waiting", path: "/decisions", as: desk, act: (page) => openWaiting(page) },
    { name: "decision-name", path: "/decisions", as: desk, act: correctName },
    { name: "decision-cancel", path: "/decisions", as: desk, act: (page) => cancel(page) },
    { name: "file-compared", path: decision, act: (page) => compareWrongFile(page) },
    { name: "file-linked", path: `${decision}?file=${"a".repeat(64)}` },
    { name: "sign", path: links.sign },
    { name: "fairness", path: "/reports/fairness?from=2019&to=2022&award=all", as: desk },
    { name: "results", path: "/reports/results?year=2022&part=H2", as: desk },
    { name: "registry", path: "/registry", as: desk },
    { name: "registry-year", path: "/registry?year=2023&said=cluster", as: desk },
    { name: "registry-search", path: "/registry?q=kon+tum", as: administrator },
    ...registrySections.map((subject) => ({
      name: `registry-${subject}`,
      path: `/registry/${subject}`,
      as: administrator,
    })),
    { name: "days-off", path: "/registry/days-off", as: administrator },
    { name: "law", path: "/registry/law", as: desk },
    { name: "law-deadline", path: "/registry/law/deadline/revision", as: desk },
    { name: "law-new-row", path: "/registry/law/basis/new", as: desk },
    { name: "law-mistaken", path: "/registry/law/basis/new", as: desk, act: submitEmptyForm },
    { name: "law-competence", path: "/registry/seasons/co-thi-dua-2022/competence", as: desk },
    { name: "earlier-awards", path: "/earlier-awards", as: desk },
    { name: "earlier-award-new", path: earlierAwardsPath, as: draft },
    { name: "earlier-award-mistaken", path: earlierAwardsPath, as: draft, act: submitEmptyForm },
    { name: "earlier-award", path: stage.earlierAward, as: draft },
    { name: "stand-in", path: "/stand-in", as: draft },
    { name: "stand-in-mistaken", path: "/stand-in", as: draft, act: submitEmptyForm },
    { name: "stand-in-deciding", path: "/stand-in", as: administrator },
    {
      name: "hand-over",
      path: "/registry/roles/lien-minh-htx-dak-nong/reviewer",
      as: administrator,
    },
    {
      name: "hand-over-deciding",
      path: "/registry/roles/lien-minh-htx-viet-nam/chairman",
      as: administrator,
    },
    { name: "agree-to-holder", path: links.seat },
    { name: "units", path: "/registry/organisations?province=Gia+Lai", as: desk },
    { name: "list", path: "/registry/sheet", as: desk },
    {
      name: "list-mistaken",
      path: "/registry/sheet",
      as: desk,
      act: (page) => sendList(page, wrongList),
    },
    {
      name: "list-preview",
      path: "/registry/sheet",
      as: desk,
      act: (page) => sendList(page, newList),
    },
    {
      name: "staff-preview",
      path: "/registry/sheet",
      as: administrator,
      act: (page) => sendList(page, staffList),
    },
    { name: "unit", path: "/registry/organisations/htx-nam-yang", as: desk },
    { name: "appoint", path: "/registry/organisations/htx-nam-yang/people", as: administrator },
    { name: "launch", path: "/campaigns/new", as: desk },
    {
      name: "launch-mistaken",
      path: "/campaigns/new",
      as: desk,
      act: async (page) => {
        await page.locator("input[name=year]").fill("2099");
        await submitConfirmForm(page);
      },
    },
    { name: "registered", path: "/campaigns", as: desk },
    { name: "registered-units", path: "/campaigns", as: demoUsers.reviewerIn["Gia Lai"] },
    { name: "register", path: links.pledge },
    { name: "register-mistaken", path: links.pledge, act: (page) => submitEmptyForm(page) },
    { name: "register-signed", path: links.pledged },
    { name: "admit-late", path: `/campaigns/${stage.campaign}/late?q=Diên+Hồng`, as: desk },
    { name: "new-season", path: "/registry/seasons/new", as: desk },
    { name: "season-days", path: "/registry/seasons/co-thi-dua-2022", as: desk },
    {
      name: "province-season-steps",
      path: "/province/seasons?season=lien-minh-htx-lam-dong-nam-2022",
      as: demoUsers.reviewerIn["Lâm Đồng"],
    },
    { name: "province-seasons", path: "/province/seasons", as: demoUsers.reviewerIn["Gia Lai"] },
    {
      name: "province-season",
      path: "/province/seasons/lien-minh-htx-lam-dong-nam-2022",
      as: demoUsers.reviewerIn["Lâm Đồng"],
    },
    { name: "new-cluster", path: "/registry/clusters/2023/new", as: desk },
    { name: "scale", path: "/registry/clusters/2022/tay-nguyen/scale", as: desk },
    { name: "merge", path: "/registry/mergers/new", as: administrator },
    {
      name: "merge-mistaken",
      path: "/registry/mergers/new",
      as: administrator,
      act: submitConfirmForm,
    },
    { name: "merge-preview", path: "/registry/mergers/new", as: administrator, act: mergeTwo },
    { name: "new-rule", path: "/registry/regulations/new", as: administrator },
    {
      name: "new-rule-mistaken",
      path: "/registry/regulations/new",
      as: administrator,
      act: submitConfirmForm,
    },
    {
      name: "new-rule-rehearsed",
      path: "/registry/regulations/new",
      as: administrator,
      act: rehearseRule,
    },
    {
      name: "merge-undone",
      path: "/registry/mergers/lien-minh-htx-tuyen-quang-2025",
      as: administrator,
    },
    {
      name: "end-role",
      path: "/registry/roles/lien-minh-htx-viet-nam/desk/end",
      as: administrator,
    },
    {
      name: "end-role-mistaken",
      path: "/registry/roles/lien-minh-htx-viet-nam/desk/end",
      as: administrator,
      act: submitConfirmForm,
    },
    {
      name: "correct-person",
      path: "/registry/people/p-lien-minh-htx-dak-lak",
      as: administrator,
    },
    { name: "own-province", path: "/registry/province", as: administrator },
    { name: "operation", path: "/registry/operation", as: administrator },
    { name: "personal-data", path: "/registry/personal-data", as: administrator },
    { name: "api-keys", path: "/api-keys", as: administrator },
    { name: "api-keys-mistaken", path: "/api-keys", as: administrator, act: submitConfirmForm },
    { name: "hooks", path: "/registry/hooks", as: administrator },
    { name: "hooks-mistaken", path: "/registry/hooks", as: administrator, act: submitConfirmForm },
    { name: "log-of-roles", path: "/registry/log", as: administrator },
    { name: "sign-in", path: "/sign-in?to=/desk" },
    { name: "sign-in-code", path: "/sign-in", act: (page) => askForCode(page) },
    {
      name: "sign-in-wrong-code",
      path: "/sign-in/code",
      act: (page) => submitAndAwaitCodeField(page),
    },
    { name: "sign-in-elsewhere", path: "/sign-in/code?code=1234-5678" },
    { name: "sign-in-by-link", path: `/sign-in/code?code=${"a".repeat(43)}` },
    { name: "join", path: "/join" },
    { name: "join-mistaken", path: "/join", act: (page) => submitEmptyForm(page) },
    { name: "join-code", path: "/join", act: (page) => fillJoinForm(page) },
    { name: "joining", path: "/nominations", as: registrationApplicant.email },
    { name: "home-joining", path: "/", as: registrationApplicant.email },
    { name: "admit", path: links.unit },
    { name: "admit-mistaken", path: links.unit, act: (page) => refuseUnit(page) },
    {
      name: "write-for-unit",
      path: nominationPath("written"),
      as: demoUsers.reviewerIn["Gia Lai"],
    },
    { name: "show-written", path: nominationPath("written"), as: draft },
    { name: "confirm-facts", path: links.facts },
    { name: "confirm-facts-mistaken", path: links.facts, act: (page) => submitEmptyForm(page) },
    // Pages of the local host only.
    { name: "people", path: "/_local/sign-in" },

    { name: "local", path: "/_local" },
    { name: "mailbox", path: "/_local/mail" },
  ];
};

const registrySections = ["roles", "seasons", "clusters", "campaigns", "regulations", "mergers", "proposals", "power"];

const earlierAwardsPath = "/units/htx-van-tai-dien-hong/earlier-awards";

const freezePath = (id: string) => `/desk/nominations/${id}/freeze`;

const issuedDecisionsPath = "/decisions?season=dot-xuat-2022";
const askForCode = async (page: Page) => {
  await page.locator("input[name=email]").fill("nguoi-la@lmhtx-gia-lai.example");
  await submitAndAwaitCodeField(page);
};

const submitAndAwaitCodeField = async (page: Page) => {
  await page.locator("main button").first().click();
  await page.locator("input[name=code]").waitFor();
};

const fillJoinForm = async (page: Page) => {
  const { province, ...formInput } = registrationApplicant;
  await page.locator("select[name=province]").selectOption(province);
  for (const [name, value] of Object.entries(formInput)) {
    await page.locator(`input[name=${name}]`).fill(value);
  }
  await submitAndAwaitCodeField(page);
};

const fillObjectionForm = async (page: Page) => {
  await page.locator("textarea[name=what]").fill("Năm 2021 còn nợ lương 12 người lao động.");
  await page.locator("input[name=name]").fill("Trần Thị Lo");
  await page.locator("input[name=email]").fill("lo@dan.example");
  await submitAndAwaitCodeField(page);
};

const submitEmptyForm = async (page: Page) => {
  await page.locator("main button").click();
  await page.locator("#errors").waitFor();
};

const refuseUnit = async (page: Page) => {
  await page.locator("button[value=refused]").click();
  await page.locator("#errors").waitFor();
};

const openIssued = (page: Page) => page.locator("#signed ~ table tr:has(.file-link) th a").first().click();

const amend = async (page: Page, act: "correct" | "revoke") => {
  await openIssued(page);
  await page.locator(`a[href$='/amend/${act}']`).click();
};

const previewEmptyRevocation = async (page: Page) => {
  await amend(page, "revoke");
  await page.locator("button[value=preview]").click();
};

const openWaiting = (page: Page) => page.locator("#waiting + table a").first().click();

const correctName = async (page: Page) => {
  await openWaiting(page);
  await page.locator(".row-menu > summary").first().click();
  await page.locator("a[href*='/amend/name']").first().click();
};

const cancel = async (page: Page) => {
  await openWaiting(page);
  await page.locator("a[href$='/cancel']").click();
};

const returnWithoutReason = async (page: Page) => {
  await page.locator("input[value=return]").check();
  await page.locator(".send button").click();
};

const continueToReview = (page: Page) => page.locator("button[value=review]").click();

const openDossier = async (page: Page) => {
  const path = await page.locator("a[target=_blank]").first().getAttribute("href");
  await page.goto(new URL(path ?? "", page.url()).href);
};

const agreeToAll = async (page: Page) => {
  const all = page.locator('input[value="agree"]');
  for (const one of await all.all()) await one.check();
  await continueToReview(page);
};

const openOpinion = (page: Page) => page.locator("main li a").last().click();

const sendOpinion = async (page: Page) => {
  await openOpinion(page);
  await page.waitForLoadState();
  const [file] = readSampleDossier("htx-van-tai-dien-hong", "FLAG_VCA");
  await page.locator("#scan-file").setInputFiles({
    name: "y-kien-da-ky.pdf",
    mimeType: "application/pdf",
    buffer: Buffer.from(file?.bytes ?? []),
  });
  // With script the file is on its way already, and the form has no warning.
  const send = page.locator("#scan-file + button:has(+ .unsent)");
  if ((await send.count()) > 0) await send.click();
  await page.locator("form.ballot").waitFor();
  await page.waitForLoadState();
};

const recordOpinion = (page: Page) => page.locator("button[value=record]").click();

const enterOpinion = async (page: Page) => {
  await sendOpinion(page);
  for (const one of await page.locator('input[value="agree"]').all()) await one.check();
  await recordOpinion(page);
};

const reviewDeputy = async (page: Page) => {
  await page.locator("input[name=name]").fill("Nguyễn Thị Thay");
  await page.locator("input[name=position]").fill("Phó Chủ tịch Liên minh HTX tỉnh Lâm Đồng");
  await page.locator("input[name=email]").fill("nguoi-thay@lmhtx-lam-dong.example");
  await continueToReview(page);
};

const registryHeaders = "Mã;Loại;Tên đơn vị;Tỉnh, thành phố;Ngày hoạt động cuối cùng";
const newList = `${registryHeaders}\n;Hợp tác xã;HTX Măng Đen;Gia Lai;`;
const staffList =
  "Họ và tên;Liên minh;Vai trò;Email\nLê Thị Mai;Gia Lai;Người thẩm định, Ủy viên Hội đồng;mai@gialai.example\nÔng Võ Văn Tín;Gia Lai;Chủ tịch, Người thẩm định;tin@gialai.example";
const wrongList = `${registryHeaders}\n;HTX;HTX Nam Yang;Kon Tum;31/02/2023`;

const medalListPath = "/nominations/lists/new?season=bang-khen-2022&award=MEDAL_COOP";
const peopleHeaders = "Họ và tên;Chức vụ, đơn vị công tác;Tóm tắt thành tích";
const wrongPeople = `${peopleHeaders}\nNguyễn Thị Hoa;;Doanh thu tăng 20 %`;
const twoPeople = `${peopleHeaders}\nNguyễn Thị Hoa;Giám đốc;Doanh thu tăng 20 %\nY Lụa;Kế toán;Giữ sổ 20 năm`;

const approveEmptySelection = async (page: Page) => {
  for (const box of await page.locator("input[name=hold]").all()) await box.check();
  await page.locator("form:has(input[name=approve]) button").click();
  await page.locator("[role=alert]").waitFor();
};

const nominateTwo = async (page: Page, people = twoPeople) => {
  await sendList(page, people);
  await page.locator("form.confirm button").click();
  await page.locator("tbody a").first().waitFor();
  await page.waitForLoadState();
};

const openListAttachments = async (page: Page) => {
  await nominateTwo(page, `${peopleHeaders}\nY Bạc;Thủ quỹ;Giữ quỹ 12 năm`);
  await page.locator('main a[href$="/files"]').click();
  await page.locator("input[type=file]").first().waitFor();
};

const askToDiscardList = async (page: Page) => {
  await nominateTwo(page, `${peopleHeaders}\nY Nhầm;Thủ kho;Giữ kho 15 năm`);
  await page.locator('main a[href$="?discard"]').click();
  await page.locator("input[value=discard]").waitFor({ state: "attached" });
};

const sendList = async (page: Page, text: string) => {
  const file = { name: "danh-sach.csv", mimeType: "text/csv", buffer: Buffer.from(text) };
  await page.locator("input[type=file]").setInputFiles(file);
  await page.locator("form[method=post] button").last().click();
  await page.locator("dl.summary, form.confirm, .notice.problem").first().waitFor();
  await page.waitForLoadState();
};

const compareWrongFile = async (page: Page) => {
  const buffer = Buffer.from("giấy khác");
  await chooseFileToCompare(page, buffer);
  await page.locator("form[data-compare] button").click();
  await page.waitForURL(/[?]file=/);
};

const checkReceipt = async (page: Page, receipt: string) => {
  await page.locator("input[name=receipt]").fill(receipt);
  await page.locator("main button").first().click();
  await page.waitForLoadState();
};

const sendOutdatedReassignment = async (page: Page) => {
  await page.locator("input[name=form]").evaluate((input: { value: string }) => {
    input.value = "0-0";
  });
  await page.locator("input[name=reason]").fill("Người phụ trách đi công tác đến hết tháng.");
  await page.locator("form.confirm button").click();
  await page.locator("#typed").waitFor();
};

const submitConfirmForm = async (page: Page) => {
  await page.locator("form.confirm button").click();
  await page.waitForLoadState();
};

const mergeTwo = async (page: Page) => {
  for (const name of ["cao-bang", "lang-son"]) await page.locator(`input[value=lien-minh-htx-${name}]`).check();
  await page.locator("select[name=lead]").selectOption("lien-minh-htx-cao-bang");
  await page.locator("input[name=name]").fill("Liên minh HTX tỉnh Cao Lạng");
  await page.locator("input[name=province]").fill("Cao Lạng");
  await page.locator("input[name=from]").fill("2023-01-01");
  await page.locator("input[name=reason]").fill("Nghị quyết về sáp nhập tỉnh");
  await submitConfirmForm(page);
};

const rehearseRule = async (page: Page) => {
  await page.locator("input[name=number]").fill("45/QĐ-LMHTXVN");
  await page.locator("input[name=issuer]").fill("Liên minh Hợp tác xã Việt Nam");
  await page.locator("input[name=date]").fill("2022-09-01");
  await page.locator("input[name=subject]").fill("Về việc ban hành Quy chế bình xét");
  await page.locator("input[name=from]").fill("2023-01-01");
  await page.locator("input[name=note]").fill("https://vca.example/45");
  for (const box of await page.locator("input[type=checkbox]").all()) await box.check();
  await page.locator("input[name=quorum]").fill("3/4");
  await submitConfirmForm(page);
};

const openPreview = async (page: Page) => {
  await page.locator("button[value=preview]").click();
  await page.waitForLoadState();
};

const castAll = async (page: Page) => {
  await agreeToAll(page);
  await page.waitForLoadState();
  await page.locator("button[value=cast], form.confirm button").first().click();
  await page.waitForURL(/receipt=/);
};
