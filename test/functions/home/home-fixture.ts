import { startDecision } from "#functions/decisions/draft/start-decision.ts";
import { showHome } from "#functions/home/show-home.handler.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Amendment } from "#schemas/decision.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { seatChangeDriver } from "#test/functions/registry/seat-change-fixture.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aNominationInStage, stageRecordFor } from "#test/support/a-nomination.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

const desk: Seat = { role: "desk", organisationId: nationalAllianceId };
const holders: Partial<Record<StageName, Seat>> = {
  "province-review": { role: "reviewer", organisationId: "lm-kon-tum" },
  "cluster-vote": { role: "cluster-voter", organisationId: "lm-lam-dong" },
  decision: { role: "chairman", organisationId: nationalAllianceId },
};

/** Calls `store` for the numbers from `first` to `last`. As one request, they share their transactions. */
export async function storeRange(first: number, last: number, store: (number: number) => Promise<unknown>) {
  const numbers = Array.from({ length: last - first + 1 }, (_, index) => first + index);
  await withRequestCache(() => mapInBatches(numbers, store));
}

/** Adds helpers that store waiting work and open a person's home page. */
export const homeFixture = async (through?: DatabaseInterceptor) => {
  const deps = await voteFixture({ flagsPerCluster: 4 }, through);
  const seats = seatChangeDriver(deps);
  const home = async (personId: string) =>
    parsePage(await showHome(deps, aPageRequest({ path: "/" }, await seats.viewer(personId))));
  return Object.assign(deps, {
    seats,
    home,
    /** Returns the headings of a person's tasks. */
    rows: async (personId: string) =>
      (await home(personId)).headings.slice(1).filter((text) => text !== "Đã xong phần ông/bà"),
    /** Stores a nomination of HTX Pô Kô that waits at a stage. */
    waitAt: (number: number, stage: StageName, overrides: Partial<Nomination> = {}) => {
      const nomination = aNominationInStage(deps.clock.now(), [stage], {
        id: anId("n", number),
        nominee: { kind: "collective", name: `HTX Số ${number}`, organisationId: "htx-po-ko" },
        holder: holders[stage] ?? desk,
        due: "2022-10-20T16:59:59.999Z",
        ...overrides,
      });
      const kind = stage.endsWith("-vote") ? "vote" : stage === "decision" ? "signature" : "review";
      const record = stageRecordFor(nomination, nomination.state === "returned" ? "revision" : kind);
      return deps.nominations.save({ after: nomination, events: [], stage: record });
    },
    /** Opens a session on what waits for the body, and invites its members. */
    startVote: async (number: number, body: "cluster" | "council") => {
      await deps.open(number, {}, body);
      await deps.steps.invite({ sessionId: anId("s", number), round: 1, taskToken: "waits" });
    },
    applyToJoin: (number: number, { name = `HTX Mới ${number}`, due = "2022-10-17T16:59:59.999Z" } = {}) =>
      deps.registry.saveJoinRequest({
        id: `o-${number}`,
        kind: "cooperative",
        name,
        province: "Kon Tum",
        from: "2022-10-10",
        predecessors: [],
        sample: false,
        joining: {
          personId: "khac",
          position: "Giám đốc",
          unit: name,
          version: 1,
          at: deps.clock.now(),
          due,
        },
      }),
    /** Stores a decision that waits for the chairman. */
    awaitSignature: (number: number, name = `HTX Số ${number}`, length = 1, amends?: Amendment) =>
      startDecision(deps, {
        ...(amends && { amends }),
        id: anId("d", number),
        seasonId: "nam-2022",
        award: "MERIT_CHAIR",
        awardees: Array.from({ length }, (_, index) => ({
          nominationId: anId("n", number + index),
          nominee: { kind: "collective", name, organisationId: "htx-po-ko" },
          organisationName: "HTX Pô Kô",
          province: "Kon Tum",
        })),
      }),
    /** Stores an earlier award that HTX Pô Kô asks its province to confirm. */
    enterEarlierAward: (number: number, overrides: Partial<EarlierAward> = {}) =>
      deps.earlierAwards.save({
        id: anId("e", number),
        organisationId: "htx-po-ko",
        nomineeKind: "collective",
        nominee: "HTX Pô Kô",
        award: "MERIT_CHAIR",
        year: 2019,
        number: `${number}/QĐ-LMHTXVN`,
        date: "2019-12-20",
        issuer: "Liên minh HTX Việt Nam",
        files: [],
        state: "waiting",
        entered: { by: signedInAs("hoa").person, at: deps.clock.now() },
        version: 0,
        ...overrides,
      }),
    /** Stores an unanswered objection to a nomination. */
    objectTo: (nomination: Nomination) =>
      deps.nominations.save({
        before: nomination,
        after: nomination,
        events: [],
        objections: [
          {
            nominationId: nomination.id,
            number: 1,
            name: "Ksor Phản",
            email: "phan@example.com",
            text: "Số liệu chưa đúng.",
            nominee: nomination.nominee.name,
            at: deps.clock.now(),
          },
        ],
      }),
  });
};
