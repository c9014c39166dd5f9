// @module-tag premerge

import { afterAll, beforeAll, expect, it } from "vitest";
import { listStageResults, withClusterVotes } from "#functions/nominations/dossier/view/stage-results.rules.ts";
import { nameDeputy, withdrawDeputy } from "#functions/votes/ballot/deputy/give-mandate.ts";
import { buildMinutes } from "#functions/votes/minutes/minutes.rules.ts";
import { aBallotRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { startSessionWorkflow } from "../session-machine.ts";
import { agreeTo, voteFixture } from "../vote-fixture.ts";

const sessionId = anId("s", 1);
const abstainOn = (number: number) => ({ [`choice-${anId("n", number)}`]: "abstain" });

let deps: Awaited<ReturnType<typeof voteFixture>>;
let run: Awaited<ReturnType<typeof startSessionWorkflow>>;

async function loadMember(personId: string) {
  const session = await deps.loadSession(1);
  return [session, session.electorate.find((voter) => voter.personId === personId)!] as const;
}

async function castByDeputy(personId: string, name: string, choices: Record<string, string>) {
  const email = `thay@${personId}.example`;
  await nameDeputy(deps, ...(await loadMember(personId)), { name, position: "Phó Chủ tịch", email });
  const mail = deps.mails.findLast(({ kind, to }) => kind === "deputy-asked" && to.email === email);
  const token = /\/ballot\/([\w-]{43})/u.exec(mail?.text ?? "")?.[1] ?? "";
  const reply = await deps.ballotRoute(aBallotRequest(token, { step: "cast", ...choices }));
  expect(reply.status).toBe(303);
}

/**
 * The second and third nominee tie for the last place with 3 votes, and the second then wins with 2. Đắk Lắk's member
 * votes through a deputy only in the first round, and Đắk Nông's only in the second.
 */
beforeAll(async () => {
  deps = await voteFixture({ flagsPerCluster: 2 });
  for (const [index, province] of ["kon-tum", "gia-lai", "dak-lak"].entries()) await deps.nominate(index + 1, province);
  await deps.open(1);
  run = await startSessionWorkflow(deps, 1);

  await deps.cast("an-kon-tum", agreeTo(2, 3));
  await deps.cast("an-gia-lai", agreeTo(1, 3));
  await castByDeputy("an-dak-lak", "Lê Vòng Một", agreeTo(1, 2));
  await deps.cast("an-dak-nong", { ...agreeTo(1, 2), ...abstainOn(3) });
  await deps.cast("an-lam-dong", { ...agreeTo(1, 3), ...abstainOn(2) });
  await run.resume();

  const mandate = await deps.seating.findMandate(sessionId, 2, "an-dak-lak");
  await withdrawDeputy(deps, ...(await loadMember("an-dak-lak")), mandate!);
  await deps.cast("an-dak-lak", agreeTo(2));
  await castByDeputy("an-dak-nong", "Lê Vòng Hai", { ...agreeTo(2), ...abstainOn(3) });
  await deps.cast("an-gia-lai", agreeTo(3));
  for (const member of ["an-kon-tum", "an-lam-dong"]) await deps.cast(member, { ...abstainOn(2), ...abstainOn(3) });
  await run.resume();
});
afterAll(async () => {
  await run.close();
  await deps.close();
});

async function readMinutes() {
  const [session, chair] = await loadMember("an-lam-dong");
  const known = { voted: new Set<string>(), names: new Map(), units: new Map() };
  return buildMinutes({ ...known, session, chair, leaderId: "lm-lam-dong", publicUrl: "https://suyton.example" });
}

it("names in the second round each voter whom the member table does not show as voting", async () => {
  const { rounds } = await readMinutes();
  const named = rounds.map((round) =>
    JSON.stringify(round)
      .match(/(?<=ở vòng này )[^.]+/gu)
      ?.toSorted(),
  );
  expect(named).toEqual([undefined, ["An dak-lak có bỏ phiếu", "Lê Vòng Hai bỏ phiếu thay An dak-nong"]]);
});

it("has everybody who cast a ballot sign once", async () => {
  const { coSigners = [] } = await readMinutes();
  expect(coSigners.map(({ name }) => name).toSorted()).toEqual([
    "An dak-lak",
    "An dak-nong",
    "An gia-lai",
    "An kon-tum",
    "Lê Vòng Hai",
    "Lê Vòng Một",
  ]);
});

it("keeps the winner's first count, which can be compared with those of other clusters", async () => {
  const id = anId("n", 2);
  const { results } = await deps.loadSession(1);
  expect(results.map(({ candidates }) => candidates.find((one) => one.nominationId === id)?.agree)).toEqual([3, 2]);

  expect((await deps.nominations.find(id))?.clusterVotes).toEqual({ agree: 3, basis: 4 });
});

it("shows that count on the dossier, whose history has the last one", async () => {
  const facts = { stage: "cluster-vote", agree: "2", basis: "4", session: sessionId };
  const event = { kind: "voted", at: deps.clock.now(), facts } as never;
  const { clusterVotes } = (await deps.nominations.find(anId("n", 2)))!;
  expect(withClusterVotes(listStageResults([event]), clusterVotes)).toMatchObject([{ votes: { agree: 3, basis: 4 } }]);
});
