// @module-tag premerge

import { DynamoDBClient, ScanCommand } from "@aws-sdk/client-dynamodb";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { castBallot } from "#functions/votes/ballot/cast-ballot.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { findReceipt } from "#infra/scenarios/demo/steps/vote.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";

const id = (number: number) => anId("n", number);
const sessionId = anId("s", 1);
let deps: Awaited<ReturnType<typeof voteFixture>>;

beforeAll(async () => {
  deps = await voteFixture();
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.nominate(3, "dak-lak");
  await deps.open(1);
  await deps.steps.invite({ sessionId, round: 1, taskToken: "one" });
});
afterAll(() => deps.close());

const fields = (overrides: Record<string, string> = {}) => ({
  step: "cast",
  ...agreeTo(1, 2),
  [`choice-${id(3)}`]: "disagree",
  ...overrides,
});

const snapshotBallotTable = async () => {
  const { Items } = await new DynamoDBClient({}).send(
    new ScanCommand({ TableName: "suy-ton-ballots", ConsistentRead: true }),
  );
  return canonicalJson(Items); // DynamoDB returns attributes in no fixed order.
};

/**
 * Posts as Đắk Nông's voter, who has no recusals, and reports the response and whether the ballot
 * table changed.
 */
const attempt = async (posted: Record<string, string> | [string, string][]) => {
  const before = await snapshotBallotTable();
  const { status, body } = await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-dak-nong"), posted));
  return { status, body: String(body), unchanged: (await snapshotBallotTable()) === before };
};

describe("attacks on one vote, in order", { shuffle: false }, () => {
  describe("posting a ballot", () => {
    it("records nothing on a GET of the ballot page", async () => {
      const before = await snapshotBallotTable();
      for (let times = 1; times <= 3; times += 1) {
        expect((await deps.ballotRoute(aBallotRequest(deps.ballotToken("an-dak-nong")))).status).toBe(200);
      }
      expect(await snapshotBallotTable()).toBe(before);
    });

    it.each<[string, Record<string, string> | [string, string][], number]>([
      ["without an answer to one nominee", { step: "cast", ...agreeTo(1, 2) }, 422],
      ["with a value that is not offered", fields({ [`choice-${id(3)}`]: "Agree" }), 400],
      ["with an empty value", fields({ [`choice-${id(3)}`]: "" }), 400],
      ["with two values for one nominee", [...Object.entries(fields()), [`choice-${id(1)}`, "disagree"]], 400],
      ["for a nominee who is not on the list", fields(agreeTo(4)), 400],
      ["for more flags than there are places", fields(agreeTo(3)), 422],
      ["with a return that gives no reason", fields({ [`choice-${id(3)}`]: "return" }), 422],
      [
        "with a reason that is too long",
        fields({ [`choice-${id(3)}`]: "return", [`reason-${id(3)}`]: "x".repeat(501) }),
        422,
      ],
      ["with an act that is not offered", fields({ step: "Cast" }), 400],
      ["with no field at all", {}, 400],
    ])("records nothing %s, and redisplays the input", async (_what, posted, status) => {
      const response = await attempt(posted);
      expect(response).toMatchObject({ status, unchanged: true });
      const agreed = new RegExp(`name="choice-${id(2)}" value="agree" checked`);
      const wasAgreed = new URLSearchParams(posted).get(`choice-${id(2)}`) === "agree";
      expect(agreed.test(response.body)).toBe(wasAgreed);
    });

    it("rejects an answer for a nominee from whom the voter is recused", async () => {
      const before = await snapshotBallotTable();
      const token = deps.ballotToken("an-dak-lak");
      const page = String((await deps.ballotRoute(aBallotRequest(token))).body);
      expect(page).not.toContain(`name="choice-${id(3)}"`);
      expect(page).toContain("Ông/bà không bỏ phiếu cho đối tượng này");
      expect((await deps.ballotRoute(aBallotRequest(token, fields()))).status).toBe(400);
      expect(await snapshotBallotTable()).toBe(before);
    });

    it("shows a review page before casting and keeps the answers for editing", async () => {
      const { status, body, unchanged } = await attempt(
        fields({
          step: "review",
          [`choice-${id(3)}`]: "return",
          [`reason-${id(3)}`]: "<b>Thiếu</b> thuế",
        }),
      );
      expect([status, unchanged]).toEqual([200, true]);
      expect(body).toContain("&lt;b&gt;Thiếu&lt;/b&gt; thuế");
      expect(body).toContain(`name="choice-${id(1)}" value="agree"`);
      expect((await attempt(fields({ step: "edit" }))).body).toContain(
        `name="choice-${id(3)}" value="disagree" checked`,
      );
    });

    it("stores the receipt nowhere, and queues the email if it cannot be sent", async () => {
      const failingMailer = { ...deps.mailer, sendQueued: () => Promise.resolve(false) };
      const request = aBallotRequest(deps.ballotToken("an-lam-dong"), fields());
      const cast = await castBallot({ ...deps, mailer: failingMailer }, request);
      const receipt = findReceipt({ html: String((await deps.followRedirect(cast)).body) });

      const { Items: storedItems = [] } = await new DynamoDBClient({}).send(
        new ScanCommand({ TableName: localConfig.tables.work, ConsistentRead: true }),
      );
      const mail = storedItems.find(({ PK }) => PK?.S?.startsWith("MAIL#ballot-receipt"));
      expect(mail?.["state"]?.S).toBe("pending");
      expect(receipt).toHaveLength(16);
      expect(JSON.stringify(storedItems)).not.toContain(receipt);
    });

    it("keeps the first ballot when the same link posts again", async () => {
      const token = deps.ballotToken("an-lam-dong");
      const late = await deps.ballotRoute(aBallotRequest(token, fields({ [`choice-${id(1)}`]: "disagree" })));
      expect([late.status, String(late.body)]).toEqual([
        409,
        expect.stringContaining("Ông/bà đã bỏ phiếu trong phiên này"),
      ]);
    });

    it("counts a double submission once and tells the second that the voter has voted", async () => {
      const [first, second] = await Promise.all([attempt(fields()), attempt(fields())]);
      expect([first.status, second.status].sort()).toEqual([303, 409]);
      const conflictBody = first.status === 409 ? first.body : second.body;
      expect(conflictBody).toContain("Ông/bà đã bỏ phiếu trong phiên này");
      expect(conflictBody).toContain("Phiên đóng khi mọi thành viên đã bỏ phiếu, chậm nhất");
      expect((await attempt(fields())).status).toBe(409);
      expect(await deps.ballotBoxes.find(sessionId, 1)).toMatchObject({ cast: 2 });
    });

    it("is rejected at the closing time", async () => {
      deps.setNow("2022-10-16T10:00:00.000Z");
      const late = await deps.cast("an-gia-lai", { ...agreeTo(1), [`choice-${id(3)}`]: "abstain" });
      expect(late.status).toBe(409);
      expect(late.body).toContain("Phiên đã đóng");
      deps.setNow("2022-10-10T01:00:00.000Z");
    });
  });

  describe("a ballot link", () => {
    it("is not found with one character changed", async () => {
      const token = deps.ballotToken("an-gia-lai");
      const other = (token.startsWith("A") ? "B" : "A") + token.slice(1);
      await expect(deps.ballotRoute(aBallotRequest(other))).rejects.toThrow(NotFound);
    });

    it("stops working after a role handover and explains why", async () => {
      const { registry } = deps;
      const token = deps.ballotToken("an-gia-lai");
      const [holder] = await registry.listSeatHolders(
        { role: "cluster-voter", organisationId: "lm-gia-lai" },
        "2022-10-10",
      );
      const { role } = holder!;
      const successor = { id: "binh", name: "Bình", email: "binh@gia-lai.example" };
      await registry.handOverSeat(
        { ...role, until: "2022-10-09" },
        { ...role, personId: successor.id, from: "2022-10-10" },
        successor,
      );
      const { status, body } = await deps.ballotRoute(aBallotRequest(token, fields()));
      expect(status).toBe(410);
      expect(body).toContain("Ông/bà không còn giữ vai trò này");
    });
  });
});
