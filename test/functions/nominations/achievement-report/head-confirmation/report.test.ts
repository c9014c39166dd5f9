// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { confirmReport } from "#functions/nominations/achievement-report/head-confirmation/confirm-report.handler.ts";
import { manageReportConfirmation } from "#functions/nominations/achievement-report/head-confirmation/manage-report-confirmation.handler.ts";
import { unitHeadForm } from "#functions/nominations/achievement-report/head-confirmation/unit-head.rules.ts";
import { scoreSelf } from "#functions/nominations/scores/score-self.handler.ts";
import { buildDossierVersion } from "#functions/nominations/submit/dossier-version.rules.ts";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import { collectFiles } from "#functions/tracking/draft/collect-files.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { cutOff, listQueuedRecipients } from "#test/support/cut-off.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { sampleCriteria, seedScale } from "../../scores/scale-fixture.ts";

const id = anId("n", 1);
const nominationPath = `/nominations/${id}`;

const createFixture = async () => {
  const deps = await deskFixture();
  await deps.nominations.save({ after: aDraft({ id }), events: [] });
  return Object.assign(deps, { files: filesInMemory(), inspector: inspectFile });
};

let deps: Awaited<ReturnType<typeof createFixture>>;
beforeEach(async () => {
  deps = await createFixture();
});
afterEach(() => deps.close());

type Page =
  | typeof manageReportConfirmation
  | typeof collectFiles
  | typeof describeNomination
  | typeof scoreSelf
  | typeof showDossier;
const callPage = async (
  page: Page,
  fields?: Record<string, string>,
  { who = "hoa", path = nominationPath }: { who?: string; path?: string } = {},
) =>
  parsePage(
    await page(
      deps,
      aSignedInRequest(signedInAs(who), {
        method: fields ? "POST" : "GET",
        params: { id },
        path,
        form: new URLSearchParams(fields),
      }),
    ),
  );
const answers = {
  about: "Trồng cà phê từ 2015.",
  achievements: "Xuất 18 tấn.",
  methods: "Tưới nhỏ giọt.",
  members: "35",
  "members-before": "30",
  revenue: "3.200",
};
/** Reads the hidden fields that say which text and which documents a page showed. */
const readSeenFields = (page: ReturnType<typeof parsePage>) => ({
  seen: page.hidden("seen"),
  documents: page.hidden("documents"),
});
const readShownField = ({ html }: { readonly html: string }) => /name="shown" value="(\d+)"/u.exec(html)?.[1] ?? "";
const generatedDocuments = async () =>
  (await deps.nominations.listFiles(id)).filter(
    ({ slot, removed }) => !removed && ["achievement-report", "submission-letter"].includes(slot),
  );
const director = { who: "other", headName: "A Khai", headEmail: "khai@htx.example" };
const reportLinkRequest = linkRequestBuilder("report");
const openLink = async (token: string, fields?: Record<string, string>) =>
  parsePage(await confirmReport(deps, reportLinkRequest(token, fields)));
const tokens = () => deps.mailedTokens("report");

it("generates the letter from the merit line alone, if the unit uploaded its report", async () => {
  const before = (await deps.nominations.find(id))!;
  const files = [anAcceptedFile(id, "achievement-report")];
  await deps.nominations.save({ before, after: before, events: [], files });
  const offer = (await callPage(showDossier)).links.find(({ text }) => text.startsWith("Chưa có?"));
  expect(offer?.href).toBe(`${nominationPath}/details?part=merit&next=report#merit`);
  const fields = { part: "merit", next: "report", merit: "Liên kết 45 hộ nuôi ong" };
  expect((await callPage(describeNomination, fields)).location).toBe(`${nominationPath}/report`);
  await callPage(manageReportConfirmation, director);
  const [token = ""] = tokens();
  const page = await openLink(token);
  expect(page.text).toMatch(/Đọc tờ trình.*Liên kết 45 hộ nuôi ong/u);
  expect(page.text).not.toContain("Đọc báo cáo");
  await openLink(token, { ...readSeenFields(page), consent: "yes" });
  expect((await openLink(token)).text).toContain("Giấy tờ đã vào hồ sơ");
  expect((await callPage(manageReportConfirmation)).text).not.toMatch(/hai giấy tờ/iu);
  expect((await generatedDocuments()).map(({ name }) => name).toSorted()).toEqual([
    "Tờ trình.pdf",
    "achievement-report.pdf",
  ]);
});

it("does not show the head a merit line that was typed after he confirmed", async () => {
  await callPage(describeNomination, answers);
  await callPage(manageReportConfirmation, director);
  const [token = ""] = tokens();
  await openLink(token, { ...readSeenFields(await openLink(token)), consent: "yes" });
  await callPage(describeNomination, { part: "merit", merit: "Liên kết 45 hộ nuôi ong" });

  expect((await deps.nominations.find(id))?.merit).toBe("Liên kết 45 hộ nuôi ong");
  expect((await openLink(token)).text).not.toContain("nuôi ong");
});

describe("a draft with the unit's own letter", () => {
  const letter = anAcceptedFile(id, "submission-letter");
  const saveFile = async (file: typeof letter) => {
    const before = (await deps.nominations.find(id))!;
    await deps.nominations.save({ before, after: before, events: [], files: [file] });
  };
  const readPosted = ({ html }: { readonly html: string }) =>
    Object.fromEntries(
      parse(html)
        .querySelectorAll("form.confirm input[type=hidden]")
        .map((input) => [input.getAttribute("name") ?? "", input.getAttribute("value") ?? ""]),
    );
  beforeEach(async () => {
    await saveFile(letter);
    await callPage(describeNomination, answers);
  });

  it("shows the officer and the head only the report", async () => {
    const officerPage = await callPage(manageReportConfirmation);
    await callPage(manageReportConfirmation, director);
    const headPage = await openLink(tokens()[0] ?? "");

    expect(officerPage.text).toContain("Đọc báo cáo thành tích");
    expect(officerPage.text).not.toMatch(/(Đọc|Tải) tờ trình/u);
    expect(headPage.text).toContain("đã soạn báo cáo thành tích của");
    expect(headPage.text).not.toMatch(/tờ trình/iu);
  });

  it("names no letter in the emails about the head's confirmation", async () => {
    await callPage(manageReportConfirmation, director);
    const [token = ""] = tokens();
    await openLink(token, { answer: "return", reason: "Sai doanh thu" });
    await openLink(token, { ...readPosted(await openLink(token)), consent: "yes" });

    expect(deps.mails).toHaveLength(3);
    expect(JSON.stringify(deps.mails)).not.toMatch(/tờ trình/iu);
  });

  it("generates no letter that the head has not read, if the own one is removed meanwhile", async () => {
    await callPage(manageReportConfirmation, director);
    const [token = ""] = tokens();
    const stale = await openLink(token);
    await saveFile({ ...letter, removed: true });

    const refused = await openLink(token, { ...readPosted(stale), consent: "yes" });
    expect(await generatedDocuments()).toEqual([]);
    expect(refused.text).toContain("Đọc tờ trình");

    await openLink(token, { ...readPosted(refused), consent: "yes" });
    expect(await generatedDocuments()).toHaveLength(2);
  });
});

it("does not call the papers missing while the head has yet to confirm them", async () => {
  const before = (await deps.nominations.find(id))!;
  await deps.nominations.save({ before, after: before, events: [], files: [anAcceptedFile(id, "achievement-report")] });
  await callPage(describeNomination, { part: "merit", next: "report", merit: "Liên kết 45 hộ nuôi ong" });
  await callPage(manageReportConfirmation, director);
  const { text } = await callPage(submitNomination);
  expect(text).toMatch(/đang chờ người đứng đầu đơn vị xác nhận:\s*Tờ trình/u);
  expect(text).not.toMatch(/còn thiếu:\s*Tờ trình/u);
});

it("refuses to email another head for a unit that is not admitted yet", () => {
  const waiting = { joining: {} as NonNullable<Organisation["joining"]> };
  const parse = (who: string, unit: Pick<Organisation, "joining">) =>
    unitHeadForm("vi", signedInAs("hoa").person, { ...unit, name: "HTX" }).parse(
      new URLSearchParams({ who, headName: "A Khai", headEmail: "A Khai <Khai@htx.example>" }),
    );
  expect(parse("other", waiting).errors).toEqual([
    { field: "who", message: expect.stringContaining("chưa xác nhận đơn vị") },
  ]);
  expect(parse("other", {}).values?.headEmail).toBe("khai@htx.example");
  expect(parse("me", waiting).errors).toEqual([]);
});

describe("the report and the letter of a unit", () => {
  it("list what is missing until all questions are answered", async () => {
    await callPage(describeNomination, { achievements: "Xuất 18 tấn." });
    const page = await callPage(manageReportConfirmation);
    expect(page.links.map(({ href }) => href)).toContain(`${nominationPath}/details?part=figures#revenue`);
    const continueLink = page.links.find(({ text }) => text === "Trả lời tiếp");
    expect(continueLink?.href).toContain(`${nominationPath}/details?part=`);
    expect(page.html).not.toContain('name="seen"');
    expect((await callPage(manageReportConfirmation, { who: "me", seen: "x" })).status).toBe(200);
    expect(await generatedDocuments()).toEqual([]);
  });

  it("are added to the dossier once when an officer who is the head confirms them", async () => {
    await callPage(describeNomination, answers);
    const fields = { who: "me", ...readSeenFields(await callPage(manageReportConfirmation)) };
    expect((await callPage(manageReportConfirmation, fields)).location).toBe(`${nominationPath}?said=confirmed`);
    const generated = await generatedDocuments();
    expect(generated.map(({ slot }) => slot).toSorted()).toEqual(["achievement-report", "submission-letter"]);
    await callPage(manageReportConfirmation, fields);
    expect(await generatedDocuments()).toEqual(generated);
    expect(deps.files.kept).toHaveLength(2);
  });

  it("say how the head confirmed them, and name a link only if one was emailed", async () => {
    const drawn = vi.spyOn(deps, "drawLetter");
    const takeDrawnWith = (text: string) =>
      drawn.mock.calls.splice(0).filter(([{ signature }]) => signature.hint?.includes(text));
    await callPage(describeNomination, answers);
    const seen = readSeenFields(await callPage(manageReportConfirmation));
    await callPage(manageReportConfirmation, { who: "me", ...seen });
    expect(takeDrawnWith(`bằng tài khoản ${signedInAs("hoa").person.email}`)).toHaveLength(2);

    await callPage(describeNomination, { methods: "Tưới nhỏ giọt, 12 ha." });
    await callPage(manageReportConfirmation, director);
    const [token = ""] = tokens();
    await openLink(token, readSeenFields(await openLink(token)));
    expect(takeDrawnWith("qua liên kết gửi tới khai@htx.example")).toHaveLength(2);
  });

  it("send one confirmation request per form, and show the officer a bounce", async () => {
    await callPage(describeNomination, answers);
    const shown = readShownField(await callPage(manageReportConfirmation));
    await callPage(manageReportConfirmation, { ...director, shown });
    await callPage(manageReportConfirmation, { ...director, shown });
    expect(tokens()).toHaveLength(1);
    await recordBounce(deps, {
      mailId: deps.mails.at(-1)?.id ?? "",
    });
    expect((await callPage(manageReportConfirmation)).statuses.join()).toContain("khai@htx.example không tới nơi");
  });

  it("are confirmed by the head through an emailed link, and the officer is notified", async () => {
    await callPage(describeNomination, answers);
    expect((await callPage(manageReportConfirmation, director)).location).toBe(`${nominationPath}?said=headAsked`);
    const draft = (await callPage(showDossier)).text;
    expect(draft).toContain("Đang chờ A Khai xác nhận");
    expect(draft.indexOf("Đang chờ A Khai xác nhận")).toBeLessThan(draft.indexOf("Gửi bản đã ký tay"));
    const [token = ""] = tokens();
    const before = await deps.nomination(1);
    const lines = sampleCriteria.map((criterion) => ({
      criterion,
      self: { points: criterion.most, reached: "72", evidence: "" },
    }));
    const scoreSheet = { at: deps.clock.now(), lines };
    await deps.nominations.save({ before, after: { ...before, scoreSheet }, events: [] });
    const page = await openLink(token);
    expect(page.text).toContain("Doanh thu (triệu đồng)");
    expect(page.text).toContain("Tổng số điểm: 100 trên 100.");
    for (const { text } of [page, await callPage(showDossier)]) {
      expect(text).toContain("Củng cố hợp tác xã yếu");
      expect(text, "no cross-check is assigned before submission").not.toContain("Không có liên minh nào");
    }
    expect(await generatedDocuments(), "a link that is opened changes nothing").toEqual([]);
    const sendBack = (reason: string) => openLink(token, { answer: "return", reason });
    expect((await sendBack("")).status).toBe(422);
    const mailCount = deps.mails.length;
    await sendBack("Sai doanh thu.");
    await sendBack("Sai doanh thu.");
    expect(deps.mails.slice(mailCount)).toMatchObject([
      { to: { personId: "hoa" }, html: expect.stringContaining("Sai doanh thu.") },
    ]);
    expect((await callPage(showDossier)).text).toContain("A Khai trả lại báo cáo để sửa");
    expect(await generatedDocuments()).toEqual([]);
    await openLink(token, readSeenFields(page));
    expect((await deps.nomination(1)).head?.returned).toBeUndefined();
    const done = await openLink(token);
    expect(done.statuses.join()).toContain("Đã xác nhận");
    expect(await generatedDocuments()).toMatchObject([
      { confirmed: { by: "A Khai", email: "khai@htx.example" } },
      { confirmed: { by: "A Khai", email: "khai@htx.example" } },
    ]);
    expect(deps.mails.at(-1)).toMatchObject({ kind: "report-confirmed", to: { personId: "hoa" } });
  });

  it("wait for the cluster's self-assessment, and are removed from the dossier when the points change", async () => {
    await seedScale(deps);
    await callPage(describeNomination, answers);
    const early = await callPage(manageReportConfirmation);
    expect(early.statuses.join()).toContain("Còn phải tự chấm điểm");
    expect(early.text).not.toContain("Ai đứng đầu");
    await callPage(manageReportConfirmation, director);
    expect(tokens(), "no confirmation is requested without the points").toEqual([]);
    const scale = (await callPage(scoreSelf)).hidden("scale");
    const points = { scale, "points-thanh-lap-moi": "55", "points-cung-co": "35" };
    await callPage(scoreSelf, points);
    await callPage(manageReportConfirmation, director);
    const [token = ""] = tokens();
    const page = await openLink(token);
    expect(page.text).toContain("Tổng số điểm: 90 trên 100.");
    await openLink(token, readSeenFields(page));
    expect(await generatedDocuments()).toHaveLength(2);
    await callPage(scoreSelf, points);
    expect(await generatedDocuments(), "the same points change nothing").toHaveLength(2);
    await callPage(scoreSelf, { ...points, "points-cung-co": "40" });
    expect(await generatedDocuments()).toEqual([]);
  });

  it("are removed from the dossier when the text changes, and a confirmation of the old text is rejected", async () => {
    await callPage(describeNomination, answers);
    await callPage(manageReportConfirmation, director);
    const [token = ""] = tokens();
    const seen = readSeenFields(await openLink(token));
    await openLink(token, seen);
    await callPage(describeNomination, { methods: "Tưới nhỏ giọt, 12 ha." });
    expect(await generatedDocuments()).toEqual([]);
    expect((await callPage(manageReportConfirmation)).statuses.join()).toContain("Cần xác nhận lại");
    expect((await openLink(token, seen)).status).toBe(409);
    expect(await generatedDocuments()).toEqual([]);
    const again = await openLink(token);
    await openLink(token, readSeenFields(again));
    expect(await generatedDocuments()).toHaveLength(2);
  });

  it("need a new confirmation request after a change", async () => {
    await callPage(describeNomination, answers);
    await callPage(manageReportConfirmation, director);
    const [token = ""] = tokens();
    expect((await callPage(collectFiles)).text).toContain("Đang chờ A Khai xác nhận");
    await openLink(token, readSeenFields(await openLink(token)));
    await callPage(describeNomination, { methods: "Tưới nhỏ giọt, 12 ha." });
    for (const page of [showDossier, collectFiles]) {
      const { text } = await callPage(page);
      expect(text).toContain("Cần xác nhận lại");
      expect(text).not.toContain("Đang chờ");
    }
    await callPage(manageReportConfirmation, {
      ...director,
      shown: readShownField(await callPage(manageReportConfirmation)),
    });
    expect(tokens()).toHaveLength(2);
    expect((await callPage(showDossier)).text).toContain("Đang chờ A Khai xác nhận");
    expect((await callPage(manageReportConfirmation)).statuses.join()).toMatch(/^Đang chờ A Khai xác nhận/u);
  });

  it("warn on the form that an edit cancels the confirmation, and tell the head why it is asked again", async () => {
    const warning = "A Khai đã xác nhận nội dung này";
    await callPage(describeNomination, answers);
    await callPage(manageReportConfirmation, director);
    expect((await callPage(describeNomination)).text).not.toContain(warning);
    const [token = ""] = tokens();
    await openLink(token, readSeenFields(await openLink(token)));
    expect((await callPage(describeNomination)).text).toContain(warning);

    await callPage(describeNomination, { methods: "Tưới nhỏ giọt, 12 ha." });
    expect((await callPage(describeNomination)).text).not.toContain(warning);
    await callPage(manageReportConfirmation, {
      ...director,
      shown: readShownField(await callPage(manageReportConfirmation)),
    });
    const [first, second] = deps.mails.filter(({ kind }) => kind === "report-asked");
    expect(first?.subject).toMatch(/^Xin xác nhận báo cáo/u);
    expect(second?.subject).toMatch(/^Nội dung đã sửa, xin xác nhận lại báo cáo/u);
    expect(second?.text).toMatch(/Sau\s+đó\s+nội\s+dung\s+được\s+sửa/u);
  });

  it("are corrected in the text after a return, and confirmed again", async () => {
    await callPage(describeNomination, answers);
    await callPage(manageReportConfirmation, {
      who: "me",
      ...readSeenFields(await callPage(manageReportConfirmation)),
    });
    const before = await deps.nomination(1);
    const returned = {
      ...before,
      state: "returned" as const,
      since: deps.clock.now(),
      dossierVersion: 1,
      returnReasons: [{ slot: "achievement-report" as const, reason: "Chưa nêu cách làm." }],
    };
    const sent = { nomination: before, files: await deps.nominations.listFiles(before.id), at: returned.since };
    await deps.nominations.save({
      before,
      after: returned,
      events: [],
      dossier: buildDossierVersion(sent, deps.hasher),
    });
    const next = async () => parse((await callPage(collectFiles)).html).querySelector(".button.primary");
    expect((await next())?.getAttribute("href")).toBe(`${nominationPath}/details`);
    expect((await callPage(describeNomination)).statuses.join()).toContain("Chưa nêu cách làm.");
    deps.setNow("2022-10-11T03:00:00.000Z");
    await callPage(describeNomination, { methods: "Tưới nhỏ giọt cho 12 ha." });
    expect((await next())?.getAttribute("href")).toBe(`${nominationPath}/report`);
    await callPage(manageReportConfirmation, {
      who: "me",
      ...readSeenFields(await callPage(manageReportConfirmation)),
    });
    expect((await next())?.getAttribute("for")).toBe("minutes-file");
  });

  it("cannot be confirmed by the requester posing as the head, or by a replaced head", async () => {
    await callPage(describeNomination, answers);
    const { name, email } = signedInAs("hoa").person;
    for (const own of [{ headName: name }, { headEmail: email }]) {
      expect((await callPage(manageReportConfirmation, { ...director, ...own })).status).toBe(422);
    }
    await callPage(manageReportConfirmation, director);
    const [old = ""] = tokens();
    await callPage(manageReportConfirmation, {
      who: "other",
      headName: "Y Blan",
      headEmail: "blan@htx.example",
    });
    expect((await openLink(old)).status).toBe(410);
    expect((await openLink(tokens().at(-1) ?? "")).status).toBe(200);
  });

  it("can be printed for signing by hand, by the unit's officers only", async () => {
    await callPage(describeNomination, answers);
    const print = (who: string) =>
      manageReportConfirmation(
        deps,
        aSignedInRequest(signedInAs(who), {
          params: { id },
          query: new URLSearchParams("print=achievement-report"),
        }),
      );
    const pdf = await print("hoa");
    expect(Buffer.from(pdf.body).subarray(0, 5).toString()).toBe("%PDF-");
    await expect(print("khac")).rejects.toMatchObject({ name: "NotFound" });
    await expect(callPage(manageReportConfirmation, undefined, { who: "lan" })).rejects.toMatchObject({
      name: "NotFound",
    });
  });
});

describe("a request that dies after its save", () => {
  beforeEach(() => callPage(describeNomination, answers));

  it("has queued the request to the head", async () => {
    const options = { method: "POST", params: { id }, form: new URLSearchParams(director) } as const;
    const request = aSignedInRequest(signedInAs("hoa"), options);
    await cutOff(deps, "nominations.save", (dying) => manageReportConfirmation(dying, request));
    expect(await listQueuedRecipients("report-asked")).toEqual([expect.stringMatching(/^head-/)]);
  });

  it.each([
    ["report-confirmed", { consent: "yes" }],
    ["facts-answered", { answer: "return", reason: "Sai doanh thu" }],
  ] as const)("has queued the officer's email %s", async (kind, fields) => {
    await callPage(manageReportConfirmation, director);
    const [token = ""] = tokens();
    const request = reportLinkRequest(token, { ...fields, ...readSeenFields(await openLink(token)) });
    await cutOff(deps, "nominations.save", (dying) => confirmReport(dying, request));
    expect(await listQueuedRecipients(kind)).toEqual(["hoa"]);
  });
});
