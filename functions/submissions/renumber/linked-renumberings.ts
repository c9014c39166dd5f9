import type { PaperNumber, WaitingRenumbering } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { getStandingNumber, type ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import type { LinkedRenumberings } from "./renumbering.rules.ts";

/** They are confirmed in one transaction, in which each paper takes up to eight of the hundred rows. */
const maxLinked = 10;

/**
 * Follows the number that a paper asks for to the paper that holds it, then the number that this one asks for, and so
 * on, until a number is free or is the first paper's own. `findWaiting` gives a paper's waiting correction.
 */
export async function loadLinkedRenumberings<Waiting extends WaitingRenumbering>(
  { submissions }: Pick<Deps, "submissions">,
  first: { readonly paper: ProvinceSubmission; readonly renumbering: PaperNumber },
  findWaiting: (paper: ProvinceSubmission) => Promise<Waiting | undefined>,
): Promise<LinkedRenumberings<Waiting>> {
  const others: Waiting[] = [];
  for (;;) {
    const { paper, renumbering } = others.at(-1) ?? first;
    const holder = await submissions.findNumberHolder({ ...paper, number: renumbering.number, date: renumbering.date });
    if (!holder || holder.id === first.paper.id) return { others };

    const mayJoin = others.length < maxLinked && !others.some((other) => other.paper.id === holder.id);
    const waiting = mayJoin ? await findWaiting(holder) : undefined;
    if (!waiting || !givesUpNumber(waiting)) return { others, blocker: holder };
    others.push(waiting);
  }
}

/** Numbers begin again each year. A correction of the day or the code alone keeps its number. */
function givesUpNumber({ paper, renumbering }: WaitingRenumbering): boolean {
  const standing = getStandingNumber(paper);
  return renumbering.number !== standing.number || yearOf(renumbering.date) !== yearOf(standing.date);
}
