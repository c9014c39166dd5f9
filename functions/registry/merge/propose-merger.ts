import type { AuthorisedRequest } from "#functions/serving/page.ts";
import type { Merger } from "#schemas/rules/registry/merger.rules.ts";
import { proposeChange } from "../second-approval/propose-change.ts";

type MergerProposal = { readonly merges: Merger; readonly reason: string; readonly formVersion: string };

/** Proposes a merger or its cancellation. Every proposal names a seat, so this one names the proposer's own. */
export function proposeMerger(
  deps: Parameters<typeof proposeChange>[0],
  { viewer: { person }, seat }: Pick<AuthorisedRequest, "seat" | "viewer">,
  merger: MergerProposal,
) {
  return proposeChange(deps, {
    by: { person, seat },
    seat,
    leaving: person,
    next: person,
    signsAs: undefined,
    ...merger,
  });
}
