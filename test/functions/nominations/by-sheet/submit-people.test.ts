import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { listNominations } from "../../../../functions/nominations/list/list-nominations.ts";
import { collectListFiles } from "../../../../functions/nominations/papers/collect-list-files.ts";
import { checkFile } from "../../../../functions/nominations/uploads/check-file.ts";
import type { Slot } from "../../../../schemas/catalogue/slots.ts";
import { anAcceptedFile } from "../../../support/a-nomination.ts";
import { visitBy } from "../../../support/a-request.ts";
import { signedIn } from "../../../support/invented.ts";
import { officerWorld } from "../../../support/officer-fixture.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { storedWorld, type StoredWorld } from "../../../support/stored-fixture.ts";
import { aPerson, peopleListsOf } from "./a-people-sheet.ts";

let world: StoredWorld;
let lists: ReturnType<typeof peopleListsOf>;
const { files, uploads } = officerWorld();
beforeEach(async () => {
  world = Object.assign(await storedWorld(), { files });
  lists = peopleListsOf(world);
});
afterEach(() => world.close());

/** So many people with a draft each. */
const drafted = async (people: number) => {
  const rows = Array.from({ length: people }, (_, at) => aPerson(at));
  const path = (await lists.send("hoa", rows)).location ?? "";
  await lists.look("hoa", path, {});
  await lists.look("hoa", path);
  const { items } = await world.nominations.ofOwner("htx-po-ko");
  return { path, id: path.split("/").at(-1) ?? "", drafts: items };
};

/** A paper comes in and is checked, as after its upload. */
const receive = async (id: string, slot: Slot) => {
  const key = `incoming/${id}/${slot}/f-0123456789abcdef`;
  uploads.set(`${key} v1`, { bytes: new Uint8Array(9), name: `${slot}.pdf` });
  const found = { outcome: "accepted", type: "pdf", mediaType: "application/pdf" } as const;
  const inspector = () => Promise.resolve({ ...found, sha256: "b".repeat(64), size: 9, pages: 2 });
  return checkFile({ ...world, inspector })({ bucket: "uploads", key, versionId: "v1" });
};

/** What the officer finds among the own nominations. */
const rows = async () => {
  const page = pageOf(await listNominations(world)(visitBy(signedIn("hoa"))));
  return page.links.flatMap(({ text, href }) => (/[/](l|n)-/.test(href) ? [[text, href]] : []));
};

const receipts = () => world.mails.filter(({ kind }) => kind === "submitted");

describe("people of one list", () => {
  it("are sent in together, with papers that came once, and one mail tells of it", async () => {
    const { path, id, drafts } = await drafted(30);
    expect((await lists.look("hoa", path)).text).toContain("Tờ trình; Báo cáo thành tích");
    expect(await rows()).toEqual([[expect.stringMatching(/^Danh sách của .* khác$/), path]]);
    await lists.look("hoa", path, {});
    expect((await lists.look("hoa", path)).headings[0]).toBe("Đã lập 30 hồ sơ");

    // One of them has a report of the own.
    const [one, ...others] = drafts;
    const own = anAcceptedFile(one!.id, "achievement-report");
    await world.nominations.save({ before: one!, after: one!, events: [], files: [own] });
    const receiving = (["submission-letter", "achievement-report"] as const).map((slot) =>
      receive(id, slot),
    );
    expect(await Promise.all(receiving)).toEqual([
      { outcome: "accepted" },
      { outcome: "accepted" },
    ]);
    expect(await receive(id, "submission-letter")).toEqual({ outcome: "accepted" });
    const papers = (await world.peopleLists.files(id)).map((file) => file.id);
    expect(papers).toHaveLength(2);

    expect((await lists.look("hoa", path)).buttons).toEqual(["Nộp cả 30 hồ sơ"]);
    await lists.look("hoa", path, {});
    expect((await lists.look("hoa", path)).headings[0]).toBe("Đã nộp 30 hồ sơ");
    expect([world.started.length, receipts().length]).toEqual([30, 1]);
    expect(await rows()).toHaveLength(1);
    expect(receipts()[0]?.text).toContain(path);
    const sealed = await Promise.all(others.map((each) => world.nominations.dossier(each.id, 1)));
    for (const dossier of sealed) expect(dossier?.fileIds.toSorted()).toEqual(papers.toSorted());
    expect((await world.nominations.dossier(one!.id, 1))?.fileIds).toContain(own.id);

    // The list is closed: what comes later is for one dossier.
    expect(await receive(id, "evidence")).toEqual({ outcome: "ignored" });
  });

  it("are each sent in once, however often that is cut off and tried at the same time", async () => {
    const { path, id, drafts } = await drafted(40);
    await receive(id, "submission-letter");
    await receive(id, "achievement-report");
    await lists.look("hoa", path, {});
    const { save } = world.nominations;
    for (const lasting of [7, 31]) {
      let left = lasting;
      const failing = peopleListsOf({
        ...world,
        nominations: {
          ...world.nominations,
          save: (change) => ((left -= 1) < 0 ? Promise.reject(new Error("away")) : save(change)),
        },
      });
      await expect(failing.look("hoa", path)).rejects.toThrow("away");
    }
    await Promise.all([1, 2, 3].map(() => lists.look("hoa", path)));
    expect((await lists.look("hoa", path)).headings[0]).toBe("Đã nộp 40 hồ sơ");
    const kinds = await Promise.all(drafts.map((each) => world.nominations.events(each.id)));
    for (const events of kinds)
      expect(events.filter(({ kind }) => kind === "submitted")).toHaveLength(1);
    expect([world.started.length, receipts().length]).toEqual([40, 1]);
  });

  it("stay behind when they may not be nominated any more, and their officer is told", async () => {
    const { path, id, drafts } = await drafted(3);
    await receive(id, "submission-letter");
    await receive(id, "achievement-report");
    const medal = { organisationId: "htx-po-ko", award: "MEDAL_COOP", year: 2019 };
    await world.registry.rememberAwards([{ ...medal, nominee: drafts[0]!.nominee.name }]);
    await lists.look("hoa", path, {});
    const page = await lists.look("hoa", path);
    expect([page.headings[0], page.statuses.join()]).toEqual([
      "Đã nộp 2 hồ sơ",
      expect.stringContaining("1 hồ sơ chưa nộp được"),
    ]);
    expect(await world.nominations.find(drafts[0]!.id)).toMatchObject({ state: "draft" });
  });

  it("share papers that their officers alone see and take out", async () => {
    const { id } = await drafted(2);
    await receive(id, "submission-letter");
    const visit = (who: string, remove?: string) =>
      collectListFiles(world)(
        visitBy(signedIn(who), {
          params: { list: id },
          ...(remove && { method: "POST", form: new URLSearchParams({ remove }) }),
        }),
      );
    const page = pageOf(await visit("hoa"));
    expect(page.text).toContain("Còn thiếu 1 giấy tờ");
    await expect(visit("khac")).rejects.toMatchObject({ name: "NotFound" });
    await visit("hoa", page.hidden("remove"));
    expect(pageOf(await visit("hoa")).text).toContain("Còn thiếu 2 giấy tờ");
  });
});
