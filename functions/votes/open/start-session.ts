import type { ListedNomination } from "../../../schemas/nomination.ts";
import type { Id, Instant } from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry.ts";
import type { Session } from "../../../schemas/session.ts";
import { after, dayOf, secondsBetween } from "../../../schemas/values/dates.ts";
import { StaleWrite, Unavailable } from "../../platform/pure/errors.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { withAwards } from "../../nominations/past-awards.ts";
import type { World } from "../../ports/deps.ts";
import { hasPlaces, isUnderWay, withPlaceKinds } from "../../../schemas/rules/rounds.rules.ts";
import type { SessionBody } from "../session-body.rules.ts";
import { waitingNominations, type Waiting } from "../session-nominations.ts";
import { voteWords } from "../votes.messages.ts";
import { type CheckedList, checkList } from "./check-list.ts";
import { placesLeft } from "./places.rules.ts";
import { readSessionForm, type SessionForm, type SessionFormError } from "./session-form.rules.ts";

/** The session that is open now, or why none was opened; `elsewhere`: another has the whole list. */
type Opened =
  | { readonly outcome: "opened" | "elsewhere"; readonly session: Session }
  | { readonly outcome: "refused"; readonly errors: readonly SessionFormError[] };

/**
 * Fixes list and electorate, and starts the vote. Of several sessions that are opened over the same
 * nominees at once, one is; and none with a nominee who leaves or is frozen at that moment.
 */
export const openSession =
  (world: Pick<World, "clock" | "executions" | "nominations" | "registry" | "sessions">) =>
  (opening: Opening): Promise<Opened> =>
    retryOnConflict(
      async (attempt): Promise<Opened> => {
        const waiting =
          attempt === 1
            ? opening.waiting
            : await waitingNominations(world)(opening.season, opening.body);
        // Sent before: what was opened then stands, even if its nominations no longer wait.
        const before = await world.sessions.find(opening.id);
        if (before) return start(world, before, opening);
        const wanted = await asTheyStand(world, opening.form.nominations, waiting);
        const rest = leftOut(opening.form, waiting, world.clock.now());
        const all = { ...wanted, nominations: [...wanted.nominations, ...rest] };
        const prepared = await prepareSession(world)({ ...opening, waiting: all });
        if (prepared.outcome === "refused") {
          const session = sessionWithAll(opening.form.nominations, waiting);
          return session ? { outcome: "elsewhere", session } : prepared;
        }
        const candidates = await withAwards(world)(prepared.session.candidates);
        const session = await openFrom(world, { ...prepared.session, candidates }, wanted);
        if (session) return start(world, session, opening);
        throw new StaleWrite(`The nominations of session ${opening.id} changed`);
      },
      {
        maxAttempts: 16,
        onExhausted: (cause) => {
          throw new Unavailable(`The nominations of session ${opening.id} keep changing`, {
            cause,
          });
        },
      },
    );

/** Those that were ticked, read again one by one: a list is a moment older. */
const asTheyStand = async (
  { nominations }: Pick<World, "nominations">,
  ticked: readonly string[],
  waiting: Waiting,
): Promise<Waiting> => {
  const listed = waiting.nominations.filter(({ id }) => ticked.includes(id));
  const found = await nominations.findMany(listed.map(({ id }) => id));
  const here = listed.flatMap(({ id, visit }) =>
    found.filter((one) => one.id === id && one.visit === visit && one.state === "in-stage"),
  );
  return { ...waiting, nominations: here };
};

/** The session as it was written; undefined when its list does not stand any more. */
const openFrom = async (
  { sessions }: Pick<World, "sessions">,
  session: Session,
  list: Waiting,
): Promise<Session | undefined> => {
  try {
    return await sessions.open(session, list);
  } catch (error) {
    // Of transactions that meet, one may hear that the store was busy.
    if (error instanceof StaleWrite || error instanceof Unavailable) return undefined;
    throw error;
  }
};

/** A session under way that has everybody who was ticked. */
const sessionWithAll = (ticked: readonly string[], { earlier }: Waiting): Session | undefined =>
  earlier.find(
    (session) =>
      isUnderWay(session) &&
      ticked.length > 0 &&
      ticked.every((id) => session.candidates.some(({ nominationId }) => nominationId === id)),
  );

/** The workflow waits from now on, also for a session that opens later. */
const start = async (
  { executions, clock }: Pick<World, "clock" | "executions">,
  session: Session,
  { openedBy }: Opening,
) => {
  if (session.openedBy !== openedBy) throw new StaleWrite("another session bears this id");
  await executions.startSession(session, secondsBetween(clock.now(), session.closesAt));
  return { outcome: "opened", session } as const;
};

/** Who opens a session of what; `id` comes from the form, so that sending it twice opens one. */
type Opening = {
  readonly id: Id;
  readonly season: Season;
  readonly body: SessionBody;
  readonly waiting: Waiting;
  readonly openedBy: string;
  readonly form: SessionForm;
};

/** The session as it would be opened, with the whole list that it was chosen from; or why not. */
export type Prepared =
  | { readonly outcome: "prepared"; readonly session: Session; readonly list: CheckedList }
  | { readonly outcome: "refused"; readonly errors: readonly SessionFormError[] };

/** Fixes list and electorate of a session from what was typed, and changes nothing yet. */
export const prepareSession =
  (world: Pick<World, "clock" | "nominations" | "registry">) =>
  async (opening: Opening): Promise<Prepared> => {
    const { season, body, waiting } = opening;
    const now = world.clock.now();
    const read = readSessionForm(opening.form, now);
    if (read.outcome === "incomplete") return { outcome: "refused", errors: read.errors };
    const list = await checkList(world)(season, body, waiting, {
      day: dayOf(read.opensAt),
      ticked: read.form.nominations,
    });
    // The leader usually has a voter, so the request cache holds it by now.
    const leader =
      body.kind === "cluster" ? await world.registry.organisation(body.cluster.leader) : undefined;
    const wanted = new Set(read.form.nominations);
    const candidates = list.fit.filter(({ nominationId }) => wanted.has(nominationId));
    const wrong = listError(wanted, list);
    if (wrong) return { outcome: "refused", errors: [wrong] };

    const kept = new Set(leftOut(opening.form, waiting, now).map(({ id }) => id));
    const keptBack = list.fit.filter(({ nominationId }) => kept.has(nominationId));
    const names = keptBack.map(({ name }) => name);
    if (names.length > 0 && read.form.keptReason === "") {
      return {
        outcome: "refused",
        errors: [{ field: "keptReason", problem: "kept-missing", names }],
      };
    }
    const placed = listWithPlaces(opening, candidates, list);
    const noPlaces = placesError(placed);
    if (noPlaces) return { outcome: "refused", errors: [noPlaces] };
    const { opensAt, closesAt, agenda, form } = read;
    const regulations = list.regulations.filter(({ awards }) =>
      candidates.some(({ award }) => awards.includes(award)),
    );
    const session: Session = {
      id: opening.id,
      body: body.kind,
      ...(body.kind === "cluster" && { clusterId: body.cluster.id }),
      ...(leader && { leader: { organisationId: leader.id, province: leader.province } }),
      bodyName: body.kind === "cluster" ? body.cluster.name : voteWords.vi.council,
      seasonId: season.id,
      title: form.title,
      note: form.note,
      ...(agenda.length > 0 && { agenda: [...agenda] }),
      ...cancelledBefore(waiting.earlier, wanted),
      ...(regulations.length > 0 && { regulations }),
      rules: Object.fromEntries(candidates.map(({ award }) => [award, list.rules[award]])),
      ...(keptBack.length > 0 && {
        keptBack: {
          reason: read.form.keptReason,
          nominees: keptBack.map(({ nominationId, name }) => ({ nominationId, name })),
        },
      }),
      electorate: list.electorate.map((voter) => ({
        ...voter,
        recusedFrom: voter.recusedFrom.filter((id) => wanted.has(id)),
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
      openedBy: opening.openedBy,
      version: 0,
    };
    return { outcome: "prepared", session, list };
  };

/** What the minutes tell, and what keeps whoever fears a result from cancelling until it fits. */
const cancelledBefore = (
  earlier: readonly Session[],
  wanted: ReadonlySet<string>,
): Pick<Session, "cancelledBefore"> => {
  const before = earlier.flatMap(({ state, cancelled, title, candidates }) =>
    state === "cancelled" &&
    cancelled?.cast !== undefined &&
    candidates.some(({ nominationId }) => wanted.has(nominationId))
      ? [{ ...cancelled, title }]
      : [],
  );
  return before.length === 0 ? {} : { cancelledBefore: before };
};

/** A form may have been shown before what came since: that goes on the next list by itself. */
const secondsToBeSeen = 3600;

/** What has waited and was not ticked: of whatever could be voted on, whoever opens has to say why. */
const leftOut = (form: SessionForm, { nominations }: Waiting, now: Instant): ListedNomination[] =>
  nominations.filter(
    ({ id, since }) => !form.nominations.includes(id) && since <= after(now, -secondsToBeSeen),
  );

/** What was ticked and cannot be voted on: it no longer waits, or something keeps it off the list. */
const listError = (
  wanted: ReadonlySet<string>,
  { fit, leftOut, electorate }: CheckedList,
): SessionFormError | undefined => {
  const out = leftOut.filter(
    ({ nomination, why }) => wanted.has(nomination.id) && why.kind !== "on-another-list",
  );
  const there = fit.filter(({ nominationId }) => wanted.has(nominationId)).length + out.length;
  if (there !== wanted.size) return { field: "nominations", problem: "not-waiting" };
  if (electorate.length === 0) return { field: "nominations", problem: "no-electorate" };
  if (out.length === 0) return undefined;
  const names = out.map(({ nomination }) => nomination.nominee.name);
  return { field: "nominations", problem: "left-out", names };
};

type PlacedList = Pick<Session, "candidates" | "flagPlaces" | "placesByKind">;

/** A nominee for whom no place is left could only lose, so it is not put to a vote. */
const placesError = ({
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

/** The session's list with its places. The council has no quota, nor has a list without flags. */
const listWithPlaces = (
  { season, body, waiting }: Opening,
  candidates: Session["candidates"],
  { rules }: CheckedList,
): PlacedList => {
  const flag = candidates.find(hasPlaces);
  if (body.kind === "council" || !flag) return { candidates };
  const allianceIds = body.cluster.members;
  const places = placesLeft({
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
