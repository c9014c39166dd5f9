// @module-tag premerge

import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { concernMessages } from "#functions/nominations/concerns/concerns.messages.ts";
import { refreshConcerns, refreshUnitConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { recordAnswerAndResume } from "#functions/nominations/lifecycle/answer-stage.ts";
import { buildRequestFacts } from "#functions/nominations/questions/council-requests.rules.ts";
import { recordQuestionOrAnswer } from "#functions/nominations/questions/record-question.ts";
import { toVerdict } from "#functions/nominations/review/review.rules.ts";
import { Concern, type ConcernKind } from "#schemas/nominations/concern.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Organisation, PastAward } from "#schemas/registry/registry.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { concernsFixture, id, person, stages, textOf, unitId } from "./concerns-fixture.ts";

let deps: Awaited<ReturnType<typeof concernsFixture>>;
let restore: () => void;
beforeAll(async () => {
  deps = await concernsFixture();
  restore = deps.keep();
});
afterEach(() => {
  restore();
});
afterAll(() => deps.close());

type Cause = {
  readonly fields?: Partial<Nomination>;
  /** Happens before the stage opens. */
  readonly before?: () => Promise<unknown>;
  /** Happens once the vote is open or the signer is asked. */
  readonly after?: () => Promise<unknown>;
  readonly says: string;
  /** The table offers it with the others. */
  readonly isOnlyMarked?: true;
  /** It concerns only the body that votes. */
  readonly isOnlyAtVote?: true;
};

const record = (past: Partial<PastAward>) => async () => {
  const earlier = { organisationId: unitId, nominee: person.name, award: "MERIT_BCH", year: 2019 };
  await deps.registry.recordAwards([{ ...earlier, ...past }]);
  await refreshUnitConcerns(deps, [unitId]);
};
const ask = (facts: Record<string, string>) => () =>
  recordQuestionOrAnswer(deps, id, "Người hỏi", { question: "Số liệu?", facts }, () => Promise.resolve([]));

const ofUnit = (unit: Partial<Organisation>): Pick<Cause, "before" | "fields"> => {
  const listed = { id: "htx-moi", kind: "cooperative", name: "HTX Mới", province: "Kon Tum", from: "2015-01-01" };
  return {
    before: () => deps.importRegistryFile(RegistryFile.parse({ organisations: [{ ...listed, ...unit }] })),
    fields: { ownerId: listed.id, nominee: { kind: "collective", name: "HTX Mới", organisationId: listed.id } },
  };
};

async function nominateNamesake() {
  const other = { id: anId("n", 2), allianceId: "lm-gia-lai", nominee: { ...person, position: "Thủ quỹ" } };
  await deps.nominateAt("appraisal", other);
  await refreshConcerns(deps, await deps.nominations.findMany([other.id]));
}

async function returnMinutesElsewhere() {
  const nominationId = anId("n", 2);
  await deps.nominateAt("appraisal", {
    id: nominationId,
    allianceId: "lm-gia-lai",
    nominee: { ...person, name: "Trần Bình" },
  });
  await addMinutes(nominationId);
  const move = toVerdict("appraisal", { answer: "return", reasons: [{ slot: "minutes", reason: "Thiếu chữ ký" }] });
  await recordAnswerAndResume(deps, { nominationId, visit: 1, move, actor: { kind: "system" } });
}

async function addMinutes(nominationId: string) {
  const before = (await deps.nominations.find(nominationId))!;
  await deps.nominations.save({ before, after: before, events: [], files: [anAcceptedFile(nominationId, "minutes")] });
}

/** These arise only at signing, and are tested with it. */
const signingKinds = [
  "corrected-name",
  "dropped-rewording",
  "edited-merit",
  "omitted-alliance",
  "reworded-line",
  "signer-conflict",
  "unprintable",
];

const causes: Partial<Record<ConcernKind, Cause>> = {
  hold: { after: () => deps.change({ objected: deps.clock.now() }), says: "Từ ngày 10/10/2022" },
  duplicate: { fields: { award: "MEDAL_COOP" }, after: record({ award: "MEDAL_COOP" }), says: "chỉ tặng một lần" },
  objection: { after: () => deps.upholdObjection(), says: "Phản đối có cơ sở" },
  office: { after: () => deps.change({ against: 2 }), says: "2 cơ quan được hỏi" },
  question: { after: ask({}), says: "Có câu hỏi chưa được trả lời" },
  request: { after: ask(buildRequestFacts(anId("s", 1), "2022-10-16T10:00:00.000Z")), says: "Chưa có trả lời" },
  resubmitted: { fields: { resubmittedTo: "council-vote" }, says: "đã trả lại hồ sơ này", isOnlyAtVote: true },
  renominated: {
    fields: { renominates: { otherId: anId("n", 2), reference: "22-0002" } },
    says: "không được chọn. Mã hồ sơ kia: 22-0002",
  },
  "returned-paper": {
    before: returnMinutesElsewhere,
    after: () => addMinutes(id).then(() => refreshUnitConcerns(deps, [unitId])),
    says: "vì chính giấy tờ này, với lý do: “Thiếu chữ ký”",
  },
  "same-file": {
    fields: { papersOfOneFile: [["submission-letter", "minutes"]] },
    says: "ở các mục: Tờ trình; Biên bản",
  },
  namesake: { before: nominateNamesake, says: "là Thủ quỹ. Mã hồ sơ kia: 22-0001" },
  "same-award": { after: record({ award: "MERIT_CHAIR", year: 2022 }), says: "trong năm" },
  "reused-titles": {
    fields: { award: "FIGHTER_SECTOR" },
    after: async () => {
      for (const year of [2018, 2019, 2020]) await record({ award: "FIGHTER_BASE", year })();
      await record({ award: "FIGHTER_SECTOR", year: 2020 })();
    },
    says: "khi tặng danh hiệu năm 2020",
  },
  revocation: { before: record({ revokedBy: "9/QĐ" }), says: "thu hồi theo Quyết định số 9/QĐ" },
  "unit-ended": { ...ofUnit({ until: "2022-09-30" }), says: "đến hết ngày 30/09/2022" },
  figure: { fields: { achievements: "Có lãi trong năm 20210." }, says: "20210" },
  unchecked: { after: () => deps.change({ noted: undefined }), says: "trong vòng một giờ" },
  citation: {
    fields: { achievements: "Theo Quyết định 466/QĐ-LMHTXVN." },
    says: "đã hết hiệu lực",
    isOnlyMarked: true,
  },
  "told-apart": {
    fields: { award: "MEDAL_COOP" },
    after: () => record({ award: "MEDAL_COOP" })().then(() => deps.resolve("award-2019", "Khác năm sinh")),
    says: "hai người khác nhau: “Khác năm sinh”",
    isOnlyMarked: true,
  },
  "earlier-awards": { after: record({}), says: "Đã được tặng 1 lần", isOnlyMarked: true },
  "no-submission": {
    fields: { route: (["province-review", ...stages] as const).map((name) => ({ name, secondsToAnswer: 1000 })) },
    says: "Chưa có tờ trình của tỉnh",
    isOnlyMarked: true,
  },
  "legal-condition": { fields: { award: "MERIT_PM" }, says: "mức liền kề trước đó", isOnlyMarked: true },
  "new-name": {
    ...ofUnit({ name: "HTX Đổi Tên", calledBefore: ["HTX Mới"] }),
    says: "“HTX Mới” nay là “HTX Đổi Tên”",
    isOnlyMarked: true,
  },
  "abolished-address": { ...ofUnit({ place: "xã Ba Vì, tỉnh Hà Tây" }), says: "Tỉnh Hà Tây", isOnlyMarked: true },
};

it("has a cause for every kind of concern that arises before the signing", () => {
  const kinds = Concern.options.map(({ shape }) => shape.kind.value);
  expect([...Object.keys(causes), ...signingKinds].toSorted()).toEqual(kinds.toSorted());
});

describe.each(Object.entries(causes))(
  "the concern %s",
  (kind, { fields, before, after, says, isOnlyMarked, isOnlyAtVote }) => {
    const arrange = async (stage: (typeof stages)[number], invite?: () => Promise<void>) => {
      await before?.();
      await deps.nominateAt(stage, fields);
      await invite?.();
      await after?.();
    };
    const expectShown = (text: string) => {
      // An objection is marked by its finding, and a summary states earlier awards without a mark.
      if (kind !== "objection" && kind !== "earlier-awards")
        expect(text.toLowerCase()).toContain(concernMessages.vi.kinds[kind as ConcernKind].toLowerCase());
      expect(text).toContain(says);
    };

    const isForDesk = kind === "no-submission" || kind === "abolished-address";

    it(isForDesk ? "is not on the ballot, because a vote cannot mend it" : "is on the ballot", async () => {
      await arrange("council-vote", deps.openVote);
      const text = textOf(await deps.pages.ballot());
      if (isForDesk) expect(text.toLowerCase()).not.toContain(concernMessages.vi.kinds[kind].toLowerCase());
      else expectShown(text);
    });

    if (isOnlyAtVote) return;

    it("is on the dossier's pages and in the table", async () => {
      await arrange("appraisal");
      // A page about one dossier checks the records itself.
      for (const show of kind === "unchecked" ? [] : [deps.pages.dossier, deps.pages.review])
        expectShown(textOf(await show()));
      const table = await deps.pages.table();
      expectShown(textOf(table));
      expect(String(table.body).includes('name="approve"')).toBe(isOnlyMarked === true);
    });

    it("is on the signing page", async () => {
      await arrange("decision", deps.askSigner);
      expectShown(textOf(await deps.pages.signing()));
    });
  },
);

it("tells the desk of a nominee's earlier awards on the dossier's page, but not the unit itself", async () => {
  await record({})();
  await deps.nominateAt("appraisal");
  const mark = "Đã từng được khen thưởng";

  expect(textOf(await deps.pages.dossier())).toContain(mark);
  expect(textOf(await deps.pages.dossier("hoa"))).not.toContain(mark);
});
