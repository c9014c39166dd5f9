// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { enterAward } from "#functions/earlier-awards/enter-award.handler.ts";
import { describeNomination } from "#functions/nominations/achievement-report/describe-nomination.handler.ts";
import { addCheckedFile } from "#functions/nominations/documents/files.rules.ts";
import { DossierSummary } from "#functions/nominations/dossier/view/dossier-reading.page.tsx";
import { listDeclaredAwards } from "#functions/nominations/eligibility/declared-awards.rules.ts";
import { attachPastAwards, loadVoidedLines } from "#functions/nominations/eligibility/past-awards.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { htmlReply } from "#functions/platform/reply.ts";
import type { ParsedRequest } from "#functions/platform/request.ts";
import { showCandidateDossier } from "#functions/votes/ballot/show-candidate-dossier.handler.ts";
import type { Candidate } from "#schemas/votes/session.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aBallotRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { fillServedForm } from "#test/support/served-form.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
beforeEach(async () => {
  deps = await voteFixture();
});
afterEach(() => deps.close());

const id = anId("n", 1);
const line = "Bằng khen của UBND tỉnh, 2019, 178/QĐ-UBND ngày 08/5/2020";
const asOfficer = (overrides: Partial<ParsedRequest>) => aSignedInRequest(signedInAs("hoa"), overrides);
const post = (fields: Record<string, string>, params = {}) =>
  asOfficer({ method: "POST", params, form: new URLSearchParams(fields) });
const entry = {
  who: "collective",
  award: "other",
  otherAward: "Bằng khen của UBND tỉnh",
  year: "2019",
  number: "178/QĐ-UBND",
  date: "08/5/2020",
};
const enter = (unit: string, who = "hoa") =>
  enterAward(
    deps,
    aSignedInRequest(signedInAs(who), {
      method: "POST",
      params: { unit },
      form: new URLSearchParams({ ...entry, id: anId("e", 1), issuer: "UBND tỉnh" }),
    }),
  );

it("tells declared lines from recorded awards by year and title or number", () => {
  const recorded = [{ award: "MERIT_CHAIR", year: 2018, citation: "12/QĐ-LM, 2019-01-05" }];
  const text = ["- Bằng khen, năm 2018, số 12/QĐ-LM", "Giấy khen 2018", "Bằng khen, 2017, 12/QĐ-LM", "", "Không"];
  expect(listDeclaredAwards(text.join("\n"), recorded)).toEqual([text[1], text[2]]);
});

it("carries a dossier's line into the confirmable entry, and offers an entry to the dossier", async () => {
  await startNomination(deps, post({ id, season: "nam-2022", award: "FLAG_VCA", who: "unit" }));
  const saved = await describeNomination(deps, post({ part: "awards", earlierAwards: line, prove: "yes" }, { id }));
  const { pathname, searchParams: query } = new URL(saved.headers?.["location"] ?? "", "http://localhost");
  expect(pathname).toBe("/units/htx-po-ko/earlier-awards");
  const { body } = await enterAward(deps, asOfficer({ params: { unit: "htx-po-ko" }, query }));
  for (const value of [entry.otherAward, entry.year, entry.number]) expect(body).toContain(`value="${value}"`);

  await enter("htx-po-ko");
  const part = asOfficer({ params: { id }, query: new URLSearchParams({ part: "awards" }) });
  expect(parsePage(await describeNomination(deps, part)).text).toContain("Gửi bản chụp");
});

it("adds an award that is entered from a dossier to that dossier, once", async () => {
  await startNomination(deps, post({ id, season: "nam-2022", award: "FLAG_VCA", who: "unit" }));
  await describeNomination(deps, post({ part: "awards", earlierAwards: `Cũ\n${line}` }, { id }));
  const fields = { ...entry, id: anId("e", 1), issuer: "UBND tỉnh", nomination: id };
  const send = (changes = {}) => enterAward(deps, post({ ...fields, ...changes }, { unit: "htx-po-ko" }));
  const stored = async () => (await deps.nominations.find(id))!.earlierAwards.split("\n");
  expect((await send({ year: "19" })).body).toContain(`name="nomination" value="${id}"`);
  for (const reply of [await send(), await send()])
    expect(reply.headers?.["location"]).toBe(`/nominations/${id}/details?part=awards`);
  const lines = ["Cũ", "Bằng khen của UBND tỉnh, 2019, 178/QĐ-UBND của UBND tỉnh, ngày 08/05/2020"];
  expect(await stored()).toEqual(lines);

  await send({ id: anId("e", 2), who: "individual", name: "Y Blơ", number: "9/QĐ" });
  expect(await stored()).toEqual(lines);

  const form = new URLSearchParams([...lines, ""].map((text) => ["earlierAwards", text]));
  form.set("part", "awards");
  await describeNomination(deps, asOfficer({ method: "POST", params: { id }, form }));
  expect(await stored()).toEqual(lines);
});

it("shows on the ballot what a dossier declares and what waits for confirmation", async () => {
  await deps.nominate(1, "kon-tum", { earlierAwards: `Giấy khen của Sở, 2017\n${line}` });
  await enter("htx-kon-tum", "desk");
  const draft = (await deps.earlierAwards.find(anId("e", 1)))!;
  await deps.earlierAwards.save({ ...draft, state: "waiting", sent: draft.entered });
  await deps.open(1);
  await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "one" });
  const request = aBallotRequest(deps.ballotToken("an-gia-lai"));
  expect(parsePage(await deps.ballotRoute(request)).text).toContain("Có khen thưởng tự khai, chưa xác nhận");
  const { text } = parsePage(await showCandidateDossier(deps, { ...request, params: { id: anId("n", 1) } }));
  expect(text).toContain("Khen thưởng tự khai, chưa xác nhận");
  expect(text).toContain(
    "Giấy khen của Sở, 2017; Bằng khen của UBND tỉnh, 2019, 178/QĐ-UBND của UBND tỉnh, ngày 08/05/2020",
  );
});

it("tells the reviewer that a submitted award was refused, and keeps it off the ballot's list", async () => {
  const entered = "Bằng khen của UBND tỉnh, 2019, 178/QĐ-UBND của UBND tỉnh, ngày 08/05/2020";
  const earlierAwards = `Giấy khen của Sở, 2017\n${entered}`;
  const nomination = await deps.nominate(1, "kon-tum", { earlierAwards });
  await enter("htx-kon-tum", "desk");
  await deps.earlierAwards.save({ ...(await deps.earlierAwards.find(anId("e", 1)))!, state: "refused" });

  const voidedLines = await loadVoidedLines(deps, nomination.nominee, earlierAwards);
  const reading = {
    award: nomination.award,
    dossier: { earlierAwards },
    voidedLines,
    concerns: [],
    history: [],
    results: [],
  };
  const { text } = parsePage(await htmlReply(asOfficer({}).pageContext, DossierSummary, reading as never));
  expect(text).toContain(
    `chưa xác nhận Giấy khen của Sở, 2017 Khen thưởng đã bị từ chối hoặc rút, không được tính ${entered}`,
  );

  const candidate = { ...nomination.nominee, nominationId: nomination.id } as Candidate;
  expect(await attachPastAwards(deps, [candidate], [nomination])).toMatchObject([
    { declaredAwards: "Giấy khen của Sở, 2017" },
  ]);
});

it("offers an award that the alliance recorded apart from the self-declared ones", async () => {
  await startNomination(deps, post({ id, season: "nam-2022", award: "FLAG_VCA", who: "unit" }));
  await enter("htx-po-ko");
  const draft = (await deps.earlierAwards.find(anId("e", 1)))!;
  const source = { submissionId: anId("t", 1), answerId: anId("a", 1), isFirst: true };
  await deps.earlierAwards.save({ ...draft, state: "waiting", source });
  const part = asOfficer({ params: { id }, query: new URLSearchParams({ part: "awards" }) });
  const page = parsePage(await describeNomination(deps, part));
  expect(page.text).toContain("Liên minh đã ghi nhận, chờ người thứ hai xác nhận");
  expect(page.text).not.toMatch(/Tự khai|Gửi bản chụp/u);

  const { name, value } = page.labelled("Bằng khen của UBND tỉnh")!.attributes;
  await describeNomination(deps, post({ part: "awards", earlierAwards: "", [name!]: value! }, { id }));
  expect((await deps.nominations.find(id))?.earlierAwards).toBe(value);
  expect(parsePage(await describeNomination(deps, part)).text).not.toContain("Tự khai");
});

const startDraft = () => startNomination(deps, post({ id, season: "nam-2022", award: "FLAG_VCA", who: "unit" }));
const readAwardsPart = async () =>
  parsePage(
    await describeNomination(deps, asOfficer({ params: { id }, query: new URLSearchParams({ part: "awards" }) })),
  );

it.each([
  ["before", [() => enter("htx-po-ko"), startDraft]],
  ["after", [startDraft, () => enter("htx-po-ko")]],
])("ticks an award that was added on the unit's page %s the draft began", async (_when, steps) => {
  for (const step of steps) await step();
  const isTicked = async () => (await readAwardsPart()).labelled("Bằng khen của UBND tỉnh")?.hasAttribute("checked");
  expect(await isTicked()).toBe(true);
  await describeNomination(deps, post({ part: "awards", earlierAwards: "" }, { id }));
  expect(await isTicked()).toBe(false);
});

it("does not cancel the head's confirmation for an award that is added on the unit's page", async () => {
  await startDraft();
  const before = (await deps.nominations.find(id))!;
  const at = deps.clock.now();
  const confirmed = { by: "Y Blơ", email: "blo@poko.example", at };
  const file = anAcceptedFile(id, "achievement-report", { confirmed });
  const saved = await deps.nominations.save({ before, ...addCheckedFile(before, [], file) });
  await enter("htx-po-ko");
  expect(await deps.nominations.find(id)).toEqual(saved);
});

it("labels a declared line without its list mark", async () => {
  await startDraft();
  await describeNomination(deps, post({ part: "awards", earlierAwards: `- ${line}` }, { id }));
  const { text, labelled } = await readAwardsPart();
  expect(text).not.toContain(`- ${line}`);
  expect(labelled(line)?.attributes["value"]).toBe(`- ${line}`);
});

it("takes an award under the damaged name of its dossier, and under no other damaged name", async () => {
  const nominee = { kind: "individual", name: "Mai H??ng", position: "Kế toán", organisationId: "htx-po-ko" } as const;
  await deps.nominate(1, "kon-tum", { nominee });
  const fields = { ...entry, id: anId("e", 1), issuer: "UBND tỉnh", nomination: id, who: "individual" };
  const send = (name: string) => enterAward(deps, post({ ...fields, name }, { unit: "htx-po-ko" }));

  expect((await send("Lê H??ng")).status).toBe(422);
  expect((await send(nominee.name)).status).toBe(303);
});

const teamName = "Tổ đóng gói, HTX Pô Kô";
const startTeamDraft = () =>
  startNomination(deps, post({ id, season: "dot-xuat", award: "MERIT_CHAIR", who: "team", teamName }));

it("declares none of its unit's awards in a team's dossier", async () => {
  await enter("htx-po-ko");
  await startTeamDraft();

  expect((await deps.nominations.find(id))?.earlierAwards).toBe("");
  expect((await readAwardsPart()).text).not.toMatch(/Bằng khen của (?:UBND|Ban Chấp hành)/u);
});

it("enters a team's own award from its dossier, and lists it there", async () => {
  await startTeamDraft();
  const params = { unit: "htx-po-ko" };
  const page = await enterAward(deps, asOfficer({ params, query: new URLSearchParams({ nomination: id }) }));
  const { who: _unit, ...award } = entry;
  const form = fillServedForm(page, { ...award, issuer: "UBND tỉnh" });

  await enterAward(deps, asOfficer({ method: "POST", params, form }));

  expect(await deps.earlierAwards.listByOrganisation("htx-po-ko")).toMatchObject([
    { nomineeKind: "collective", nominee: teamName },
  ]);
  expect((await deps.nominations.find(id))?.earlierAwards).toContain("178/QĐ-UBND");
});
