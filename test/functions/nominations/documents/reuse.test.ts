import { describe, expect, it } from "vitest";
import { buildDossierVersion } from "#functions/nominations/submit/dossier-version.rules.ts";
import { Forbidden, InvalidInput } from "#functions/platform/pure/errors.ts";
import type { Slot } from "#schemas/catalogue/documents/slots.ts";
import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { buildUploadKey } from "#schemas/files/upload-key.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { aNominationInStage, anAcceptedFile } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { draftId as id, officerRoutes } from "#test/support/officer-routes.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const lenderId = anId("n", 2);
const earlier = "2022-10-01T02:00:00.000Z";
const refusal = `/nominations/${id}/files?said=notReused`;
const person = (name: string) =>
  ({ kind: "individual", name, position: "Kế toán", organisationId: "htx-po-ko" }) as const;

/** Creates a draft for Lê An, and a submitted dossier for Trần Bình with a letter of two pages and minutes. */
async function setUp(draft: Partial<Nomination> = {}) {
  const deps = await officerRoutes({ award: "MERIT_CHAIR", nominee: person("Lê An"), ...draft });
  const { nominations, ask } = deps;

  async function submit(overrides: Partial<Nomination> & { id: string }, files: AcceptedFile[], at = earlier) {
    const nomination = aNominationInStage(at, ["province-review"], { award: "MERIT_CHAIR", ...overrides });
    const dossier = buildDossierVersion({ nomination: { ...nomination, dossierVersion: 0 }, files, at }, deps.hasher);
    await nominations.save({ after: nomination, events: [], files, dossier });
  }

  async function change(nominationId: string, changes: Partial<Nomination>, files: readonly DossierFile[] = []) {
    const before = (await nominations.find(nominationId))!;
    await nominations.save({ before, after: { ...before, ...changes }, events: [], files });
  }

  async function findOffer(slot: Slot, by = signedInAs("hoa")) {
    const { forms } = await ask("files", { by });
    const fields = forms.find((form) => form.querySelector(`[name=reuse][value=${slot}]`))?.querySelectorAll("input");
    return (
      fields && Object.fromEntries(fields.map(({ attributes }) => [attributes["name"]!, attributes["value"]!] as const))
    );
  }

  const batch = { formId: anId("f", 900), index: 0, sentAt: earlier };
  const letter = [2, 1].map((position) => anAcceptedFile(lenderId, "submission-letter", { position, batch }));
  await submit({ id: lenderId, nominee: person("Trần Bình") }, [...letter, anAcceptedFile(lenderId, "minutes")]);
  return { ...deps, submit, change, findOffer, letter, listOwn: () => nominations.listFiles(id) };
}

type Fixture = Awaited<ReturnType<typeof setUp>>;

describe("reusing a paper", () => {
  it("asks whether each paper names the nominee, and links to it", async () => {
    const { ask, letter } = await setUp();
    const { text, links, buttons } = await ask("show");
    expect(text).toContain(
      "tờ trình trong hồ sơ của Trần Bình (Kế toán). Giấy đó có ghi cả đề nghị này cho Lê An (Kế toán) không?",
    );
    expect(links).toContainEqual({
      text: "Xem tờ trình đã nộp (1/2)",
      href: `/nominations/${lenderId}/files/${letter[1]!.id}`,
    });
    expect(buttons.filter((label) => label.startsWith("Có, "))).toEqual([
      "Có, dùng lại tờ trình",
      "Có, dùng lại biên bản",
    ]);
  });

  it("lets a second nominee be submitted with one upload", async () => {
    const { ask, fill, findOffer, read, letter, nominations } = await setUp({ achievements: "Tăng 20 %" });
    await fill(id, "achievement-report");
    for (const slot of ["submission-letter", "minutes"] as const) await ask("files", { form: await findOffer(slot) });
    await ask("submit", { form: { seen: (await ask("submit")).hidden("seen") } });

    expect((await read()).state).toBe("in-stage");
    const { fileIds } = (await nominations.findDossier(id, 1))!;
    expect([fileIds.length, ...fileIds.slice(0, 2)]).toEqual([4, letter[1]!.id, letter[0]!.id]);
  });

  it("offers the paper that was submitted last, of an award that has one", async () => {
    const { submit, findOffer } = await setUp();
    const [medalId, olderId] = [anId("n", 3), anId("n", 4)];
    const medalLetter = anAcceptedFile(medalId, "submission-letter");
    await submit({ id: medalId, award: "MEDAL_COOP" }, [medalLetter], "2022-10-02T02:00:00.000Z");
    await submit({ id: olderId }, [anAcceptedFile(olderId, "minutes")], "2022-09-20T02:00:00.000Z");
    expect((await findOffer("submission-letter"))?.["lender"]).toBe(medalId);
    expect((await findOffer("minutes"))?.["lender"]).toBe(lenderId);
  });

  it("copies once on a double press, and answers both alike", async () => {
    const { ask, findOffer, nominations } = await setUp();
    const form = await findOffer("minutes");
    const answers = await Promise.all([ask("files", { form }), ask("files", { form })]);
    for (const { location } of [...answers, await ask("files", { form })])
      expect(location).toBe(`/nominations/${id}/files?open=minutes#minutes`);
    expect(await nominations.listEvents(id)).toMatchObject([{ kind: "file-accepted", actor: { personId: "hoa" } }]);
  });

  it("does not count a copy as sent before an earlier press of the submit button", async () => {
    const seat = { personId: "hoa", role: "officer", organisationId: "htx-po-ko" } as const;
    const press = { at: "2022-10-02T02:00:00.000Z", seat, fileIds: [], uploadIds: [] };
    const { ask, findOffer } = await setUp({ press });
    expect((await ask("show")).text).toContain("hệ thống sẽ tự nộp");
    await ask("files", { form: await findOffer("submission-letter") });
    expect((await ask("show")).text).not.toContain("hệ thống sẽ tự nộp");
  });

  it("clears the notice of a refused upload", async () => {
    const { ask, change, findOffer } = await setUp();
    const refused = { ...anAcceptedFile(id, "minutes"), state: "refused", reason: "empty", details: [] } as const;
    await change(id, {}, [{ ...refused, details: [] }]);
    expect((await ask("show")).text).toContain("Không nhận được tệp");
    await ask("files", { form: await findOffer("minutes") });
    expect((await ask("show")).text).not.toContain("Không nhận được tệp");
  });

  it("fills the dossier up to its fortieth file", async () => {
    const fixture = await setUp();
    await addFiles(fixture, 38);
    await fixture.ask("files", { form: await fixture.findOffer("submission-letter") });
    expect(await fixture.listOwn()).toHaveLength(40);
  });
});

const addFiles = ({ fill }: Fixture, count: number) =>
  fill(id, ...Array.from({ length: count }, (_, index): Slot => (index % 2 ? "minutes" : "achievement-report")));

const upload = ({ addUpload }: Fixture, slot: Slot) =>
  addUpload(buildUploadKey({ nominationId: id, slot, formId: anId("f", 901) }), "moi.pdf");

const confirmed = { by: "A Khai", email: "khai@htx.example", at: earlier };

const obstacles: Record<string, (fixture: Fixture) => unknown> = {
  "the lender is another unit's": ({ change }) => change(lenderId, { ownerId: "htx-khac" }),
  "the lender is of another season": ({ change }) => change(lenderId, { seasonId: "nam-2021" }),
  "the lender is a draft": ({ change }) => change(lenderId, { state: "draft" }),
  "the lender was returned": ({ change }) => change(lenderId, { state: "returned" }),
  "the lender was withdrawn": ({ change }) => change(lenderId, { state: "closed", ending: "withdrawn" }),
  "the letter was generated": ({ change, letter }) =>
    change(
      lenderId,
      {},
      letter.map((file) => ({ ...file, confirmed })),
    ),
  "the draft has its own letter": ({ fill }) => fill(id, "submission-letter"),
  "a letter is being checked": (fixture) => upload(fixture, "submission-letter"),
  "the draft would have 41 files": (fixture) => addFiles(fixture, 39),
  "an upload in its check would be the 41st file": async (fixture) => {
    await addFiles(fixture, 38);
    upload(fixture, "evidence");
  },
  "the copy was removed": async ({ ask, findOffer, letter }) => {
    await ask("files", { form: await findOffer("submission-letter") });
    for (const file of letter) await ask("files", { form: { remove: file.id } });
  },
};

describe("a paper that may not be reused", () => {
  it.each(Object.keys(obstacles))("is not offered, and an old form adds nothing, if %s", async (name) => {
    const fixture = await setUp();
    const { ask, findOffer, read, listOwn } = fixture;
    const form = await findOffer("submission-letter");
    await obstacles[name]!(fixture);
    const before = [await read(), await listOwn()];

    expect(await findOffer("submission-letter")).toBeUndefined();
    expect((await ask("files", { form })).location).toBe(refusal);
    expect([await read(), await listOwn()]).toEqual(before);
  });

  it("is not one that replaced the offered paper", async () => {
    const { ask, change, findOffer, letter, listOwn } = await setUp();
    const form = await findOffer("submission-letter");
    await change(lenderId, {}, [
      { ...letter[0]!, removed: true },
      { ...anAcceptedFile(lenderId, "submission-letter"), sha256: "9".repeat(64) },
    ]);
    expect((await ask("files", { form })).location).toBe(refusal);
    expect(await listOwn()).toEqual([]);
    expect((await ask("files", { query: "said=notReused" })).text).toContain("không có tệp nào được thêm");
  });

  it("does not enter a dossier that was submitted meanwhile", async () => {
    const { ask, change, findOffer, listOwn } = await setUp();
    const form = await findOffer("minutes");
    await change(id, { state: "in-stage" });
    expect((await ask("files", { form })).status).toBe(409);
    expect(await listOwn()).toEqual([]);
  });

  it("is neither offered nor given to a reviewer who writes for the unit", async () => {
    const by = signedInAs("lan");
    const writing = { personId: "lan", checked: {} };
    const { ask, findOffer, listOwn } = await setUp({ writing });
    expect(await findOffer("minutes", by)).toBeUndefined();
    await expect(ask("files", { by, form: await findOffer("minutes") })).rejects.toThrow(Forbidden);
    expect(await listOwn()).toEqual([]);
  });

  it.each([{ reuse: "achievement-report" }, { lender: "../x" }, { paper: "" }])("is refused with %o", async (wrong) => {
    const { ask, findOffer } = await setUp();
    await expect(ask("files", { form: { ...(await findOffer("minutes")), ...wrong } })).rejects.toThrow(InvalidInput);
  });
});
