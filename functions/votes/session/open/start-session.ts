import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import { currentStageName } from "#functions/nominations/dossier/dossier-work.rules.ts";
import { attachPastAwards } from "#functions/nominations/eligibility/past-awards.ts";
import { StaleWrite, Unavailable } from "#functions/platform/pure/errors.ts";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { distinguishNamesakes } from "#schemas/rules/registry/namesakes.rules.ts";
import { isSessionUnfinished } from "#schemas/rules/votes/rounds.rules.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { loadVoterChanges } from "../../seats/changed-voters/load-voter-changes.ts";
import { voteStageForBody } from "../session-body.rules.ts";
import { loadWaitingListWithHistory, type WaitingListWithHistory } from "../session-nominations.ts";
import { type OpenSessionInput, listUnselected, prepareSession } from "./prepare-session.ts";
import type { SessionFormError } from "./session-form.rules.ts";

/**
 * The opened session, or the validation errors. `elsewhere`: another unfinished session already has all the selected
 * nominations.
 */
type OpenSessionResult =
  | { readonly outcome: "opened" | "elsewhere"; readonly session: Session }
  | { readonly outcome: "refused"; readonly errors: readonly SessionFormError[] };

/**
 * Stores a new session with its fixed list and electorate, and starts its workflow. Of concurrent attempts on the same
 * nominees only one succeeds, and none includes a nominee that is withdrawn or frozen at the same moment.
 */
export function openSession(
  deps: Pick<Deps, "clock" | "earlierAwards" | "executions" | "nominations" | "registry" | "seatChanges" | "sessions">,
  input: OpenSessionInput,
): Promise<OpenSessionResult> {
  return retryOnConflict(
    async (attempt): Promise<OpenSessionResult> => {
      const waiting = attempt === 1 ? input.waiting : await loadWaitingListWithHistory(deps, input.season, input.body);
      // A resubmitted form returns the existing session, even though its nominations are no longer waiting.
      const existing = await deps.sessions.find(input.id);
      if (existing) {
        const started = await startWorkflow(deps, existing, input);
        return isRepeatOf(existing, input.form) ? started : { outcome: "elsewhere", session: existing };
      }
      const selected = await reloadSelected(deps, input, waiting);
      const unselected = listUnselected(input.form, waiting, deps.clock.now());
      const all = { ...selected, nominations: [...selected.nominations, ...unselected] };
      const prepared = await prepareSession(deps, { ...input, waiting: all });
      if (prepared.outcome === "refused") {
        const session = findSessionWithAll(input.form.nominations, waiting);
        return session ? { outcome: "elsewhere", session } : prepared;
      }
      // Awards are found by the plain names, so they are attached first.
      const candidates = distinguishNamesakes(
        await attachPastAwards(deps, prepared.session.candidates, selected.nominations),
      );
      const voterChanges = await loadVoterChanges(deps, prepared.session.electorate);
      const complete = { ...prepared.session, candidates, voterChanges };
      const session = await tryStoreSession(deps, complete, selected);
      if (session) return startWorkflow(deps, session, input);
      throw new StaleWrite(`The nominations of session ${input.id} changed while it was being opened`);
    },
    {
      maxAttempts: 16,
      onExhausted: (cause) => {
        throw new Unavailable(`The nominations of session ${input.id} keep changing`, {
          cause,
        });
      },
    },
  );
}

/** The form's id alone does not tell, because its sender can go back and change the title or the list. */
const isRepeatOf = ({ title, candidates }: Session, form: OpenSessionInput["form"]): boolean =>
  title === form.title &&
  new Set(form.nominations).symmetricDifference(new Set(candidates.map(({ nominationId }) => nominationId))).size === 0;

/** Reloads the selected nominations by id and refreshes their concerns, because the listing may be stale. */
async function reloadSelected(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  { body, form }: OpenSessionInput,
  waiting: WaitingListWithHistory,
): Promise<WaitingListWithHistory> {
  const listed = waiting.nominations.filter(({ id }) => form.nominations.includes(id));
  const found = await deps.nominations.findMany(listed.map(({ id }) => id));
  // A resubmitted dossier is listed before its stage opens, and a result for its answered revision would be lost.
  const stages = await deps.nominations.findCurrentStages(found.filter(({ resubmittedTo }) => resubmittedTo));
  const stillWaiting = listed
    .flatMap(({ id }) => found.filter((nomination) => nomination.id === id))
    .filter((nomination) => {
      const stage = stages.find(({ nominationId }) => nominationId === nomination.id);
      return currentStageName({ nomination, stage }) === voteStageForBody(body);
    });
  return { ...waiting, nominations: await refreshConcerns(deps, stillWaiting) };
}

/** Stores the new session. Returns undefined if its nominations changed concurrently. */
async function tryStoreSession(
  { sessions }: Pick<Deps, "sessions">,
  session: Session,
  list: WaitingListWithHistory,
): Promise<Session | undefined> {
  try {
    return await sessions.create(session, list);
  } catch (error) {
    // Conflicting transactions can also fail as `Unavailable`.
    if (error instanceof Unavailable) reportHandledError(error, "Store session");
    if (error instanceof StaleWrite || error instanceof Unavailable) return undefined;
    throw error;
  }
}

/** Finds an unfinished session that contains all the selected nominations. */
const findSessionWithAll = (selectedIds: readonly string[], { earlier }: WaitingListWithHistory): Session | undefined =>
  earlier.find(
    (session) =>
      isSessionUnfinished(session) &&
      selectedIds.length > 0 &&
      selectedIds.every((id) => session.candidates.some(({ nominationId }) => nominationId === id)),
  );

/** Starts the session's workflow now, even if voting opens later. */
async function startWorkflow(
  { executions, clock }: Pick<Deps, "clock" | "executions">,
  session: Session,
  { openedBy }: OpenSessionInput,
) {
  if (session.openedBy !== openedBy)
    throw new StaleWrite(`Session ${session.id} already exists and was opened by another user`);
  await executions.startSession(session, secondsBetween(clock.now(), session.closesAt));
  return { outcome: "opened", session } as const;
}
