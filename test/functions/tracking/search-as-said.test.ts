// @module-tag premerge

import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { locatedMessages } from "#functions/nominations/list/located.messages.ts";
import { searchDossiers } from "#functions/tracking/search/search-dossiers.handler.ts";
import { searchMessages } from "#functions/tracking/search/search.messages.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { decisionFixture } from "#test/functions/decisions/decision-fixture.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const searchIn = async (stores: Parameters<typeof searchDossiers>[0], q: string, who: string) =>
  parsePage(await searchDossiers(stores, aSignedInRequest(signedInAs(who), { query: new URLSearchParams({ q }) })));

describe("searching, in order", { shuffle: false }, () => {
  describe("a search for what a caller says", () => {
    let deps: Awaited<ReturnType<typeof deskFixture>>;
    const search = (q: string, who = "desk") => searchIn(deps, q, who);
    const saveUnit = (id: string, name: string, fields: Partial<Organisation> = {}) =>
      deps.registry.saveEdit(
        {
          organisations: [
            Organisation.parse({
              id,
              name,
              kind: "cooperative",
              province: "Kon Tum",
              from: "2015-01-01",
              ...fields,
            }),
          ],
        },
        { kind: "corrected", actor: { kind: "system" }, facts: {} },
      );
    const aPerson = (name: string) => ({ kind: "individual", name, organisationId: "htx-po-ko" }) as const;

    beforeAll(async () => {
      deps = await deskFixture();
      await deps.nominate(1, { nominee: aPerson("Nguyễn Văn Sĩ") });
      await saveUnit("len", "Hợp tác xã đan len Hoa Mai", { registrationNumber: "0600123456" });
      await deps.nominations.save({
        after: aDraft({ id: anId("n", 2), ownerId: "len" }),
        events: [],
      });
      await saveUnit("mgar", "HTX cà phê Cư M’gar");
      for (let number = 1; number <= 12; number += 1) await saveUnit(`other-${number}`, `HTX số ${number} Thành Công`);
      await saveUnit("transport", "HTX vận tải hành khách Thành Công");
      await saveUnit("renamed", "HTX Bình Minh", { calledBefore: ["HTX chè Rạng Đông"] });
      await saveUnit("merged", "HTX mây tre Suối Đá", { until: "2021-12-31", mergedInto: "renamed" });
    });
    afterAll(() => deps.close());

    it.each([
      ["HTX đan len", "đan len Hoa Mai"],
      ["Nguyen Van", "Nguyễn Văn Sĩ"],
      ["ông Nguyễn Sỹ", "Nguyễn Văn Sĩ"],
      ["Sỹ", "Nguyễn Văn Sĩ"],
      ["Nguyễn Văn Sĩ (Giám đốc HTX)", "Hồ sơ đang xét"],
      ["Nguyen Van Sy (Kế toán, Thủ quỹ), Kon Tum", "Nguyễn Văn Sĩ"],
      ["HTX đan len, tỉnh Kon Tum", "đan len Hoa Mai"],
      ["HTX vận tải ở kontum", "vận tải hành khách"],
      ["HTX đan len, Hoa Mai", "đan len Hoa Mai"],
      ["HTX đan len - Hoa Mai - Kon Tum", "đan len Hoa Mai"],
      ["Poko", "Pô Kô, Kon Tum"],
      ["HTX Cư Mgar", "Cư M’gar"],
      ["HTX vận tải Thành Công", "vận tải hành khách"],
      ["chè Rạng Đông", "HTX Bình Minh"],
      ["HTX mây tre", "Đơn vị nhận sáp nhập: HTX Bình Minh"],
      ["Liên minh Kon Tum", "Hồ sơ đang ở chỗ Y Lan"],
      ["LMHTX tỉnh kontum", "Y Lan, Liên minh HTX tỉnh Kon Tum"],
      ["0600123456", "đan len Hoa Mai"],
      ["MST: 600 123 456", "đan len Hoa Mai"],
    ])("finds “%s”, but not for another province", async (q, found) => {
      for (const who of ["desk", "admin", "lan"]) expect((await search(q, who)).text, who).toContain(found);
      expect((await search(q, "binh")).text).not.toContain(found);
    });

    it.each([
      "Mã hồ sơ: 22-0001.",
      "#22-0001",
      "(2022-0001)",
      "HS 220001",
      "0001",
      "hồ sơ số 001",
      "22\u200b-0001 · Bằng khen",
    ])("reads the reference in “%s”", async (q) => {
      expect((await search(q)).location).toBe(`/nominations/${anId("n", 1)}`);
    });

    it("leaves out other provinces than the one that is named", async () => {
      for (const who of ["desk", "lan"])
        for (const q of ["HTX đan len, Gia Lai", "Nguyen Van Sy, Lâm Đồng"])
          expect((await search(q, who)).text).toContain("Không thấy đơn vị");
    });

    it.each(["03/QĐ-LMHTX", "03/QĐ-LM", "99/2021", "QĐ 99"])("says that no decision has the number %s", async (q) => {
      expect((await search(q, "lan")).text).toContain("Không thấy quyết định nào");
    });

    it.each([
      "Kon Tum",
      "tỉnh kontum",
      "Liên minh HTX tỉnh Kon Tum",
      "Liên minh HTX, Kon Tum",
      "LM-HTX (tỉnh Kon Tum)",
    ])("offers the province's board for “%s”", async (q) => {
      const listOffers = async (who: string) =>
        (await search(q, who)).links
          .filter(({ text }) => text.includes("đang xét của Kon Tum"))
          .map(({ href }) => href);
      expect(await listOffers("admin")).toEqual(["/desk?province=Kon+Tum"]);
      expect(await listOffers("lan")).toEqual(["/nominations"]);
      expect(await listOffers("binh")).toEqual([]);

      const { text } = await search(q, "admin");
      expect(text).toContain("Y Lan");
      expect(text).not.toContain(searchMessages.vi.none);
    });

    it("does not say of an alliance that it has no dossiers", async () => {
      expect((await search("Liên minh Kon Tum")).text).not.toContain(locatedMessages.vi.none);
    });

    it("still finds a unit that is named like a province", async () => {
      expect((await search("Kon Tum")).text).toContain("HTX kon-tum");
    });

    it("reads a former province as its successor", async () => {
      await saveUnit("former", "Liên minh HTX tỉnh Sa Thầy", {
        kind: "provincial-alliance",
        province: "Sa Thầy",
        until: "2021-12-31",
      });
      const successor = (await deps.registry.findOrganisation("lm-kon-tum"))!;
      await saveUnit(successor.id, successor.name, { ...successor, predecessors: ["former"] });
      expect((await search("HTX đan len, Sa Thầy")).text).toContain("đan len Hoa Mai");
      expect((await search("Liên minh Sa Thầy")).text).toContain("Y Lan, Liên minh HTX tỉnh Kon Tum");
      expect((await search("Sa Thầy")).text).toContain("đang xét của Kon Tum");
    });

    it("finds a closed dossier that stayed with a merged alliance", async () => {
      const fields = { allianceId: "former", province: "Sa Thầy", nominee: aPerson("A Dũng"), dossierVersion: 1 };
      const after = aDraft({ id: anId("n", 5), state: "closed", ending: "decided", ...fields });
      await deps.nominations.save({ after, events: [] });
      expect((await search("A Dũng", "lan")).headings).toContain("Hồ sơ đã có kết quả");
      expect((await search("A Dũng, Kon Tum")).headings).toContain("Hồ sơ đã có kết quả");
    });

    it("spends one query on dossiers when too many units match", async () => {
      const list = vi.spyOn(deps.nominations, "listLatestByOwner");
      onTestFinished(() => {
        list.mockRestore();
      });
      expect((await search("Thành Công")).text).toContain("Còn kết quả khác");
      expect(list).toHaveBeenCalledTimes(1);
    });

    it("shows a whole word before the names that only contain its letters", async () => {
      await saveUnit("z-ha", "HTX Sơn Hà");
      expect((await search("Hà", "lan")).text).toContain("HTX Sơn Hà");
    });

    it("shows a name as it was said before those with words between", async () => {
      await deps.nominate(3, { nominee: aPerson("Trần Kim Vân") });
      await deps.nominate(4, { nominee: aPerson("Trần Văn Nga") });
      expect((await search("Tran Van")).text).toMatch(/Trần Văn Nga.*Trần Kim Vân/su);
    });

    it("leads the desk to units without a dossier, also when others match", async () => {
      const href = "/registry?q=Poko&anywhere=yes#units";
      expect((await search("Poko")).links).toContainEqual(expect.objectContaining({ href }));
      expect((await search("Poko", "lan")).html).not.toContain("anywhere=");
    });

    it("applies a reviewer's rights before it cuts, and tells the desk of the cut", async () => {
      const { reference: _reference, ...first } = await deps.nomination(1);
      const elsewhere = {
        ...first,
        allianceId: "lm-lam-dong",
        holder: { role: "reviewer" as const, organisationId: "lm-lam-dong" },
        nominee: aPerson("Nguyễn Văn An"),
      };
      for (let number = 10; number < 112; number += 1)
        await deps.nominations.save({ after: { ...elsewhere, id: anId("n", number) }, events: [] });
      const { text } = await search("Nguyen Van", "lan");
      expect(text).toContain("Nguyễn Văn Sĩ");
      expect(text).not.toMatch(/Nguyễn Văn An|Còn kết quả khác/u);
      expect((await search("Nguyen Van")).text).toContain("Còn kết quả khác");
    });

    it("forgets a nominee's name when it is corrected", async () => {
      const count = async (name: string) => (await deps.nominations.searchByNominee(name)).items.length;
      const before = await deps.nomination(1);
      await deps.nominations.save({
        before,
        after: { ...before, nominee: aPerson("Lê Văn Sĩ") },
        events: [],
      });
      expect([await count("Nguyễn Văn Sĩ"), await count("Lê Văn")]).toEqual([0, 1]);
    });
  });

  it("finds a decision by its number, and for a reviewer only once it is published", async () => {
    const deps = await decisionFixture();
    onTestFinished(() => deps.close());
    const { id } = await deps.createApproved();
    await issueDecision(deps, { decisionId: id });
    for (const q of ["01/QĐ-LMHTXVN", "01/2022", "Quyết định số 1"])
      expect((await searchIn(deps, q, "desk")).html).toContain(`href="/decisions/${id}"`);
    expect((await searchIn(deps, "01/2022", "lan")).html).not.toContain("/verify/");
    await publishDecision(deps, { decisionId: id });
    expect((await searchIn(deps, "01/2022", "lan")).html).toContain('href="/verify/1/2022"');
  });
});
