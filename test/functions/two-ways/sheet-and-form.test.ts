// @module-tag premerge

import { parse } from "node-html-parser";
import { afterAll, beforeAll, expect, it } from "vitest";
import { registryMessages } from "#functions/registry/registry.messages.ts";
import { appointPerson } from "#functions/registry/seats/appoint/appoint-person.handler.ts";
import { nameStandIn } from "#functions/registry/seats/stand-in/name-stand-in.handler.ts";
import { filterOpenProposals } from "#functions/registry/second-approval/proposal-state.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { PersonRole, RoleName } from "#schemas/registry/registry.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { registrySheetDriver } from "#test/functions/registry/import/registry-sheet-fixture.ts";
import { seatChangeDriver } from "#test/functions/registry/seat-change-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";
import { compareWays } from "./compare-ways.ts";

let deps: StoredFixture;
beforeAll(async () => {
  const roles = sampleRegistry.roles.filter(({ personId }) => personId !== "an-dak-nong");
  deps = await storedFixture({ ...sampleRegistry, roles });
});
afterAll(() => deps.close());

type Input = { readonly role: RoleName; readonly organisationId: string; readonly name: string };

const mai = { id: "mai", name: "Lê Thị Mai", email: "mai@lm.example" };
const reason = "Theo công văn số 12";
const today = () => toLocalDate(deps.clock.now());
const save = (rows: Partial<RegistryFile>) =>
  deps.registry.saveEdit(rows, { kind: "corrected", actor: { kind: "system" }, facts: {} });

async function giveTerm({ role, organisationId }: Omit<Input, "name">, term: Partial<PersonRole> = {}) {
  const person = (await deps.registry.findPersonByEmail(mai.email)) ?? mai;
  await save({ people: [person], roles: [{ role, organisationId, personId: person.id, from: "2021-01-01", ...term }] });
}

async function postForm({ role, organisationId: organisation, name }: Input, why = reason) {
  const form = new URLSearchParams({ role, name, email: mai.email, reason: why });
  const request = aSignedInRequest(signedInAs("admin"), { method: "POST", params: { organisation }, form });
  return parsePage(await appointPerson(deps, request));
}

async function readStored() {
  const person = await deps.registry.findPersonByEmail(mai.email);
  const terms = person ? await deps.registry.listCurrentAndFutureSeats(person.id, today()) : [];
  return {
    name: person?.name,
    ties: person?.ties,
    terms,
    proposals: (await filterOpenProposals(deps, await deps.seatChanges.listPending()))
      .map(({ seat, standsIn }) => [seat.role, !standsIn])
      .toSorted(),
    emails: deps.mails.filter(({ to }) => to.email === mai.email).map(({ kind }) => kind),
  };
}

/** After an accepted appointment the seat is hers without an end, or has been proposed for her. */
async function readOutcome({ role, organisationId }: Input, refusal: string | undefined) {
  const stored = await readStored();
  const isGiven =
    stored.terms.some((term) => term.role === role && term.organisationId === organisationId && !term.until) ||
    stored.proposals.some(([proposed, isForGood]) => proposed === role && isForGood);
  return { refusal, stored, isHonoured: refusal !== undefined || isGiven };
}

async function byForm(input: Input) {
  const { html, status } = await postForm(input);
  const refusal = parse(html).querySelector("#errors li")?.textContent;
  const outcome = await readOutcome(input, status === 303 ? undefined : refusal);
  expect(outcome).toMatchObject({ isHonoured: true });
  return outcome;
}

async function bySheet(input: Input) {
  const lists = registrySheetDriver(deps);
  const alliance = (await deps.registry.findOrganisation(input.organisationId))!.name;
  const row = [input.name, alliance, registryMessages.vi.roleNames[input.role], mai.email].join(";");
  const { status, path, page } = await lists.upload("admin", Buffer.from(`Họ và tên;Liên minh;Vai trò;Email\n${row}`));
  if (status === 303) await lists.review("admin", path, reason);
  return readOutcome(input, status === 303 ? undefined : parse(page).querySelector("tbody td:last-child")?.textContent);
}

const circumstances = {
  holds: (input: Input) => giveTerm(input),
  standsIn: (input: Input) => giveTerm(input, { from: "2022-10-09", until: "2022-10-10", isStandIn: true }),
  willStandIn: (input: Input) => giveTerm(input, { from: "2023-02-01", until: "2023-02-05", isStandIn: true }),
  stoodIn: (input: Input) => giveTerm(input, { from: "2022-09-01", until: "2022-09-05", isStandIn: true }),
  isLeaving: (input: Input) => giveTerm(input, { until: "2023-01-31" }),
  hasLeft: (input: Input) => giveTerm(input, { from: "2020-01-01", until: "2020-12-31" }),
  votesElsewhere: () => giveTerm({ role: "cluster-voter", organisationId: "lm-gia-lai" }),
  isRenamed: async () => {
    const person = (await deps.registry.findPersonByEmail(mai.email)) ?? mai;
    await save({ people: [person] });
    await save({ people: [{ ...person, name: "Trần Thị Đào" }] });
  },
  addressIsAnothers: async () => {
    if (!(await deps.registry.findPersonByEmail(mai.email))) await save({ people: [{ ...mai, name: "Võ Văn Tín" }] });
  },
  allianceIsRenamed: async ({ organisationId }: Input) => {
    const alliance = (await deps.registry.findOrganisation(organisationId))!;
    await save({ organisations: [{ ...alliance, name: "Liên minh HTX Cao Nguyên" }] });
  },
  isProposed: (input: Input) => postForm({ ...input, name: mai.name }, "Theo đề nghị của Thường trực"),
  isProposedAsStandIn: () => {
    const seat = seatKey({ role: "desk", organisationId: nationalAllianceId });
    const form = new URLSearchParams({ ...mai, seat, from: "01/03/2023", until: "05/03/2023" });
    return nameStandIn(deps, aSignedInRequest(signedInAs("admin"), { method: "POST", form }));
  },
  wasRefused: async (input: Input) => {
    await postForm({ ...input, name: mai.name });
    const approvals = seatChangeDriver(deps);
    const approver = approvals.approversAsked().at(-1);
    if (approver !== undefined) await approvals.answer(approver, "refused");
  },
  yearHasTurned: () => {
    deps.setNow("2022-12-31T17:30:00.000Z");
  },
};

async function listOwnTerms({ role, organisationId }: Input) {
  const person = await deps.registry.findPersonByEmail(mai.email);
  const terms = await deps.registry.listSeatsByOrganisation(organisationId);
  return terms.filter((term) => term.personId === person?.id && term.role === role && !term.isStandIn);
}

it("gives a seat by sheet as by form", () =>
  compareWays({
    deps,
    seed: 69,
    circumstances,
    inputs: [
      { role: "desk", organisationId: nationalAllianceId, name: mai.name },
      { role: "reviewer", organisationId: "lm-kon-tum", name: mai.name },
      { role: "cluster-voter", organisationId: "lm-dak-nong", name: mai.name },
      { role: "cluster-voter", organisationId: "lm-kon-tum", name: mai.name },
      { role: "reviewer", organisationId: "lm-kon-tum", name: `Đ/c ${mai.name}` },
    ],
    mixedRuns: 40,
    first: byForm,
    second: bySheet,
    meantDifferences: [
      {
        reason: "Only the form passes on a mailbox, so the sheet's refusal points to it",
        applies: async (_, { refusal }) => {
          const person = await deps.registry.findPersonByEmail(mai.email);
          return refusal?.includes("Võ Văn Tín") === true && !person?.formerly;
        },
        expected: () => ({ refusal: expect.stringMatching(/là của Võ Văn Tín.*được ghi ở trang đơn vị/u) as string }),
      },
      {
        reason: "A list may be older than the registry, so only the form undoes the end of a term",
        applies: async ({ input }) => {
          const terms = await listOwnTerms(input);
          const person = await deps.registry.findPersonByEmail(mai.email);
          const isMisnamed = person?.name !== mai.name && !person?.formerly;
          return !isMisnamed && terms.length > 0 && terms.every(({ until }) => until !== undefined);
        },
        expected: async () => ({
          refusal: undefined,
          stored: await readStored(),
          isHonoured: (await readStored()).proposals.some(([, isForGood]) => isForGood),
        }),
      },
      {
        reason: "A list is sent again and again, so only the form adds a proposal to one that is waiting",
        applies: async (_, { refusal }) =>
          refusal === undefined && (await readStored()).proposals.some(([, isForGood]) => isForGood),
        expected: async () => ({ stored: await readStored() }),
      },
      {
        reason: "A list may be older than a renaming, so only the sheet takes a former name",
        applies: async () => (await deps.registry.findPersonByEmail(mai.email))?.formerly !== undefined,
        expected: (_, input) => byForm({ ...input, name: "Trần Thị Đào" }),
      },
    ],
  }));
