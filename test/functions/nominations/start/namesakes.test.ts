// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { parseDeclaredAward } from "#functions/earlier-awards/entry-form.rules.ts";
import { loadPastAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import { openSessionRoute } from "#functions/votes/session/open/open-session.handler.ts";
import { withdrawNomination } from "#functions/withdrawals/withdraw-nomination.handler.ts";
import { distinguishNamesakes } from "#schemas/rules/registry/namesakes.rules.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aBallotRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { aPerson, peopleListDriver } from "../people-list/people-list-fixture.ts";

const name = "Nguyễn Văn Hùng";
const organisationId = "htx-po-ko";
const medal = { organisationId, award: "MEDAL_COOP", nominee: name, year: 2020 };

describe("people of one name in one unit", () => {
  let deps: Awaited<ReturnType<typeof voteFixture>>;
  beforeEach(async () => {
    deps = await voteFixture({ awards: ["MERIT_CHAIR", "MERIT_BCH", "MEDAL_COOP"] });
  });
  afterEach(() => deps.close());

  const start = async (number: number, award: string, position: string, more = {}) => {
    const fields = { season: "nam-2022", award, who: "person", personName: name, position };
    const form = new URLSearchParams({ id: anId("n", number), ...fields, ...more });
    const request = aSignedInRequest(signedInAs("hoa"), { method: "POST", form });
    return parsePage(await startNomination(deps, request));
  };
  const markOf = async (number: number) => (await deps.nominations.find(anId("n", number)))?.nominee.namesake;
  const submit = (number: number, position: string) =>
    deps.nominate(number, "kon-tum", {
      award: "MERIT_CHAIR",
      ownerId: organisationId,
      nominee: { kind: "individual", name, position, organisationId },
      route: [{ name: "council-vote", secondsToAnswer: 1000 }],
    });

  it("share the limit of one certificate, until the nominator says that it is another person", async () => {
    await submit(1, "Giám đốc");
    const refused = await start(2, "MERIT_BCH", "Thủ kho");
    expect(refused.text).toContain("cùng đối tượng");
    expect(refused.text).toContain("Nếu đây là người khác trùng họ tên");
    const another = { anotherPerson: "yes" };
    expect((await start(2, "MERIT_BCH", "giám đốc", another)).text).toContain("hãy ghi rõ hơn");
    expect((await start(2, "MERIT_BCH", "Thủ kho", another)).status).toBe(303);
    expect((await start(2, "MERIT_BCH", "Thủ kho", another)).status).toBe(303);
    expect(await markOf(2)).toBe("Thủ kho");
  });

  it("are different people if they are nominated for one award with different positions", async () => {
    await start(1, "MERIT_CHAIR", "Giám đốc");
    await start(2, "MERIT_CHAIR", "Thủ kho");
    await start(3, "MEDAL_COOP", "thủ kho");
    await start(4, "MEDAL_COOP", "Giám đốc");
    expect(await Promise.all([1, 2, 3, 4].map(markOf))).toEqual([undefined, "Thủ kho", "Thủ kho", undefined]);
  });

  it("are asked about while the first is a draft, because a later draft cannot change its person", async () => {
    await start(1, "MERIT_CHAIR", "Giám đốc");
    expect((await start(2, "MERIT_BCH", "Thủ kho")).text).toContain("Nếu đây là người khác");
    expect((await start(2, "MERIT_BCH", "Thủ kho", { anotherPerson: "yes" })).status).toBe(303);
    expect((await start(3, "MEDAL_COOP", "Lái xe")).text).toContain("Đây là ai?");
    expect((await start(3, "MEDAL_COOP", "Lái xe", { anotherPerson: "yes" })).status).toBe(303);
    expect((await start(4, "MERIT_BCH", "Giám đốc")).status).toBe(303);
    expect(await Promise.all([2, 3, 4].map(markOf))).toEqual(["Thủ kho", "Lái xe", undefined]);
  });

  it("have their positions on the page that submits a draft", async () => {
    await start(1, "MERIT_CHAIR", "Thủ kho");
    const request = aSignedInRequest(signedInAs("hoa"), { params: { id: anId("n", 1) } });
    expect(parsePage(await submitNomination(deps, request)).text).toContain(`${name} (Thủ kho) ·`);
  });

  it("keep their own awards, also of one year, and after a change of position", async () => {
    await deps.registry.recordAwards([
      { ...medal, award: "MERIT_BCH" },
      { ...medal, award: "MERIT_BCH", namesake: "Thủ kho" },
      { ...medal, namesake: "Thủ kho" },
    ]);
    const person = { kind: "individual", name, organisationId } as const;
    expect(await loadPastAwards(deps, person)).toHaveLength(1);
    expect(await loadPastAwards(deps, { ...person, namesake: "Thủ kho" })).toHaveLength(2);
    const asked = await start(1, "MEDAL_COOP", "Phó giám đốc");
    expect([asked.status, asked.text]).toEqual([422, expect.stringContaining("Đây là ai?")]);
    const promoted = await start(1, "MEDAL_COOP", "Phó giám đốc", { whichPerson: "Thủ kho" });
    expect([promoted.status, promoted.text]).toEqual([422, expect.stringContaining("2020")]);
    expect((await start(1, "MEDAL_COOP", "Giám đốc", { whichPerson: "-" })).status).toBe(303);
  });

  it("are told apart by their positions in a spreadsheet", async () => {
    const lists = peopleListDriver(deps);
    const rows = ["Giám đốc", "Thủ kho", "Lái xe"].map((position) => ({
      ...aPerson(1),
      nomineeName: name,
      position,
    }));
    const { location = "" } = await lists.upload("hoa", rows);
    const people = await deps.peopleLists.listPeople(location.split("/").at(-1) ?? "");
    expect(people.map(({ namesake }) => namesake)).toEqual([undefined, "Thủ kho", "Lái xe"]);
  });

  it("are chosen among in a spreadsheet, which never guesses after a change of position", async () => {
    await deps.registry.recordAwards([{ ...medal, namesake: "Thủ kho" }]);
    const lists = peopleListDriver(deps);
    const upload = (whichPerson = "", position = "Phó giám đốc") =>
      lists.upload("hoa", [{ ...aPerson(1), nomineeName: name, position, whichPerson }]);
    const draftedMark = async (whichPerson: string, position: string) => {
      const { location = "" } = await upload(whichPerson, position);
      await lists.request("hoa", location, {});
      const listId = location.split("/").at(-1) ?? "";
      expect((await deps.peopleLists.find(listId))?.state).not.toBe("checked");
      return (await deps.peopleLists.listPeople(listId))[0]?.namesake;
    };
    for (const unclear of ["", "Lái xe"])
      expect((await upload(unclear)).text).toMatch(/F2.*“Người đầu tiên”, “Thủ kho”, “Người khác”/u);
    expect((await upload("thủ kho")).text).toContain("2020");
    expect((await upload("Người khác", "Thủ kho")).text).toContain("hãy ghi rõ hơn");
    expect(await draftedMark("nguoi dau tien", "Giám đốc")).toBeUndefined();
    expect(await draftedMark("Người khác", "Kế toán")).toBe("Kế toán");
  });

  it("have their positions on the form that opens a vote, and where one is withdrawn", async () => {
    await submit(1, "Giám đốc");
    await submit(2, "Thủ kho");
    const query = new URLSearchParams({ season: "nam-2022", body: "council" });
    const opening = await openSessionRoute(deps, aSignedInRequest(signedInAs("desk"), { query }));
    const params = { id: anId("n", 2) };
    const withdrawal = await withdrawNomination(deps, aSignedInRequest(signedInAs("hoa"), { params }));
    expect(parsePage(opening).text).toContain(`${name} Thủ kho`);
    expect(parsePage(withdrawal).text).toContain(`${name} (Thủ kho)`);
  });

  it("have their positions among those kept back from a vote", async () => {
    await submit(1, "Giám đốc");
    await submit(2, "Thủ kho");
    deps.setNow("2022-10-10T03:00:00.000Z");
    await deps.open(1, { nominations: [anId("n", 1)], keptReason: "Chờ xác minh" }, "council");
    expect((await deps.loadSession(1)).keptBack?.nominees).toMatchObject([{ name: `${name} (Thủ kho)` }]);
  });

  it("have their positions on the ballot", async () => {
    await submit(1, "Giám đốc");
    await submit(2, "Thủ kho");
    await deps.open(1, {}, "council");
    await deps.steps.invite({ sessionId: anId("s", 1), round: 1, taskToken: "one" });
    const { text } = parsePage(await deps.ballotRoute(aBallotRequest(deps.ballotToken("council-1"))));
    expect(text).toContain(`${name} (Giám đốc)`);
    expect(text).toContain(`${name} (Thủ kho)`);
    expect(deps.mails.at(-1)?.text).toContain(`${name} (Thủ kho)\n  HTX Pô Kô · Kon Tum`);
  });
});

it("adds to a repeated name only the facts that differ", () => {
  const team = { name: "Tổ 1", organisationName: "HTX Pô Kô", province: "Kon Tum" };
  const person = { ...team, name, position: "Giám đốc" };
  const labelled = distinguishNamesakes([
    team,
    { ...team, organisationName: "HTX Nam Yang" },
    person,
    { ...person, province: "Gia Lai" },
    { ...person, name: "Nguyễn Văn Hưng" },
  ]);
  expect(labelled.map((item) => item.name)).toEqual([
    "Tổ 1 (HTX Pô Kô)",
    "Tổ 1 (HTX Nam Yang)",
    `${name} (Kon Tum)`,
    `${name} (Gia Lai)`,
    "Nguyễn Văn Hưng",
  ]);
});

it("prefills a declared award with the mark of the person who declared it", () => {
  const nominee = { kind: "individual", name, organisationId, namesake: "Thủ kho" } as const;
  expect(parseDeclaredAward(nominee, "Giấy khen, 2020", [])).toMatchObject({ namesake: "Thủ kho" });
});
