import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openReviewedFile } from "../../../../functions/nominations/review/open-reviewed-file.ts";
import { reviewDossier } from "../../../../functions/nominations/review/review-dossier.ts";
import { reviewList } from "../../../../functions/nominations/review/review-list.ts";
import { placeOfReview } from "../../../../functions/nominations/waiting/waiting.rules.ts";
import { closeNomination } from "../../../../functions/nominations/stages/close-nomination.ts";
import { openStage } from "../../../../functions/nominations/stages/open-stage.ts";
import type { Nomination } from "../../../../schemas/nomination.ts";
import { reviewVisit } from "../../../support/a-request.ts";
import { officerWorld } from "../../../support/officer-fixture.ts";
import { pageOf } from "../../../support/page-reader.ts";
import { storedWorld, type StoredWorld } from "../../../support/stored-fixture.ts";
import { peopleListsOf } from "../by-sheet/a-people-sheet.ts";

const people = 30;
const { files } = officerWorld();

let world: StoredWorld;
let sent: readonly Nomination[];
const asked = () => world.mails.filter(({ kind }) => kind === "daily");

/** What the workflow of each does, when it comes to a stage. */
const open = async (visit: number) => {
  for (const { id } of sent) {
    const { state, visit: stands } = (await world.nominations.find(id))!;
    const stage = await world.nominations.stage(id, stands);
    if (state !== "in-stage" || (stands > 0 && stage?.answer?.outcome !== "advanced")) continue;
    const taskToken = `token ${visit} of ${id}`;
    await openStage(world)({ nominationId: id, current: visit - 1, visit, taskToken });
  }
};

const look = async (token: string, fields?: [string, string][]) =>
  pageOf(await reviewList(world)(reviewVisit(`${token}/${sent[0]?.listId}`, fields)));
const lookAllTicked = async (token: string) =>
  pageOf(
    await reviewList(world)({
      ...reviewVisit(`${token}/${sent[0]?.listId}`),
      query: new URLSearchParams({ ticked: "all" }),
    }),
  );
const placeOf = async (id: string) => placeOfReview((await world.nominations.find(id))!);
const ofOne = async (token: string, place: string, fields?: Record<string, string>) =>
  pageOf(await reviewDossier(world)(reviewVisit(`${token}/${place}`, fields)));
const ticked = (page: { readonly forms: ReturnType<typeof pageOf>["forms"] }) =>
  page.forms
    .flatMap((form) => form.querySelectorAll("input[name=approve][checked]"))
    .map((box): [string, string] => ["approve", box.getAttribute("value") ?? ""]);

beforeAll(async () => {
  world = await storedWorld();
  sent = await peopleListsOf(world).sendIn("hoa", people);
  await open(1);
});
afterAll(() => world.close());

describe("a review of everybody on a list", () => {
  it("is told by the one mail of the day, and approves those who stay ticked", async () => {
    expect(asked()).toHaveLength(1);
    const [token = ""] = world.mailedTokens("review");
    expect(ticked(await look(token))).toEqual([]);
    const page = await lookAllTicked(token);
    expect(page.headings[0]).toBe("30 người chờ ý kiến của ông/bà");
    const paper = page.links.find(({ text }) => text === "submission-letter.pdf")?.href ?? "";
    const [, , , list = "", seen = "", , file = ""] = paper.split("/");
    const opened = reviewVisit(`${token}/${list}/${seen}`, undefined, { file });
    expect(await openReviewedFile({ ...world, files })(opened)).toMatchObject({ status: 303 });
    expect([ticked(page).length, page.buttons.length]).toEqual([people, 1]);
    expect((await look(token, [])).alerts.join()).toContain("ít nhất một người");
    const asServed: [string, string][] = [
      ...ticked(page),
      ["consentAsked", page.hidden("consentAsked")],
    ];
    const unticked = await look(token, asServed);
    expect([unticked.status, ticked(unticked).length]).toEqual([422, people]);
    expect(unticked.alerts.join()).toContain("Đánh dấu ô xác nhận");
    expect(world.resumed).toEqual([]);

    const [one, other, ...rest] = ticked(page);
    const twice = await Promise.all([
      look(token, rest),
      look(token, [...rest, ["consentAsked", "yes"], ["consent", "yes"]]),
    ]);
    expect(twice.map(({ status }) => status)).toEqual([303, 303]);
    expect(world.resumed).toHaveLength(people - 2);
    const later = await look(token);
    expect([later.headings[0], ticked(later)]).toEqual(["2 người chờ ý kiến của ông/bà", []]);

    // Those who were left out are answered alone, by the same link.
    const first = await placeOf(one![1]);
    expect((await ofOne(token, first)).text).toContain("submission-letter.pdf");
    await ofOne(token, first, { answer: "return", "fix-text": "yes", "why-text": "Ghi rõ năm." });
    const stands = await ofOne(token, first);
    expect([stands.headings[0], stands.links.at(-1)?.href]).toEqual([
      "Đã ghi ý kiến: trả lại để bổ sung",
      `/review/${token}`,
    ]);
    await look(token, [other!]);
    expect((await look(token)).headings[0]).toBe("Không còn ai chờ ý kiến của ông/bà");
  });

  it("goes on at the next stage, with one mail again", async () => {
    await open(2);
    expect(asked()).toHaveLength(2);
    const token = world.mailedTokens("review").at(-1) ?? "";
    const page = await lookAllTicked(token);
    expect(page.headings[0]).toBe(`${people - 1} người chờ ý kiến của ông/bà`);
    expect((await look(token, ticked(page))).alerts.join()).toContain("từ 0 đến 100");
    await look(token, [...ticked(page).slice(1), ["score", "90"]]);
    const { id } = sent.at(-1)!;
    expect(await world.nominations.find(id)).toMatchObject({ appraisedScore: 90 });
  });

  it("ends with one mail for all whom the same decision awards", async () => {
    const some = await world.nominations.findMany(sent.slice(-3).map(({ id }) => id));
    for (const before of some) {
      const after = { ...before, decisionId: "d-0000000000000001", decisionNumber: "9/QĐ" };
      await world.nominations.save({ before, after, events: [] });
      const outcome = { outcome: "advanced" } as const;
      await closeNomination(world)({ nominationId: before.id, outcome });
    }
    const told = world.mails.filter(({ kind }) => kind === "decided");
    expect(told.map(({ text }) => text)).toEqual([expect.stringContaining("9/QĐ")]);
  });

  it("opens nothing that is not on the list, and nothing that was sent in anew", async () => {
    const token = world.mailedTokens("review").at(-1) ?? "";
    await expect(ofOne(token, `n-0000000000000000/1-${"a".repeat(64)}`)).rejects.toMatchObject({
      name: "NotFound",
    });
    await expect(look("a".repeat(43))).rejects.toMatchObject({ name: "NotFound" });
    const [id = ""] = (await look(token)).forms[0]!.querySelectorAll("input[name=approve]").map(
      (box) => box.getAttribute("value"),
    );
    const one = (await world.nominations.find(id))!;
    const place = await placeOf(id);
    expect((await ofOne(token, place)).status).toBe(200);
    const again = { ...one, dossierVersion: 2, dossierHash: "f".repeat(64) };
    await world.nominations.save({ before: one, after: again, events: [] });
    expect((await ofOne(token, place)).status).toBe(410);
  });
});
