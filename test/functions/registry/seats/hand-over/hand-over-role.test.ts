// @module-tag premerge

import { parse } from "node-html-parser";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { reviewDossier } from "#functions/nominations/review/serve-review.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { showRegistry } from "#functions/registry/show/show-registry.handler.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aReviewRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { seatChangeDriver } from "../../seat-change-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;

const admin = signedInAs("admin");
const mai = { from: "lan", name: "Y Mai", email: "mai@kontum.example" };
const seat = { organisation: "lm-kon-tum", role: "reviewer" };

const handOver = (fields?: Record<string, string>, viewer = admin, params = seat) =>
  handOverRole(
    deps,
    aSignedInRequest(viewer, {
      method: fields ? "POST" : "GET",
      path: `/registry/roles/${params.organisation}/${params.role}`,
      params,
      form: new URLSearchParams(fields),
    }),
  );
const holderNames = async () => {
  const reviewing = { role: "reviewer", organisationId: "lm-kon-tum" } as const;
  const found = await deps.registry.listSeatHolders(reviewing, deps.clock.now().slice(0, 10));
  return found.map(({ person }) => person.name);
};

const mailsTo = (email: string) => deps.mails.filter(({ to }) => to.email === email);

beforeEach(async () => {
  deps = await deskFixture();
  await deps.nominate(1);
});
afterEach(() => deps.close());

describe("handing a role over", () => {
  it("gives the successor, and not the leaver, a button to the site", async () => {
    await handOver(mai);
    expect(mailsTo(mai.email)[0]?.text).toContain(`Vào Suy Tôn:\n${deps.publicUrl}`);
    expect(mailsTo("lan@kontum.example").at(-1)?.text).not.toContain("Vào Suy Tôn");
  });

  it("tells a successor who has had today's digest about her new dossiers, once", async () => {
    const binh = (await deps.registry.findPerson("binh"))!;
    await deps.nominate(2, { allianceId: "lm-gia-lai", province: "Gia Lai" });
    const listDigests = () => mailsTo(binh.email).filter(({ kind }) => kind === "daily");
    expect(listDigests()).toHaveLength(1);

    await handOver({ from: "lan", name: binh.name, email: binh.email });
    await handOver({ from: "lan", name: binh.name, email: binh.email });

    expect(listDigests().map(({ asked }) => asked?.ids.split(" ").length)).toEqual([1, 2]);
  });

  it("moves the role today, voids the old link immediately and emails the successor", async () => {
    const [old = ""] = deps.tokens("lan");
    const reply = await handOver(mai);
    expect(reply.status).toBe(303);
    expect(await holderNames()).toEqual(["Y Mai"]);
    const staleReply = await reviewDossier(deps, aReviewRequest(old, { answer: "approve" }));
    expect(staleReply.status).toBe(410);
    expect(String(staleReply.body)).toContain("Ông/bà không còn giữ vai trò này");
    const next = mailsTo(mai.email);
    expect(next.map(({ kind }) => kind)).toEqual(["seat-changed", "daily"]);
    expect(next[1]?.subject, "this is her first request, not a reminder").not.toContain("Nhắc");
    expect(mailsTo("lan@kontum.example").at(-1)?.subject).toContain("đã bàn giao vai trò");
    const [fresh = ""] = deps.tokens(next[0]!.to.personId);
    const answered = await reviewDossier(deps, aReviewRequest(fresh, { answer: "approve" }));
    expect(answered.status).toBe(303);
    const page = String((await showRegistryPage(reply.headers?.["location"] ?? "")).body);
    expect(page).toContain("Đã bàn giao cho Y Mai");
    expect(page).toContain("1 hồ sơ đang chờ");
  });

  it("stores the successor's phone number", async () => {
    await handOver({ ...mai, phone: "0905123456" });
    expect((await deps.registry.findPersonByEmail(mai.email))?.phone).toBe("0905123456");
  });

  it("needs a second approval for a voter's seat, and asks the outgoing holder", async () => {
    const params = { role: "cluster-voter", organisation: "lm-kon-tum" };
    const next = { name: "Mai Kon Tum", email: "mai@kon-tum.example" };
    const fields = { ...next, from: "an-kon-tum", reason: "Đi học dài hạn" };
    const { headers } = await handOver(fields, admin, params);
    expect(headers?.["location"]).toContain("/registry?proposed=");
    expect(seatChangeDriver(deps).approversAsked()).toEqual(["an-kon-tum", "desk"]);
  });

  it("moves the role and emails only once when submitted twice", async () => {
    await handOver(mai);
    expect((await handOver(mai)).status).toBe(303);
    expect(await holderNames()).toEqual(["Y Mai"]);
    expect(mailsTo(mai.email)).toHaveLength(2);
  });

  it("reuses the person with that address, whose name may be typed without diacritics", async () => {
    const other = await handOver({ ...mai, email: "binh@gialai.example" });
    expect(other.status).toBe(422);
    expect(String(other.body)).toContain("trong danh bạ là của Rơ Châm Bình");
    await handOver({ ...mai, name: "ro cham binh", email: "BINH@gialai.example" });
    expect(await holderNames()).toEqual(["Rơ Châm Bình"]);
    expect(await deps.registry.findPersonByEmail("binh@gialai.example")).toMatchObject({
      id: "binh",
    });
  });

  it.each([
    ["a person who does not hold the role", { ...mai, from: "binh" }, "from"],
    ["no name", { ...mai, name: " " }, "name"],
    ["no address", { ...mai, email: "mai" }, "email"],
    ["the same person", { ...mai, name: "Y Lan", email: "lan@kontum.example" }, "email"],
  ])("changes nothing for %s", async (_what, fields, field) => {
    const reply = await handOver(fields);
    expect(reply.status).toBe(422);
    expect(parse(String(reply.body)).querySelector("#errors a")?.getAttribute("href")).toBe(`#${field}`);
    expect(await holderNames()).toEqual(["Y Lan"]);
    expect(deps.mails).toHaveLength(1);
  });

  describe("of the chairman", () => {
    const signing = { organisation: nationalAllianceId, role: "chairman" };
    const deputy = { from: "chu-tich", name: "Trần Thị Phó", email: "pho@vca.example" };
    const signers = async () => {
      const seat = { role: "chairman", organisationId: nationalAllianceId } as const;
      const found = await deps.registry.listSeatHolders(seat, deps.clock.now().slice(0, 10));
      return found.map(({ person, role }) => [person.name, role.signsAs]);
    };

    beforeEach(() =>
      deps.importRegistryFile(
        RegistryFile.parse({
          people: [{ id: "chu-tich", name: "Nguyễn Văn Ký", email: "chutich@vca.example" }],
          roles: [
            {
              role: "chairman",
              organisationId: nationalAllianceId,
              personId: "chu-tich",
              from: "2020-01-01",
            },
          ],
        }),
      ),
    );

    it("requires the successor's signing authority before changing anything", async () => {
      const shown = parse(String((await handOver(undefined, admin, signing)).body));
      expect(shown.querySelectorAll("input[name=signsAs]")).toHaveLength(3);
      for (const signsAs of ["", "authorised", "emperor"]) {
        const reply = await handOver({ ...deputy, signsAs }, admin, signing);
        const link = parse(String(reply.body)).querySelector("#errors a")?.getAttribute("href");
        expect([reply.status, link]).toEqual([422, "#signsAs"]);
      }
      expect(await signers()).toEqual([["Nguyễn Văn Ký", undefined]]);
    });

    it("does not ask for a signing authority for other roles", async () => {
      const shown = parse(String((await handOver()).body));
      expect(shown.querySelectorAll("input[name=signsAs]")).toEqual([]);
    });
  });

  it("is only for roles that exist", async () => {
    for (const params of [
      { organisation: "lm-nowhere", role: "reviewer" },
      { organisation: "lm-kon-tum", role: "emperor" },
    ]) {
      await expect(handOver(mai, admin, params)).rejects.toMatchObject({ name: "NotFound" });
    }
    expect(await holderNames()).toEqual(["Y Lan"]);
  });
});

const showRegistryPage = (path: string, viewer = admin) =>
  showRegistry(deps, aSignedInRequest(viewer, { path, query: new URLSearchParams(path.split("?")[1]) }));

describe("the registry", () => {
  const people = async (path: string) =>
    parse(String((await showRegistryPage(path)).body))
      .querySelectorAll("section[aria-labelledby=roles] li")
      .map((row) => row.textContent);

  it("finds role holders with or without diacritics", async () => {
    const [found, ...others] = await people("/registry?q=lien+minh+htx+tinh+gia&role=reviewer");
    expect(found).toContain("Rơ Châm Bình");
    expect(others).toEqual([]);
    expect(await people("/registry?q=Y+Hoa&role=officer")).toHaveLength(1);
    expect(await people("/registry?q=Y+Hoa&role=desk")).toHaveLength(0);
  });

  it("offers handovers only to an administrator, and is forbidden to officers", async () => {
    expect(String((await showRegistryPage("/registry?role=reviewer")).body)).toContain(
      "/registry/roles/lm-kon-tum/reviewer",
    );
    const seen = String((await showRegistryPage("/registry?role=reviewer", signedInAs("desk"))).body);
    expect(seen).not.toContain("/registry/roles/");
  });
});
