import { parse } from "node-html-parser";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { NotFound } from "../../../../functions/platform/pure/errors.ts";
import { answerStage } from "../../../../functions/nominations/answer-stage.ts";
import { openReviewedFile } from "../../../../functions/nominations/review/open-reviewed-file.ts";
import { tellNow } from "../../../../functions/nominations/tell-today.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { showWaiting } from "../../../../functions/nominations/waiting/show-waiting.ts";
import { reviewVisit } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import { aWorld } from "../../../support/a-fixture.ts";
import { deskWorld } from "../../../support/desk-fixture.ts";

let world: Awaited<ReturnType<typeof deskWorld>>;
let number = 0;
let token = "";

const visit = (fields?: Record<string, string>, by = token) =>
  reviewDossier(world)(reviewVisit(by, fields));
const open = (file: string, by = token) =>
  openReviewedFile(
    aWorld({
      ...world,
      files: { viewUrl: ({ key }) => Promise.resolve(`https://store.example/${key}`) },
    }),
  )(reviewVisit(by, undefined, { file }));
const titleOf = (body: string | Uint8Array) => parse(String(body)).querySelector("h1")?.textContent;
/** The link of the mail before stays good for whoever is reading. */
const askTwice = async () => {
  const lan = (await world.registry.person("lan"))!;
  for (const hour of ["04", "05"]) {
    world.setNow(`2022-10-10T${hour}:00:00.000Z`);
    await tellNow(world)(lan, `again-${hour}-${number}`);
  }
};
const change = async (more: object) => {
  const before = await world.nomination(number);
  await world.nominations.save({ before, after: { ...before, ...more }, events: [] });
};

beforeAll(async () => {
  world = await deskWorld();
});
afterAll(() => world.close());
beforeEach(async () => {
  number += 1;
  world.setNow("2022-10-10T03:00:00.000Z");
  await world.nominate(number);
  token = world.tokens("lan", number).at(-1)!;
});

describe("a review link that is no longer good", () => {
  it.each<[string, () => Promise<unknown>, string]>([
    ["newer ones were sent", askTwice, "Đã có thư mới thay thư này"],
    [
      "the dossier has a new version",
      () => change({ dossierVersion: 2, dossierHash: "f".repeat(64) }),
      "Hồ sơ đã có bản mới",
    ],
    ["another visit began", () => change({ visit: 2 }), "Bước này đã kết thúc"],
    [
      "the stage was given to another seat and the link not voided yet",
      () => change({ holder: { role: "reviewer", organisationId: "lm-gia-lai" } }),
      "Việc này đã được giao cho người khác",
    ],
    [
      "the nomination was withdrawn",
      async () =>
        answerStage(world)({
          nominationId: anId("n", number),
          visit: 1,
          outcome: { outcome: "withdrawn" },
          actor: { kind: "system" },
          event: { kind: "withdrawn", facts: {} },
        }),
      "Hồ sơ này đã được rút",
    ],
    [
      "its time has passed",
      () => {
        world.setNow("2023-02-10T03:00:00.000Z");
        return Promise.resolve();
      },
      "Đường dẫn này đã hết hạn",
    ],
  ])("does nothing when %s, says why and whom to ask", async (_when, happen, title) => {
    await happen();
    const events = await world.kinds(number);
    for (const reply of [await visit(), await visit({ answer: "approve" })]) {
      expect(reply.status).toBe(410);
      expect(titleOf(reply.body)).toBe(title);
      expect(String(reply.body)).toContain("Nguyễn Thị Sổ, LMHTXVN");
      expect(String(reply.body)).not.toContain("HTX Pô Kô");
    }
    expect(await world.kinds(number)).toEqual(events);
    expect((await open(anId("f", number))).status).toBe(410);
  });

  it("tells nothing to whoever held the role before", async () => {
    const own = await deskWorld();
    await own.nominate(number);
    const [former = ""] = own.tokens("lan", number);
    const role = (await own.registry.seatsOf("lan", "2022-10-10"))[0]!;
    const next = { id: "mai", name: "Y Mai", email: "mai@kontum.example" };
    await own.registry.handOver(
      { ...role, until: "2022-10-09" },
      { ...role, personId: "mai", from: "2022-10-10" },
      next,
    );
    await answerStage(own)({
      nominationId: anId("n", number),
      visit: 1,
      outcome: { outcome: "rejected", reason: "Bí mật" },
      actor: { kind: "system" },
      event: { kind: "rejected", facts: {} },
    });
    const reply = await reviewDossier(own)(reviewVisit(former));
    expect(titleOf(reply.body)).toBe("Vai trò này đã được chuyển cho người khác");
    expect(String(reply.body)).not.toContain("Bí mật");
    await own.close();
  });

  it("still says what stands to whoever answered, after the dossier has changed", async () => {
    await visit({ answer: "return", "why-minutes": "Thiếu chữ ký." });
    await world.links.void(anId("n", number), "new-version");
    await change({ state: "in-stage", visit: 3, dossierHash: "f".repeat(64) });
    const { status, body } = await visit();
    expect(status).toBe(200);
    expect(titleOf(body)).toContain("trả lại để bổ sung");
    expect(String(body)).toContain("Hồ sơ đã có bản mới");
  });

  it("brings one that opens all reviews, when it is of before there were such", async () => {
    world.setNow("2022-10-10T06:00:00.000Z");
    const before = world.mails.length;
    for (const subject of [number, number + 1]) {
      const old = await world.tokenOf({
        purpose: "review",
        subjectId: anId("n", subject),
        occasion: 1,
        personId: "lan",
        role: "reviewer",
        organisationId: "lm-kon-tum",
        email: "lan@kontum.example",
        dossierHash: "f".repeat(64),
        expires: "2022-10-31T03:00:00.000Z",
      });
      expect((await showWaiting(world)(reviewVisit(old))).status).toBe(410);
    }
    expect(world.mails.slice(before).map(({ to }) => to.personId)).toEqual(["lan"]);
    const [fresh = ""] = world.mailedTokens("review", "lan").slice(-1);
    expect((await showWaiting(world)(reviewVisit(fresh))).status).toBe(200);
  });

  it("is not found when one character differs, or when it was made for something else", async () => {
    const other = token.startsWith("A") ? `B${token.slice(1)}` : `A${token.slice(1)}`;
    await expect(visit(undefined, other)).rejects.toThrow(NotFound);
    const ballot = await world.tokenOf({
      purpose: "ballot",
      subjectId: anId("n", number),
      occasion: 1,
      personId: "lan",
      role: "reviewer",
      organisationId: "lm-kon-tum",
      email: "lan@kontum.example",
      expires: "2023-10-10T03:00:00.000Z",
    });
    await expect(visit({ answer: "approve" }, ballot)).rejects.toThrow(NotFound);
    expect((await world.stage(number)).answer).toBeUndefined();
  });

  it("is refused an answer that was on its way while the stage was given away", async () => {
    const { nominations } = world;
    // The stage changes hands after the page was checked and before the answer is written.
    let given = false;
    const racing = {
      ...world,
      nominations: {
        ...nominations,
        save: async (...change: Parameters<typeof nominations.save>) => {
          if (!given) {
            given = true;
            const before = await world.nomination(number);
            const stage = await world.stage(number);
            const holder = { role: "reviewer" as const, organisationId: "lm-gia-lai" };
            const after = { ...before, holder };
            await nominations.save({ before, after, events: [], stage: { ...stage, holder } });
          }
          return nominations.save(...change);
        },
      },
    };
    const reply = await reviewDossier(racing)(reviewVisit(token, { answer: "approve" }));
    expect(reply.status).toBe(410);
    expect(titleOf(reply.body)).toBe("Việc này đã được giao cho người khác");
    expect((await world.stage(number)).answer).toBeUndefined();
  });
});

describe("a file of a reviewed dossier", () => {
  it("opens at the store, by an address made for it", async () => {
    expect(await open(anId("f", number))).toMatchObject({
      status: 303,
      headers: { location: expect.stringContaining(anId("f", number)) },
    });
  });

  it("is not found when it belongs to another dossier, or came in later", async () => {
    await expect(open(anId("f", number + 100))).rejects.toThrow(NotFound);
    const before = await world.nomination(number);
    const [first] = await world.nominations.files(before.id);
    const later = { ...first!, id: anId("f", 9000 + number) };
    await world.nominations.save({ before, after: before, events: [], files: [later] });
    await expect(open(later.id)).rejects.toThrow(NotFound);
  });
});
