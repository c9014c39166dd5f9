import { loadConcerns } from "#functions/nominations/concerns/load-concerns.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import { sortConcerns } from "#schemas/rules/concerns.rules.ts";
import { isOwnDeskCase } from "#schemas/rules/registry/own-case.rules.ts";
import { findUnprintableTexts } from "#schemas/values/printable.ts";
import { loadCurrentText } from "../document/load-draft.ts";
import { isUnsigned } from "../external/signing.rules.ts";
import type { AwardeeConcerns } from "./awardee-concerns.rules.ts";
import { describeMeritEdit, describeOmittedAlliance, describeRewording } from "./line-concerns.rules.ts";

const signerConflict: Concern = { kind: "signer-conflict" };

type Options = {
  /** The awardees with whom the signer is connected. */
  readonly conflicting?: readonly Awardee[];
  /** Set by a form that acts on the list. It saves what has changed since the last refresh. */
  readonly isRefreshed?: boolean;
  /** Set by a page, which offers no act on its viewer's own case. */
  readonly viewer?: Viewer | undefined;
};

/**
 * Lists the concerns of each awardee who is still in a decision, until its paper is filed. An amendment's nominations
 * have ended, so only the signer's conflicts concern it.
 */
export async function loadAwardeeConcerns(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  decision: Decision,
  { conflicting = [], isRefreshed = false, viewer }: Options = {},
): Promise<AwardeeConcerns[]> {
  if (!isUnsigned(decision)) return [];
  if (decision.amends) return conflicting.map((awardee) => ({ awardee, concerns: [signerConflict] }));

  const { awardees } = decision;
  const [stored, { decision: current, lines, units }] = await Promise.all([
    deps.nominations.findMany(awardees.map(({ nominationId }) => nominationId)),
    loadCurrentText(deps, decision),
  ]);
  const open = (isRefreshed ? await refreshConcerns(deps, stored) : stored).filter(({ state }) => state !== "closed");
  const concernsByNomination = await loadConcerns(deps, open, listFormerWorkplaces(decision));

  const judge = viewer && (await loadJudge(deps, viewer));
  const ownCaseIds = open.filter((one) => judge && isOwnDeskCase(one, judge)).map(({ id }) => id);
  const submittedMerits = new Map(open.map(({ id, merit }) => [id, merit]));
  const unitsById = new Map(units.map((unit) => [unit.id, unit]));
  const conflictingIds = new Set(conflicting.map(({ nominationId }) => nominationId));

  return awardees.flatMap((awardee, index) => {
    const { nominationId, nominee } = awardee;
    const ofNomination = concernsByNomination.get(nominationId);
    if (!ofNomination) return [];

    const concerns: Concern[] = [...ofNomination];
    const printed = current.awardees[index] ?? awardee;
    const name = printed.respelled?.line.name;
    if (name !== undefined) concerns.push({ kind: "corrected-name", before: nominee.name, name });
    if (printed.reworded) concerns.push(describeRewording(current, printed, units));
    if (printed.meritEdit)
      concerns.push(...describeMeritEdit(current, printed, submittedMerits.get(nominationId), units));
    concerns.push(...describeOmittedAlliance(printed, lines[index]?.line, unitsById.get(nominee.organisationId)));
    if (printed.droppedRewording) concerns.push({ kind: "dropped-rewording" });
    if (conflictingIds.has(nominationId)) concerns.push(signerConflict);
    if (findUnprintableTexts(lines[index]?.line).length > 0) concerns.push({ kind: "unprintable" });
    return { awardee: printed, concerns: sortConcerns(concerns), isOwnCase: ownCaseIds.includes(nominationId) };
  });
}

/**
 * Maps each individual's nomination to the name of the workplace: before the approval, the name that the vote or the
 * draft had, and after it, the name that is printed.
 */
const listFormerWorkplaces = ({ awardees, approval }: Decision): Map<string, string> =>
  new Map(
    awardees
      .filter(({ nominee }) => nominee.kind === "individual")
      .map(({ nominationId, organisationName, renamed }) => [
        nominationId,
        (approval && renamed?.workplace) ?? organisationName,
      ]),
  );
