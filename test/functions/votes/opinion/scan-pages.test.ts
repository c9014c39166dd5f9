import { afterAll, beforeAll, expect, it } from "vitest";
import { NotFound } from "../../../../functions/platform/pure/errors.ts";
import { anId } from "../../../support/a-session.ts";
import { agreeTo, voteWorld } from "../vote-fixture.ts";
import { paperDesk } from "./paper-desk.ts";

let world: Awaited<ReturnType<typeof voteWorld>>;
let papers: ReturnType<typeof paperDesk>;
const session = anId("s", 1);
const leader = "an-lam-dong";

beforeAll(async () => {
  world = await voteWorld();
  papers = paperDesk(world);
  await world.nominate(1, "kon-tum");
  await world.nominate(2, "gia-lai");
  await world.open(1);
  await world.steps.invite({ sessionId: session, round: 1, taskToken: "one" });
});
afterAll(() => world.close());

const addPage = (member: string, name: string) => {
  world.setNow(new Date(Date.parse(world.clock.now()) + 1000).toISOString());
  return papers.send(member, name, {}, "add");
};

it("adds a page to a written opinion, and shows every page to both readers and the member", async () => {
  const member = "an-kon-tum";
  await papers.send(member, "trang-1.pdf");
  const first = await papers.scanId(member);
  await addPage(member, "trang-2.pdf");
  const second = await papers.scanId(member);
  await papers.record(leader, member, agreeTo(2));
  for (const reader of [leader, "desk"]) {
    expect((await papers.enter(reader, member)).body).toMatch(
      /trang-1\.pdf.*scan\?page=2">trang-2\.pdf/s,
    );
  }
  expect((await papers.own(member)).body).toContain("/opinion/scan?page=2");
  const open = async (query: string) =>
    JSON.stringify(await papers.enter(leader, member, undefined, { scan: true, query }));
  expect(await open("")).toContain(first);
  expect(await open("page=2")).toContain(second);
  await expect(open("page=3")).rejects.toThrow(NotFound);
});

it("refuses the eleventh file of an opinion", async () => {
  const outcomes = [];
  for (let page = 1; page <= 11; page += 1) {
    outcomes.push((await addPage("an-gia-lai", `${page}.pdf`))[0]);
  }
  expect(outcomes.indexOf("refused")).toBe(10);
});
