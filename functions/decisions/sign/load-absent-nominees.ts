import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { finalResults } from "#functions/votes/results/results.rules.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { CandidateResult, Session } from "#schemas/votes/session.ts";
import type { AbsentNominee } from "./evidence.page.tsx";

/** Loads those whom the vote or a cancelled draft listed for the award, and the decision does not. */
export async function loadAbsentNominees(
  { nominations }: Pick<Deps, "nominations">,
  { amends, award, awardees, leftOut = [] }: Decision,
  session: Session | undefined,
): Promise<AbsentNominee[]> {
  if (amends) return [];
  const voted = (session ? finalResults(session) : []).filter((result) => result.award === award);
  const results = new Map(voted.map((result) => [result.nominationId, result]));
  const absentIds = new Set([...results.keys(), ...leftOut]);
  for (const { nominationId } of awardees) absentIds.delete(nominationId);
  const absent = await nominations.findMany([...absentIds]);
  return absent.map((one) => ({ ...one, why: explainAbsence(one, results.get(one.id)) }));
}

function explainAbsence(nomination: Nomination, result: CandidateResult | undefined): AbsentNominee["why"] {
  if (nomination.decisionNumber !== undefined) return "decided";
  if (nomination.ending === "rejected") return "refused";
  if (result?.why === "withdrawn") return "ended";
  if (result?.outcome === "not-chosen" || result?.outcome === "returned") return result.outcome;
  if (nomination.state === "closed") return "ended";
  if (result?.outcome === "waiting") return result.why === "frozen" ? "held" : "undecided";
  return isFrozen(nomination) ? "held-after-vote" : "left-out";
}
