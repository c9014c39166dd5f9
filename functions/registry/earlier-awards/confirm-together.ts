import type { EarlierAward } from "../../../schemas/earlier-awards/earlier-award.ts";
import type { SubmissionAnswer } from "../../../schemas/submissions/submission-answer.ts";
import { secondsBetween } from "../../../schemas/values/dates.ts";
import { findResponsibleAlliance } from "../../campaigns/home-alliance.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { actorFromSeat } from "../../platform/pure/permissions.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { Deps } from "../../ports/deps.ts";
import { findConfirmerSeat, summariseEntry } from "./earlier-award.rules.ts";
import { findRecordedDuplicate } from "./load-entries.ts";

type ConfirmDeps = Pick<Deps, "clock" | "earlierAwards" | "registry" | "submissions">;

/** The seat log takes one change at a time for all provinces, so a request confirms only so many. */
const maxConfirmedAtOnce = 50;
/** Each confirmation reads its unit's whole history, and a request has 28 seconds. */
const budgetSeconds = 10;

/** Loads the granted outcomes of the answer that an entry was recorded with. */
export async function loadGrantedTogether(
  { submissions }: Pick<Deps, "submissions">,
  { source }: EarlierAward,
): Promise<SubmissionAnswer["outcomes"]> {
  const answer = source && (await submissions.findAnswer(source.submissionId, source.answerId));
  return answer?.outcomes.filter(({ granted }) => granted) ?? [];
}

/**
 * Confirms the other waiting entries of an entry's answer, except duplicates and those that the
 * viewer may not confirm. Returns false if some are left for another request.
 */
export async function confirmOthersOfAnswer(
  deps: ConfirmDeps,
  viewer: Viewer,
  entry: EarlierAward,
): Promise<boolean> {
  const ids = (await loadGrantedTogether(deps, entry))
    .flatMap(({ granted }) => granted?.earlierAwardId ?? [])
    .filter((id) => id !== entry.id);
  const others = await Promise.all(ids.map(deps.earlierAwards.find));
  const startedAt = deps.clock.now();
  let confirmedCount = 0;
  for (const other of others) {
    if (other?.state !== "waiting") continue;
    const isOutOfTime = secondsBetween(startedAt, deps.clock.now()) > budgetSeconds;
    if (confirmedCount === maxConfirmedAtOnce || (confirmedCount > 0 && isOutOfTime)) return false;
    if (await confirmEntry(deps, viewer, other.id)) confirmedCount += 1;
  }
  return true;
}

const confirmEntry = (deps: ConfirmDeps, viewer: Viewer, id: string): Promise<boolean> =>
  retryOnConflict(async () => {
    const entry = await deps.earlierAwards.find(id);
    const unit = entry && (await deps.registry.findOrganisation(entry.organisationId));
    if (entry?.state !== "waiting" || !unit) return false;
    const allianceId = (await findResponsibleAlliance(deps, unit))?.allianceId;
    const seat = findConfirmerSeat(viewer, { unit, allianceId }, entry);
    if (!seat || (await findRecordedDuplicate(deps, entry))) return false;
    await deps.earlierAwards.save(
      { ...entry, state: "confirmed", answered: { by: viewer.person, at: deps.clock.now() } },
      {
        actor: actorFromSeat(seat),
        facts: { name: summariseEntry(entry, unit), organisation: unit.id },
        precondition: async () => {
          if (await findRecordedDuplicate(deps, entry))
            throw new StaleWrite(`The award of entry ${id} was just recorded`);
        },
      },
    );
    return true;
  });
