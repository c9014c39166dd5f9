import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Id, Instant } from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry.ts";
import type { Session } from "../../../schemas/session.ts";
import { addSeconds, toLocalDate, secondsBetween } from "../../../schemas/values/dates.ts";
import { StaleWrite, Unavailable } from "../../platform/pure/errors.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { attachPastAwards } from "../../nominations/past-awards.ts";
import type { Deps } from "../../ports/deps.ts";
import {
  hasLimitedPlaces,
  isSessionUnfinished,
  withPlaceKinds,
} from "../../../schemas/rules/rounds.rules.ts";
import type { SessionBody } from "../session-body.rules.ts";
import { loadWaitingListWithHistory, type WaitingListWithHistory } from "../session-nominations.ts";
import { voteMessages } from "../votes.messages.ts";
import { type SessionEligibility, checkSessionEligibility } from "./check-list.ts";
import { remainingFlagPlaces } from "./places.rules.ts";
import { parseSessionForm, type SessionForm, type SessionFormError } from "./session-form.rules.ts";

/**
 * The opened session, or the validation errors. `elsewhere`: another unfinished session already has
 * all the selected nominations.
 */
type OpenSessionResult =
  | { readonly outcome: "opened" | "elsewhere"; readonly session: Session }
  | { readonly outcome: "refused"; readonly errors: readonly SessionFormError[] };

/**
 * Stores a new session with its fixed list and electorate, and starts its workflow. Of concurrent
 * attempts on the same nominees only one succeeds, and none includes a nominee that is withdrawn or
 * frozen at the same moment.
 */
export const openSession =
  (deps: Pick<Deps, "clock" | "executions" | "nominations" | "registry" | "sessions">) =>
  (input: OpenSessionInput): Promise<OpenSessionResult> =>
    retryOnConflict(
      async (attempt): Promise<OpenSessionResult> => {
        const waiting =
          attempt === 1
            ? input.waiting
            : await loadWaitingListWithHistory(deps)(input.season, input.body);
        // A resubmitted form returns the existing session, even though its nominations are no
        // longer waiting.
        const existing = await deps.sessions.find(input.id);
        if (existing) return startWorkflow(deps, existing, input);
        const selected = await reloadSelected(deps, input.form.nominations, waiting);
        const unselected = listUnselected(input.form, waiting, deps.clock.now());
        const all = { ...selected, nominations: [...selected.nominations, ...unselected] };
        const prepared = await prepareSession(deps)({ ...input, waiting: all });
        if (prepared.outcome === "refused") {
          const session = findSessionWithAll(input.form.nominations, waiting);
          return session ? { outcome: "elsewhere", session } : prepared;
        }
        const candidates = await attachPastAwards(deps)(prepared.session.candidates);
        const session = await tryStoreSession(deps, { ...prepared.session, candidates }, selected);
        if (session) return startWorkflow(deps, session, input);
        throw new StaleWrite(
          `The nominations of session ${input.id} changed while it was being opened`,
        );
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

/** Reloads the selected nominations by id, because the listing may be stale. */
const reloadSelected = async (
  { nominations }: Pick<Deps, "nominations">,
  selectedIds: readonly string[],
  waiting: WaitingListWithHistory,
): Promise<WaitingListWithHistory> => {
  const listed = waiting.nominations.filter(({ id }) => selectedIds.includes(id));
  const found = await nominations.findMany(listed.map(({ id }) => id));
  const stillWaiting = listed.flatMap(({ id, visit }) =>
    found.filter(
      (nomination) =>
        nomination.id === id && nomination.visit === visit && nomination.state === "in-stage",
    ),
  );
  return { ...waiting, nominations: stillWaiting };
};

/** Stores the new session. Returns undefined if its nominations changed concurrently. */
const tryStoreSession = async (
  { sessions }: Pick<Deps, "sessions">,
  session: Session,
  list: WaitingListWithHistory,
): Promise<Session | undefined> => {
  try {
    return await sessions.create(session, list);
  } catch (error) {
    // Conflicting transactions can also fail as `Unavailable`.
    if (error instanceof StaleWrite || error instanceof Unavailable) return undefined;
    throw error;
  }
};

/** Finds an unfinished session that contains all the selected nominations. */
const findSessionWithAll = (
  selectedIds: readonly string[],
  { earlier }: WaitingListWithHistory,
): Session | undefined =>
  earlier.find(
    (session) =>
      isSessionUnfinished(session) &&
      selectedIds.length > 0 &&
      selectedIds.every((id) => session.candidates.some(({ nominationId }) => nominationId === id)),
  );

/** Starts the session's workflow now, even if voting opens later. */
const startWorkflow = async (
  { executions, clock }: Pick<Deps, "clock" | "executions">,
  session: Session,
  { openedBy }: OpenSessionInput,
) => {
  if (session.openedBy !== openedBy)
    throw new StaleWrite(`Session ${session.id} already exists and was opened by another user`);
  await executions.startSession(session, secondsBetween(clock.now(), session.closesAt));
  return { outcome: "opened", session } as const;
};

/** The input for opening a session. `id` comes from the form and makes resubmission idempotent. */
type OpenSessionInput = {
  readonly id: Id;
  readonly season: Season;
  readonly body: SessionBody;
  readonly waiting: WaitingListWithHistory;
  readonly openedBy: string;
  readonly form: SessionForm;
};

/**
 * The session that would be opened, with the eligibility of all waiting nominations, or the
 * validation errors.
 */
export type PrepareSessionResult =
  | { readonly outcome: "prepared"; readonly session: Session; readonly list: SessionEligibility }
  | { readonly outcome: "refused"; readonly errors: readonly SessionFormError[] };

/** Validates the form and builds a session with its list, electorate and rules. Writes nothing. */
export const prepareSession =
  (deps: Pick<Deps, "clock" | "nominations" | "registry">) =>
  async (input: OpenSessionInput): Promise<PrepareSessionResult> => {
    const { season, body, waiting } = input;
    const now = deps.clock.now();
    const parsed = parseSessionForm(input.form, now);
    if (parsed.outcome === "incomplete") return { outcome: "refused", errors: parsed.errors };
    const list = await checkSessionEligibility(deps)(season, body, waiting, {
      day: toLocalDate(parsed.opensAt),
      selectedIds: parsed.form.nominations,
    });
    // The leading organisation usually has a voter, so it is already in the request cache.
    const leader =
      body.kind === "cluster"
        ? await deps.registry.findOrganisation(body.cluster.leader)
        : undefined;
    const selectedIds = new Set(parsed.form.nominations);
    const candidates = list.eligible.filter(({ nominationId }) => selectedIds.has(nominationId));
    const selectionError = validateSelection(selectedIds, list);
    if (selectionError) return { outcome: "refused", errors: [selectionError] };

    const deferredIds = new Set(listUnselected(input.form, waiting, now).map(({ id }) => id));
    const keptBack = list.eligible.filter(({ nominationId }) => deferredIds.has(nominationId));
    const names = keptBack.map(({ name }) => name);
    if (names.length > 0 && parsed.form.keptReason === "") {
      return {
        outcome: "refused",
        errors: [{ field: "keptReason", problem: "kept-missing", names }],
      };
    }
    const placed = withFlagPlaces(input, candidates, list);
    const noPlaces = validatePlaces(placed);
    if (noPlaces) return { outcome: "refused", errors: [noPlaces] };
    const { opensAt, closesAt, agenda, form } = parsed;
    const regulations = list.regulations.filter(({ awards }) =>
      candidates.some(({ award }) => awards.includes(award)),
    );
    const session: Session = {
      id: input.id,
      body: body.kind,
      ...(body.kind === "cluster" && { clusterId: body.cluster.id }),
      ...(leader && { leader: { organisationId: leader.id, province: leader.province } }),
      bodyName: body.kind === "cluster" ? body.cluster.name : voteMessages.vi.council,
      seasonId: season.id,
      title: form.title,
      note: form.note,
      ...(agenda.length > 0 && { agenda: [...agenda] }),
      ...findEarlierCancellations(waiting.earlier, selectedIds),
      ...(regulations.length > 0 && { regulations }),
      rules: Object.fromEntries(candidates.map(({ award }) => [award, list.rules[award]])),
      ...(keptBack.length > 0 && {
        keptBack: {
          reason: parsed.form.keptReason,
          nominees: keptBack.map(({ nominationId, name }) => ({ nominationId, name })),
        },
      }),
      electorate: list.electorate.map((voter) => ({
        ...voter,
        recusedFrom: voter.recusedFrom.filter((id) => selectedIds.has(id)),
      })),
      ...placed,
      opensAt,
      ...(opensAt > now && { calledAt: now }),
      closesAt,
      secondsToAnswer: secondsBetween(opensAt, closesAt),
      round: 1,
      state: "open",
      keys: [],
      results: [],
      openedBy: input.openedBy,
      version: 0,
    };
    return { outcome: "prepared", session, list };
  };

/**
 * Lists earlier sessions on any of the same nominees that were cancelled after ballots were cast.
 * The minutes report them, and they prevent cancelling repeatedly to avoid a result.
 */
const findEarlierCancellations = (
  earlier: readonly Session[],
  selectedIds: ReadonlySet<string>,
): Pick<Session, "cancelledBefore"> => {
  const cancellations = earlier.flatMap(({ state, cancelled, title, candidates }) =>
    state === "cancelled" &&
    cancelled?.cast !== undefined &&
    candidates.some(({ nominationId }) => selectedIds.has(nominationId))
      ? [{ ...cancelled, title }]
      : [],
  );
  return cancellations.length === 0 ? {} : { cancelledBefore: cancellations };
};

/**
 * Nominations newer than this may have arrived after the form was shown, so omitting them needs no
 * reason.
 */
const newNominationGraceSeconds = 3600;

/**
 * Returns the waiting nominations that were not selected. The opener must give a reason for those
 * that are eligible.
 */
const listUnselected = (
  form: SessionForm,
  { nominations }: WaitingListWithHistory,
  now: Instant,
): ListedNomination[] =>
  nominations.filter(
    ({ id, since }) =>
      !form.nominations.includes(id) && since <= addSeconds(now, -newNominationGraceSeconds),
  );

/**
 * Returns an error if a selected nomination is no longer waiting or is ineligible, or if the
 * electorate is empty.
 */
const validateSelection = (
  selectedIds: ReadonlySet<string>,
  { eligible, ineligible, electorate }: SessionEligibility,
): SessionFormError | undefined => {
  const selectedIneligible = ineligible.filter(
    ({ nomination, why }) => selectedIds.has(nomination.id) && why.kind !== "on-another-list",
  );
  const waitingCount =
    eligible.filter(({ nominationId }) => selectedIds.has(nominationId)).length +
    selectedIneligible.length;
  if (waitingCount !== selectedIds.size) return { field: "nominations", problem: "not-waiting" };
  if (electorate.length === 0) return { field: "nominations", problem: "no-electorate" };
  if (selectedIneligible.length === 0) return undefined;
  const names = selectedIneligible.map(({ nomination }) => nomination.nominee.name);
  return { field: "nominations", problem: "left-out", names };
};

type PlacedList = Pick<Session, "candidates" | "flagPlaces" | "placesByKind">;

/** A nominee for whom no place is left could only lose, so it is not put to a vote. */
const validatePlaces = ({
  candidates,
  flagPlaces,
  placesByKind,
}: PlacedList): SessionFormError | undefined => {
  if (flagPlaces !== undefined && flagPlaces < 1)
    return { field: "nominations", problem: "no-places" };
  const names = candidates
    .filter(({ placeKind }) => placeKind !== undefined && placesByKind?.[placeKind] === 0)
    .map(({ name }) => name);
  return names.length > 0
    ? { field: "nominations", problem: "no-places-of-kind", names }
    : undefined;
};

/**
 * Adds the remaining flag places to the session's list. Council sessions and lists without flags
 * have no quota.
 */
const withFlagPlaces = (
  { season, body, waiting }: OpenSessionInput,
  candidates: Session["candidates"],
  { rules }: SessionEligibility,
): PlacedList => {
  const flag = candidates.find(hasLimitedPlaces);
  if (body.kind === "council" || !flag) return { candidates };
  const allianceIds = body.cluster.members;
  const places = remainingFlagPlaces({
    seasonPlaces: season.flagsPerCluster,
    byKind: rules[flag.award]?.placesByKind,
    allianceIds,
    earlier: waiting.earlier,
  });
  return {
    ...places,
    candidates: places.placesByKind ? withPlaceKinds(candidates, allianceIds) : candidates,
  };
};
