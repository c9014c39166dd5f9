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
import type { OpenSessionInput } from "./build-session.ts";
import { listUnselected, prepareSession, validateScores } from "./prepare-session.ts";
import type { SessionForm, SessionFormError } from "./session-form.rules.ts";

/**
 * The opened session, or the validation errors. `elsewhere`: another unfinished session already has all the selected
 * nominations.
 */
type OpenSessionResult =
  | { readonly outcome: "opened" | "elsewhere"; readonly session: Session }
  | { readonly outcome: "refused"; readonly errors: readonly SessionFormError[] };

type OpeningDeps = Pick<
  Deps,
  "clock" | "earlierAwards" | "executions" | "nominations" | "registry" | "seatChanges" | "sessions" | "submissions"
>;

const maxOpeningAttempts = 16;

/**
 * Stores a new session with its fixed list and electorate, and starts its workflow. Of concurrent attempts on the same
 * nominees only one succeeds, and none includes a nominee that is withdrawn or frozen at the same moment.
 */
export function openSession(deps: OpeningDeps, input: OpenSessionInput): Promise<OpenSessionResult> {
  return retryOnConflict(
    async (attempt) => {
      const waiting = attempt === 1 ? input.waiting : await loadWaitingListWithHistory(deps, input.season, input.body);

      // A resubmitted form returns the existing session, even though its nominations are no longer waiting.
      const existing = await deps.sessions.find(input.id);
      return existing ? answerResubmission(deps, existing, input) : openNewSession(deps, { ...input, waiting });
    },
    {
      maxAttempts: maxOpeningAttempts,
      onExhausted: (cause) => {
        throw new Unavailable(`The nominations of session ${input.id} keep changing`, { cause });
      },
    },
  );
}

/** Starts the workflow again, because the first request may have failed after it stored the session. */
async function answerResubmission(
  deps: OpeningDeps,
  existing: Session,
  { form, openedBy }: OpenSessionInput,
): Promise<OpenSessionResult> {
  await startWorkflow(deps, existing, openedBy);
  return { outcome: matchesForm(existing, form) ? "opened" : "elsewhere", session: existing };
}

/** The same id does not prove a repeat: the organiser can go back in the browser and change the title or the list. */
function matchesForm({ title, candidates }: Session, form: SessionForm): boolean {
  const listedIds = new Set(candidates.map(({ nominationId }) => nominationId));
  const hasSameNominees = new Set(form.nominations).symmetricDifference(listedIds).size === 0;
  return title === form.title && hasSameNominees;
}

async function openNewSession(deps: OpeningDeps, input: OpenSessionInput): Promise<OpenSessionResult> {
  const { form, waiting, openedBy } = input;
  // A correction after this read raises `waiting.openings`, which fails the session's write.
  const scoreErrors = await validateScores(deps, waiting);
  if (scoreErrors.length > 0) return { outcome: "refused", errors: scoreErrors };

  const selected = await reloadSelected(deps, input);
  const unselected = listUnselected(form, waiting, deps.clock.now());
  const reloaded = { ...selected, nominations: [...selected.nominations, ...unselected] };

  const prepared = await prepareSession(deps, { ...input, waiting: reloaded });
  if (prepared.outcome === "refused") {
    const otherSession = findUnfinishedSessionOn(form.nominations, waiting);
    return otherSession ? { outcome: "elsewhere", session: otherSession } : prepared;
  }

  const complete = await attachBackground(deps, prepared.session, selected);
  const session = await storeSession(deps, complete, selected);
  await startWorkflow(deps, session, openedBy);
  return { outcome: "opened", session };
}

/** Reloads the selected nominations by id and refreshes their concerns, because the listing may be stale. */
async function reloadSelected(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  { body, form, waiting }: OpenSessionInput,
): Promise<WaitingListWithHistory> {
  const selectedIds = waiting.nominations.map(({ id }) => id).filter((id) => form.nominations.includes(id));
  const found = await deps.nominations.findMany(selectedIds);
  const inListOrder = selectedIds.flatMap((id) => found.filter((nomination) => nomination.id === id));

  // A resubmitted dossier is listed before its stage opens, and a result for its answered revision would be lost.
  const stages = await deps.nominations.findCurrentStages(found.filter(({ resubmittedTo }) => resubmittedTo));
  const stillWaiting = inListOrder.filter((nomination) => {
    const stage = stages.find(({ nominationId }) => nominationId === nomination.id);
    return currentStageName({ nomination, stage }) === voteStageForBody(body);
  });

  return { ...waiting, nominations: await refreshConcerns(deps, stillWaiting) };
}

function findUnfinishedSessionOn(
  nominationIds: readonly string[],
  { earlier }: WaitingListWithHistory,
): Session | undefined {
  if (nominationIds.length === 0) return undefined;

  const listsAll = ({ candidates }: Session) =>
    nominationIds.every((id) => candidates.some(({ nominationId }) => nominationId === id));
  return earlier.find((session) => isSessionUnfinished(session) && listsAll(session));
}

/** Adds what voters read beside the list: each nominee's past awards, and recent changes to the voters' seats. */
async function attachBackground(
  deps: OpeningDeps,
  session: Session,
  { nominations }: WaitingListWithHistory,
): Promise<Session> {
  const withAwards = await attachPastAwards(deps, session.candidates, nominations);
  const candidates = distinguishNamesakes(withAwards);

  const voterChanges = await loadVoterChanges(deps, session.electorate);
  return { ...session, candidates, voterChanges };
}

/** Throws `StaleWrite` if the nominations changed concurrently, so that the opening is tried again. */
async function storeSession(
  { sessions }: Pick<Deps, "sessions">,
  session: Session,
  selected: WaitingListWithHistory,
): Promise<Session> {
  try {
    return await sessions.create(session, selected);
  } catch (error) {
    // Conflicting transactions can also fail as `Unavailable`.
    const isConflict = error instanceof StaleWrite || error instanceof Unavailable;
    if (!isConflict) throw error;

    if (error instanceof Unavailable) reportHandledError(error, "Store session");
    throw new StaleWrite(`The nominations of session ${session.id} changed while it was being opened`);
  }
}

/** Starts the session's workflow now, even if voting opens later. */
async function startWorkflow(
  { executions, clock }: Pick<Deps, "clock" | "executions">,
  session: Session,
  openedBy: string,
): Promise<void> {
  if (session.openedBy !== openedBy) {
    throw new StaleWrite(`Session ${session.id} already exists and was opened by another user`);
  }

  await executions.startSession(session, secondsBetween(clock.now(), session.closesAt));
}
