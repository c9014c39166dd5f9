// @module-tag premerge

import { afterAll, beforeAll, it } from "vitest";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import { submitDossier } from "#functions/nominations/submit/submit-dossier.ts";
import { withdrawDossier } from "#functions/withdrawals/withdraw-dossier.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { peopleListDriver } from "#test/functions/nominations/people-list/people-list-fixture.ts";
import { anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { compareWays } from "./compare-ways.ts";
import { unitCircumstances } from "./unit-circumstances.ts";

let deps: StoredFixture;
beforeAll(async () => {
  deps = await storedFixture();
});
afterAll(() => deps.close());

type Input = { readonly award: "MEDAL_COOP" | "MERIT_CHAIR"; readonly name: string };

const person = { name: "Nguyễn Thị Lụa", position: "Giám đốc HTX Pô Kô" };
const achievements = "Doanh thu tăng 20 %; 35 thành viên có việc làm.";
const seat = signedInAs("hoa").seats[0]!;

async function start(id: string, { award, name }: Input, season = "nam-2022") {
  const form = new URLSearchParams({ id, season, award, who: "person", personName: name, position: person.position });
  await startNomination(deps, aSignedInRequest(signedInAs("hoa"), { method: "POST", form }));
  return deps.nominations.find(id);
}

/** Completes a draft and tries to submit it. */
async function submit(before: Nomination | undefined) {
  if (!before) return;
  const files = getAward(before.award).required.map((slot) => anAcceptedFile(before.id, slot));
  const { version } = await deps.nominations.save({ before, after: { ...before, achievements }, events: [], files });
  await submitDossier(deps, { nominationId: before.id, seat, seenVersion: version });
}

async function readOutcome(draft: Nomination | undefined) {
  const stored = draft && (await deps.nominations.find(draft.id));
  if (stored?.state !== "in-stage") return { submitted: undefined };
  const { nominee, earlierAwards, allianceId, route } = stored;
  return { submitted: { nominee, earlierAwards, allianceId, route } };
}

async function alone(input: Input) {
  const draft = await start(anId("n", 1), input);
  await submit(draft);
  return readOutcome(draft);
}

async function inList({ award, name }: Input) {
  const lists = peopleListDriver(deps);
  const row = { nomineeName: name, position: person.position, achievements };
  const { location: path } = await lists.upload("hoa", [row], new URLSearchParams({ season: "nam-2022", award }));
  if (path === undefined) return readOutcome(undefined);
  const id = path.split("/").at(-1)!;
  await lists.request("hoa", path, {});
  await lists.request("hoa", path);
  const papers = getAward(award).required.map((slot) => anAcceptedFile(id, slot));
  await deps.peopleLists.save((await deps.peopleLists.find(id))!, papers);
  await lists.request("hoa", path, {});
  await lists.request("hoa", path);
  return readOutcome((await deps.nominations.listByOwner("htx-po-ko")).items.find(({ listId }) => listId === id));
}

async function submitRival(number: number, { award }: Input, season?: string) {
  const rival = await start(anId("n", number), { award, name: person.name }, season);
  await submit(rival);
  return rival?.id;
}

it("nominates a person in a list as in a single dossier", () =>
  compareWays({
    deps,
    seed: 69,
    circumstances: {
      ...unitCircumstances(deps, "htx-po-ko", person.name, "MEDAL_COOP"),
      hasDraft: ({ award }: Input) => start(anId("n", 2), { award, name: person.name }),
      hasDossier: (input: Input) => submitRival(3, input),
      hasFrozenDossier: async (input: Input) => {
        const id = await submitRival(4, input);
        if (id !== undefined) await freezeAsDesk(deps, id);
      },
      hasWithdrawnDraft: async ({ award }: Input) => {
        const draft = await start(anId("n", 5), { award, name: person.name });
        if (draft) await withdrawDossier(deps, draft.id, seat);
      },
      hasDossierInOtherSeason: () => submitRival(6, { award: "MERIT_CHAIR", name: person.name }, "dot-xuat"),
    },
    inputs: [
      { award: "MEDAL_COOP", name: person.name },
      { award: "MERIT_CHAIR", name: person.name },
      { award: "MEDAL_COOP", name: "Bà NGUYỄN THỊ LỤA" },
    ],
    mixedRuns: 25,
    first: alone,
    second: inList,
    meantDifferences: [
      {
        reason: "A list is sent again and again, so it drafts nobody twice. The form's second draft is a fresh start",
        applies: ({ history }, { submitted }) => submitted !== undefined && history.includes("hasDraft"),
        expected: () => ({ submitted: undefined }),
      },
    ],
  }));
