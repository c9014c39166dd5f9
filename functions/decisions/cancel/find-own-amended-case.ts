import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import type { Decision } from "#schemas/decision.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";

/** An awardee may not cancel an amendment, or they could stop the revocation of their own award. */
export async function findOwnAmendedCase(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  { amends, awardees }: Decision,
  viewer: Viewer,
): Promise<Nomination | undefined> {
  if (!amends) return undefined;
  const judge = await loadJudge(deps, viewer);
  const amended = await deps.nominations.findMany(awardees.map(({ nominationId }) => nominationId));
  return amended.find((one) => isOwnDeskCase(one, judge));
}
