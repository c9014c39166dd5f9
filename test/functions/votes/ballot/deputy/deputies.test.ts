// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { recountSession } from "#functions/audit/verify/verify-nominations.ts";
import { nameDeputyRoute } from "#functions/votes/ballot/deputy/name-deputy.handler.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { loseRace, withoutWrites } from "#test/support/refusals.ts";
import { agreeTo, voteFixture } from "../../vote-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
const id = (number: number) => anId("n", number);
const deputyForm = {
  name: "Lê Văn Thay",
  position: "Phó Chủ tịch LMHTX",
  email: "Thay@kon-tum.example",
};

/** Requests or posts to the page where a member names a deputy. */
const deputyPage = (personId: string, fields?: Record<string, string>) => {
  const request = aBallotRequest(deps.ballotToken(personId), fields);
  const path = `${request.pageContext.path}/deputy`;
  return nameDeputyRoute(deps, { ...request, pageContext: { ...request.pageContext, path } });
};

const deputyTokens = (email: string) =>
  deps.mails
    .filter(({ kind, to }) => kind === "deputy-asked" && to.email === email)
    .map(({ text }) => /\/ballot\/([\w-]{43})/.exec(text)?.[1] ?? "");

const castBy = (token: string, answers: Record<string, string>) =>
  deps.ballotRoute(aBallotRequest(token, { step: "cast", ...answers }));

beforeAll(async () => {
  deps = await voteFixture();
  for (const [index, province] of ["kon-tum", "gia-lai", "dak-lak"].entries()) {
    await deps.nominate(index + 1, province);
  }
  await deps.open(1);
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "one" });
});
afterAll(() => deps.close());

describe("deputies in one vote, in order", { shuffle: false }, () => {
  describe("a request about a deputy that is refused", () => {
    const member = "an-kon-tum";
    const name = (email = deputyForm.email) => deputyPage(member, { step: "name", ...deputyForm, email });
    const takeBack = async () => {
      const mandate = await deps.seating.findMandate(anId("s", 1), 1, member);
      return deputyPage(member, { step: "take-back", mandate: mandate!.id });
    };
    beforeEach(() => deps.keep());

    it("names a member of the session at the review step", async () => {
      const { status, body } = await withoutWrites(deps, () =>
        deputyPage(member, { step: "review", ...deputyForm, email: "an@gia-lai.example" }),
      );
      expect([status, body]).toEqual([422, expect.stringContaining("là thành viên bỏ phiếu của phiên")]);
    });

    it("names one while another tab names somebody else", async () => {
      const { status, body } = await loseRace(
        deps,
        [deps.seating, "appointDeputy"],
        () => name("khac@kon-tum.example"),
        name,
      );
      expect([status, body]).toEqual([409, expect.stringContaining(deputyForm.email)]);
      expect(await deps.seating.findMandate(anId("s", 1), 1, member)).toMatchObject({ email: "khac@kon-tum.example" });
    });

    it("names one while another tab casts the ballot", async () => {
      const { status, body } = await loseRace(
        deps,
        [deps.seating, "appointDeputy"],
        () => deps.cast(member, agreeTo(2, 3)),
        name,
      );
      expect([status, body]).toEqual([409, expect.stringContaining("đã bỏ phiếu")]);
    });

    it("takes the ballot back while the deputy casts it", async () => {
      await name();
      const cast = () => castBy(deputyTokens("thay@kon-tum.example").at(-1)!, agreeTo(2, 3));
      const { status, body } = await loseRace(deps, [deps.seating, "revokeMandate"], cast, takeBack);
      expect([status, body]).toEqual([409, expect.stringContaining("Người thay ông/bà đã bỏ phiếu")]);
    });

    it("takes the ballot back while the session is counted", async () => {
      await name();
      const count = async () => {
        deps.setNow((await deps.loadSession(1)).closesAt);
        await deps.steps.tally({ sessionId: anId("s", 1), round: 1 });
      };
      const { status, body } = await loseRace(deps, [deps.seating, "revokeMandate"], count, takeBack);
      expect([status, body]).toEqual([409, expect.stringContaining("đã đóng")]);
    });
  });

  describe("naming a deputy", () => {
    it("is offered on the member's ballot, with a review step that writes nothing", async () => {
      const ballot = await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-kon-tum")));
      expect(ballot.body).toContain(`/ballot/${deps.ballotToken("an-kon-tum")}/deputy`);
      expect((await deputyPage("an-kon-tum")).body).toContain("Cử người bỏ phiếu thay");
      const review = await deputyPage("an-kon-tum", { step: "review", ...deputyForm });
      expect([review.status, String(review.body)]).toEqual([200, expect.stringContaining(deputyForm.name)]);
      expect((await deps.seating.listAll(anId("s", 1), 1)).mandates).toEqual([]);
    });

    it.each([
      [{ ...deputyForm, name: " " }, 422, "Cần họ và tên người thay"],
      [{ ...deputyForm, email: "thay@" }, 422, "Cần địa chỉ thư đầy đủ"],
      [{ ...deputyForm, email: "an@kon-tum.example" }, 422, "địa chỉ của chính ông/bà"],
      [{ ...deputyForm, email: "AN@gia-lai.example" }, 422, "là thành viên bỏ phiếu của phiên"],
      [{ ...deputyForm, step: "Name" }, 400, "chưa có gì được ghi"],
      [{ step: "name" }, 422, "Cần chức vụ và đơn vị"],
    ])("redisplays the form for invalid input: %j", async (fields, status, expectedText) => {
      const reply = await deputyPage("an-kon-tum", { step: "name", ...fields });
      expect(reply.status).toBe(status);
      expect(reply.body).toContain(expectedText);
      if ("position" in fields) expect(reply.body).toContain(fields.position);
      expect((await deps.seating.listAll(anId("s", 1), 1)).mandates).toEqual([]);
    });

    it("is idempotent and emails the member and the deputy once", async () => {
      for (let times = 1; times <= 3; times += 1) {
        const reply = await deputyPage("an-kon-tum", { step: "name", ...deputyForm });
        expect([reply.status, reply.headers?.["location"]]).toEqual([
          303,
          `/ballot/${deps.ballotToken("an-kon-tum")}/deputy`,
        ]);
      }
      expect(deputyTokens("thay@kon-tum.example")).toHaveLength(1);
      expect(deps.mails.filter(({ kind }) => kind === "deputy-named")).toHaveLength(1);
      const other = await deputyPage("an-kon-tum", {
        step: "name",
        ...deputyForm,
        email: "khac@kon-tum.example",
      });
      expect([other.status, String(other.body)]).toEqual([409, expect.stringContaining(deputyForm.name)]);
    });

    it("blocks voting through the member's link and shows who votes instead", async () => {
      const page = await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-kon-tum")));
      expect(page.body).toContain("Ông/bà đã cử người thay");
      expect(page.body).toContain(deputyForm.name);
      const cast = await deps.cast("an-kon-tum", agreeTo(2, 3));
      expect(cast.status).toBe(409);
      expect(await deps.ballotBoxes.listMarkers(anId("s", 1), 1)).toEqual([]);
    });

    it("rejects a deputy who already represents another member", async () => {
      const reply = await deputyPage("an-dak-nong", { step: "name", ...deputyForm });
      expect([reply.status, String(reply.body)]).toEqual([
        422,
        expect.stringContaining("đã bỏ phiếu thay một thành viên khác"),
      ]);
    });
  });

  describe("revoking a mandate", () => {
    it("returns the vote to the member and invalidates the deputy's link", async () => {
      const [first = ""] = deputyTokens("thay@kon-tum.example");
      const mandate = await deps.seating.findMandate(anId("s", 1), 1, "an-kon-tum");
      const unticked = await deputyPage("an-kon-tum", { mandate: mandate!.id });
      expect([unticked.status, unticked.body]).toEqual([422, expect.stringContaining("Đánh dấu ô xác nhận")]);
      const stale = await deputyPage("an-kon-tum", { step: "take-back", mandate: "another" });
      expect(stale.status).toBe(409);
      const reply = await deputyPage("an-kon-tum", { step: "take-back", mandate: mandate!.id });
      expect([reply.status, reply.headers?.["location"]]).toEqual([303, `/ballot/${deps.ballotToken("an-kon-tum")}`]);
      const again = await deputyPage("an-kon-tum", { step: "take-back", mandate: mandate!.id });
      expect(again.status).toBe(303);
      const revokedReply = await castBy(first, agreeTo(2, 3));
      expect([revokedReply.status, String(revokedReply.body)]).toEqual([
        410,
        expect.stringContaining("không còn được cử bỏ phiếu thay"),
      ]);
      expect(deps.mails.filter(({ kind }) => kind === "mandate-ended")).toHaveLength(1);
    });

    it("lets the same deputy be named again, with a new link", async () => {
      await deputyPage("an-kon-tum", { step: "name", ...deputyForm });
      const [first, second] = deputyTokens("thay@kon-tum.example");
      expect(second).toMatch(/^[\w-]{43}$/);
      expect(second).not.toBe(first);
    });
  });

  describe("the deputy's ballot", () => {
    it("counts as the member's and applies the recusals of both", async () => {
      // A reviewer of Đắk Lắk deputises for Đắk Nông. A registered deputy's own seats add recusals.
      await deps.importRegistryFile({
        organisations: [],
        clusters: [],
        campaigns: [],
        seasons: [],
        pastAwards: [],
        people: [{ id: "em-dak-lak", name: "Em", email: "em@dak-lak.example" }],
        roles: [
          {
            role: "reviewer",
            organisationId: "lm-dak-lak",
            personId: "em-dak-lak",
            from: "2020-01-01",
          },
        ],
      });
      await deputyPage("an-dak-nong", { step: "name", ...deputyForm, email: "em@dak-lak.example" });
      const [token = ""] = deputyTokens("em@dak-lak.example");
      const ballot = String((await deps.ballotRoute(aBallotRequest(token))).body);
      expect(ballot).toContain("Ông/bà bỏ phiếu thay An dak-nong");
      expect(ballot).not.toContain(`choice-${id(3)}`);
      expect(ballot).not.toContain("/deputy");
      expect((await castBy(token, agreeTo(1, 2, 3))).status).toBe(400);
      expect((await castBy(token, agreeTo(1, 2))).status).toBe(303);
      expect((await castBy(token, agreeTo(1, 2))).status).toBe(409);
    });

    it("is shown to the member as cast, after which the mandate cannot be revoked", async () => {
      const page = await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-dak-nong")));
      expect(page.body).toContain("Người thay ông/bà đã bỏ phiếu");
      const mandate = await deps.seating.findMandate(anId("s", 1), 1, "an-dak-nong");
      const reply = await deputyPage("an-dak-nong", { step: "take-back", mandate: mandate!.id });
      expect([reply.status, String(reply.body)]).toEqual([
        409,
        expect.stringContaining("Người thay ông/bà đã bỏ phiếu"),
      ]);
    });

    it("is confirmed by an email to the deputy", () => {
      const receipt = deps.mails.find(({ kind }) => kind === "ballot-receipt");
      expect(receipt?.to.email).toBe("em@dak-lak.example");
    });
  });

  describe("the count", () => {
    it("applies the combined recusals to the basis and the audit, and records who deputised for whom", async () => {
      await castBy(deputyTokens("thay@kon-tum.example").at(-1) ?? "", {
        ...agreeTo(2),
        [`choice-${id(3)}`]: "disagree",
      });
      for (const [voter, numbers] of [
        ["an-gia-lai", [1]],
        ["an-dak-lak", [1]],
        ["an-lam-dong", [1, 2]],
      ] as const) {
        const all = [1, 2, 3].filter((nominee) => !voter.endsWith(provinceOf(nominee)));
        const answers = Object.fromEntries(
          all.map((nominee) => [`choice-${id(nominee)}`, numbers.some((n) => n === nominee) ? "agree" : "abstain"]),
        );
        expect((await deps.cast(voter, answers)).status).toBe(303);
      }
      await deps.steps.tally({ sessionId: anId("s", 1), round: 1 });
      const session = await deps.loadSession(1);
      const [result] = session.results;
      expect(result?.candidates.map(({ recused, basis }) => [recused, basis])).toEqual([
        [2, 3],
        [1, 4],
        [1, 4],
      ]);
      expect(result?.mandates?.map(({ memberId, name }) => [memberId, name])).toEqual([
        ["an-dak-nong", deputyForm.name],
        ["an-kon-tum", deputyForm.name],
      ]);
      expect(result?.tookPart?.filter(({ how }) => how).map(({ personId }) => personId)).toEqual([
        "an-dak-nong",
        "an-kon-tum",
      ]);
      const { checks } = await recountSession(deps, session.id, []);
      expect(checks.slice(0, -1).flatMap(({ differences }) => differences)).toEqual([]);
    });
  });
});

const provinceOf = (number: number) => ["kon-tum", "gia-lai", "dak-lak"][number - 1] ?? "";
