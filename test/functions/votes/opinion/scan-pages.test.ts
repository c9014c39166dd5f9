import { afterAll, beforeAll, expect, it } from "vitest";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { anId } from "#test/support/a-session.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";
import { createOpinionFixture } from "./opinion-fixture.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
let opinions: ReturnType<typeof createOpinionFixture>;
const session = anId("s", 1);
const leader = "an-lam-dong";

beforeAll(async () => {
  deps = await voteFixture();
  opinions = createOpinionFixture(deps);
  await deps.nominate(1, "kon-tum");
  await deps.nominate(2, "gia-lai");
  await deps.open(1);
  await deps.steps.invite({ sessionId: session, round: 1, taskToken: "one" });
});
afterAll(() => deps.close());

const addPage = (member: string, name: string) => {
  deps.setNow(new Date(Date.parse(deps.clock.now()) + 1000).toISOString());
  return opinions.uploadScan(member, name, {}, "add");
};

it("adds a page to a written opinion, and shows every page to both readers", async () => {
  const member = "an-kon-tum";
  await opinions.uploadScan(member, "trang-1.pdf");
  const first = await opinions.scanId(member);
  await addPage(member, "trang-2.pdf");
  const second = await opinions.scanId(member);
  await opinions.submitReading(leader, member, agreeTo(2));
  for (const reader of [leader, "desk"]) {
    expect((await opinions.entryPage(reader, member)).body).toMatch(
      /trang-1\.pdf.*scan\?page=2" target="_blank">trang-2\.pdf/s,
    );
  }
  const open = async (query: string) =>
    JSON.stringify(await opinions.entryPage(leader, member, undefined, { scan: true, query }));
  expect(await open("")).toContain(first);
  const opened = await opinions.entryPage(leader, member, undefined, {
    scan: true,
    query: "page=2",
  });
  expect(opened.status).toBe(303);
  expect(opened.headers?.["location"]).toContain(second);
  await expect(open("page=3")).rejects.toThrow(NotFound);
});

it("rejects the eleventh file of an opinion", async () => {
  const outcomes = [];
  for (let page = 1; page <= 11; page += 1) {
    outcomes.push((await addPage("an-gia-lai", `${page}.pdf`))[0]);
  }
  expect(outcomes.indexOf("refused")).toBe(10);
});

it("keeps both pages that are checked at the same time", async () => {
  const member = "an-kon-tum";
  await opinions.uploadScan(member, "trang-1.pdf");
  await Promise.all([addPage(member, "trang-2.pdf"), addPage(member, "trang-3.pdf")]);
  const { body } = await opinions.entryPage(leader, member);
  for (const name of ["trang-1.pdf", "trang-2.pdf", "trang-3.pdf"]) expect(body).toContain(name);
});
