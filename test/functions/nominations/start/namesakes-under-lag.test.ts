// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { processPeopleList } from "#functions/nominations/people-list/process-people-list.ts";
import { createDraftNomination } from "#functions/nominations/start/create-draft.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { loadKnownPeople } from "#functions/submissions/by-list/load-known-people.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

const [award, name] = ["MERIT_CHAIR", "A Dũng"] as const;
const season = { ...sampleRegistry.seasons.find(({ id }) => id === "dot-xuat")!, awards: [award] };
const owner = sampleRegistry.organisations.find(({ id }) => id === "htx-po-ko")!;
const seat = signedInAs("hoa").seats[0]!;
const purpose = { season, award, owner };

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture({ ...sampleRegistry, seasons: [season] });
  await deps.holdIndexes();
});
afterEach(() => deps.close());

const nominate = (number: number, position: string) =>
  withRequestCache(() =>
    createDraftNomination(deps, {
      ...purpose,
      id: anId("n", number),
      nominee: { kind: "individual", name, position },
      answers: { anotherPerson: false, whichPerson: undefined },
      seat,
    }),
  );
const loadMarks = async () => (await deps.nominations.listAllByOwner(owner.id)).map(({ nominee }) => nominee.namesake);

it("tells a person from a namesake whom the index does not show yet", async () => {
  await nominate(1, "Giám đốc");
  await nominate(2, "Kế toán");
  expect(await loadMarks()).toEqual([undefined, "Kế toán"]);
});

it("tells apart three namesakes who are nominated at once", async () => {
  await Promise.all([nominate(1, "Giám đốc"), nominate(2, "Kế toán"), nominate(3, "Thủ quỹ")]);
  expect(new Set(await loadMarks()).size).toBe(3);
});

it("makes one draft of a form that is sent twice at once", async () => {
  const results = await Promise.all([nominate(1, "Giám đốc"), nominate(1, "Giám đốc")]);
  expect(results).toMatchObject([{ outcome: "begun" }, { outcome: "begun" }]);
  expect(await loadMarks()).toEqual([undefined]);
});

it("tells a person from a namesake whom a list has just nominated", async () => {
  const people = [{ row: 2, nomineeName: name, position: "Giám đốc", achievements: "", earlierAwards: "" }];
  const list = {
    id: anId("l", 1),
    seasonId: season.id,
    award,
    ownerId: owner.id,
    at: deps.clock.now(),
    people: 1,
    namesakes: [],
    done: 0,
    state: "drafted",
    version: 1,
  } as const;
  await deps.peopleLists.create(list, people);
  await processPeopleList(deps, { list, people, files: [], papers: [], seat, purpose }, () => false);
  expect(await nominate(2, "Kế toán")).toMatchObject({
    nomination: { nominee: { namesake: "Kế toán" } },
  });
});

it("lets a list know a person who has just been nominated", async () => {
  await nominate(1, "Giám đốc");
  expect(await loadKnownPeople(deps, season, [owner.id], [])).toMatchObject({ known: [{ name }] });
});
