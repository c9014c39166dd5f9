import { printCertificates } from "#functions/decisions/certificates/print-certificates.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { approveDecision } from "#functions/decisions/sign/approve-decision.ts";
import { closeNomination } from "#functions/nomination-steps/close-nomination.handler.ts";
import { openStage } from "#functions/nomination-steps/open-stage.handler.ts";
import { printMinutes } from "#functions/votes/minutes/print-minutes.handler.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { anApproval } from "#test/functions/decisions/decision-fixture.ts";
import { agreeTo, type voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

export type SeasonDeps = Awaited<ReturnType<typeof voteFixture>>;

const hung = { kind: "individual", name: "Nguyễn Văn Hùng", organisationId: "htx-po-ko" } as const;

export const nominees: readonly Nominee[] = [
  { kind: "collective", name: "HTX Pô Kô", organisationId: "htx-po-ko" },
  { ...hung, position: "Giám đốc" },
  { ...hung, position: "Thủ kho", namesake: "Thủ kho" },
];

/** A dossier that waits for its province's review all season. */
export const unansweredId = anId("n", 9);

const sessionId = anId("s", 1);

async function findDecision({ decisions }: SeasonDeps) {
  return (await decisions.listPageBySeason("nam-2022", 1)).items[0];
}

/** The steps of a season, from the council's list to the published decision. */
export const seasonSteps: readonly ((deps: SeasonDeps) => Promise<unknown>)[] = [
  async (deps) => {
    for (const [index, nominee] of nominees.entries()) {
      await deps.nominate(index + 1, "kon-tum", {
        award: "MERIT_CHAIR",
        nominee,
        ownerId: nominee.organisationId,
        route: [
          { name: "council-vote", secondsToAnswer: 1000 },
          { name: "decision", secondsToAnswer: 1000 },
        ],
      });
    }
    const review = { name: "province-review", secondsToAnswer: 5 * 86_400 } as const;
    await deps.nominate(9, "kon-tum", { route: [review], visit: 0 });
    await openStage(deps, {
      nominationId: unansweredId,
      current: 0,
      visit: 1,
      taskToken: "review",
    });
  },
  async (deps) => {
    await deps.open(1, {}, "council");
    await deps.steps.invite({ sessionId, round: 1, taskToken: "round 1" });
  },
  async (deps) => {
    for (const member of [1, 2, 3, 4]) await deps.cast(`council-${member}`, agreeTo(1, 2, 3));
    await deps.steps.tally({ sessionId, round: 1 });
    await deps.steps.announce({ sessionId });
  },
  async (deps) => {
    for (const number of [1, 2, 3]) {
      const nominationId = anId("n", number);
      await openStage(deps, { nominationId, current: 1, visit: 2, taskToken: nominationId });
    }
    await deps.steps.draft({ sessionId });
  },
  async (deps) => approveDecision(deps, (await findDecision(deps))!, anApproval(deps.clock.now())),
  async (deps) => issueDecision(deps, { decisionId: (await findDecision(deps))!.id }),
  async (deps) => {
    const { id, awardees } = (await findDecision(deps))!;
    await publishDecision(deps, { decisionId: id });
    for (const { nominationId } of awardees)
      await closeNomination(deps, { nominationId, outcome: { outcome: "advanced" } });
  },
];

/** Draws the documents that exist so far and are drawn on demand, and returns their hashes. */
export async function hashIssuedDocuments(deps: SeasonDeps): Promise<Record<string, string>> {
  const request = (id: string) => aSignedInRequest(signedInAs("desk"), { params: { id } });
  const hash = ({ body }: { readonly body: string | Uint8Array }): string =>
    deps.hasher(Buffer.from(body).toString("base64"));
  const [session, decision] = [await deps.sessions.find(sessionId), await findDecision(deps)];
  return {
    ...(session?.state === "announced" && {
      minutes: hash(await printMinutes(deps, request(sessionId))),
    }),
    ...(decision?.file && {
      certificates: hash(await printCertificates(deps, request(decision.id))),
    }),
  };
}
