import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision } from "#infra/scenarios/demo/steps/sign.ts";
import { drawSubmission, packBundle, recordAnswer, sendAsScan } from "#infra/scenarios/demo/steps/submission.ts";
import { openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";
import { loadOldRegister } from "../support/load-old-register.ts";
import type { SeasonHost } from "../support/season-host.ts";
import { giaLai, nominate, submitAs } from "./province-steps.ts";
import { seedBlocs } from "./seed-blocs.ts";

/** Part of the name of every provincial record, and of nothing else. */
export const secret = "Zơrâm";

export type ProvinceRecords = {
  /** The values of route parameters, by `{name}` or by `previous-segment/{name}`. */
  readonly byParameter: Readonly<Record<string, readonly string[]>>;
  /** The files and versions that belong to a record, so that paths pair them correctly. */
  readonly partsOf: Readonly<Record<string, readonly string[]>>;
  /** Queries and forms that name the records. */
  readonly fields: readonly Readonly<Record<string, string>>[];
  readonly ids: readonly string[];
};

/** Gives Gia Lai its own season, with one record of each kind. */
export async function seedProvince(host: SeasonHost): Promise<ProvinceRecords> {
  const { allianceId, reviewer, seasonId } = giaLai;
  await submitAs(host, reviewer, "/province/seasons", { name: giaLai.seasonName });
  await submitAs(host, reviewer, `/province/seasons/${seasonId}`, { name: `Đợt ${secret}` });
  const award = "MERIT_PROVINCE";
  const draft = await nominate(host, { name: `Siu ${secret} Nháp`, award }, "draft");
  const waiting = await nominate(host, { name: `Siu ${secret} Chờ`, award }, "submitted");
  const proposed = await nominate(host, { name: `Siu ${secret} Xong`, award }, "appraised");
  const submission = await proposeAndRecordAnswer(host, proposed);
  const appraised = await nominate(host, { name: `Siu ${secret} Trình`, award }, "appraised");
  const returned = await nominate(host, { name: `Siu ${secret} Trả`, award }, "submitted");
  await reviewByMail(host.url, reviewer, `${secret} Trả`, {
    answer: "return",
    slot: "text",
    reason: "Thiếu số liệu",
  });
  const { blocIds, candidate, sessionId, meetingId } = await seedBlocs(host, secret);
  const list = await uploadPeopleList(host);
  const oldRegister = (await loadOldRegister(host.url, `Siu ${secret} Xưa`)).split("/").at(-1)!;
  await host.settled();

  const items = await host.items("work");
  const nominations = [draft, waiting, appraised, returned, proposed, candidate];
  const partsOf = Object.fromEntries(
    nominations.map((id) => {
      const rows = items.filter(({ PK }) => PK === `NOMINATION#${id}`);
      const { visit, dossierHash = "0".repeat(64) } = rows.find(({ SK }) => SK === "NOMINATION")!;
      const file = rows.find(({ SK }) => SK.startsWith("FILE#"))!;
      return [id, [String(file["id"]), `${String(visit)}-${String(dossierHash)}`]];
    }),
  );
  const parts = Object.values(partsOf);
  const entries = items.filter(({ SK }) => SK.startsWith("AWARD-ENTRY#")).map((item) => String(item["id"]));
  const placed = { season: seasonId, alliance: allianceId, year: "2022" };
  return {
    byParameter: {
      "nominations/{id}": nominations,
      "drafts/{id}": nominations,
      "{cluster}/{id}": nominations,
      "{nomination}": [...nominations, list],
      "{file}": parts.map(([file = ""]) => file),
      "{seen}": parts.map(([, seen = ""]) => seen),
      "{visit}": ["2"],
      "{list}": [list],
      "{season}": [seasonId],
      "{year}": ["2022"],
      "{alliance}": [allianceId],
      "{organisation}": [allianceId],
      "{unit}": ["htx-nam-yang"],
      "{cluster}": blocIds,
      "{bloc}": blocIds,
      "meetings/{id}": [meetingId],
      "sessions/{id}": [sessionId],
      "submissions/{id}": [submission],
      "earlier-awards/{id}": entries,
      "old-awards/{id}": [oldRegister],
    },
    partsOf,
    fields: [
      {
        ...placed,
        award,
        answer: "reject",
        reason: "Không phải của tỉnh này",
        closes: "2022-12-30",
      },
      { ...placed, award, id: "n-0000000000000001", who: "unit", unit: "htx-nam-yang" },
      { task: "reconsider", subject: appraised, listed: appraised, number: "9", signer: "A Lê" },
      { season: seasonId },
      { season: seasonId, body: "cluster", cluster: blocIds[1]!, date: "03/10/2022", present: "3" },
      { ...placed, kind: "proposal", listed: appraised, number: "9", signer: "A Lê" },
      { commend: seasonId, lines: "HTX Nam Yang", number: "9", signer: "A Lê" },
    ],
    ids: [...nominations, list, submission, ...entries, oldRegister, seasonId, sessionId, meetingId, ...blocIds],
  };
}

async function proposeAndRecordAnswer(host: SeasonHost, nominationId: string): Promise<string> {
  const reviewer = await signedInBrowser(host.url, giaLai.reviewer);
  const status = await reviewer.open(`/nominations/${nominationId}`);
  const listUrl = status.links.find(({ text }) => text === "Lập tờ trình")!.href;
  const drawn = await drawSubmission(reviewer, listUrl, {
    number: "7",
    signer: "Trần Thị Bình",
    dossiers: 1,
  });
  const sent = await sendAsScan(reviewer, drawn);
  await host.settled();
  await packBundle(reviewer, sent);
  await recordAnswer(reviewer, sent, {
    number: "614/QĐ-UBND",
    date: "03/10/2022",
    granted: nominationId,
  });
  return new URL(sent.url).pathname.split("/").at(-1)!;
}

async function uploadPeopleList({ url }: SeasonHost): Promise<string> {
  const browser = await signedInBrowser(url, giaLai.officer);
  const page = await browser.open(`/nominations/lists/new?season=${giaLai.seasonId}&award=MERIT_PROVINCE`);
  const sheet = `Họ và tên;Chức vụ, đơn vị công tác;Tóm tắt thành tích\nSiu ${secret} Bảng;Kế toán;Giữ sổ 20 năm`;
  const checked = await browser.upload(
    page.forms.find(({ multipart }) => multipart)!,
    {
      fileName: "danh-sach.csv",
      mediaType: "text/csv",
      bytes: Buffer.from(sheet),
    },
  );
  return new URL(checked.url).pathname.split("/").at(-1)!;
}

/** Gives people outside the province live links to review, vote and sign in national seasons. */
export async function seedOutsiders(host: SeasonHost): Promise<void> {
  const { url } = host;
  const flag = {
    nominee: "htx-cong-bang-po-ko",
    season: "co-thi-dua-2022",
    award: "FLAG_VCA",
  } as const;
  const { name } = await createSubmittedNomination(host, flag);
  await reviewByMail(url, demoUsers.reviewerIn["Kon Tum"], name, { answer: "approve" });
  await openSession(url, {
    opener: demoUsers.voters["Gia Lai"],
    season: flag.season,
    body: "cluster",
    title: "Bình xét của Cụm",
    candidates: [name],
    date: "2022-10-16",
    time: "17:00",
    note: "",
  });
  const person = "Siu Công Khai";
  await createSubmittedNomination(host, { person });
  await reviewByMail(url, giaLai.reviewer, person, { answer: "approve" });
  await reviewByMail(url, demoUsers.desk, person, { answer: "approve", score: "92" });
  await host.settled();
  await draftDecision(url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  await host.settled();
}
