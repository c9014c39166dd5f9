import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { addSeconds, toLocalDate, secondsBetween } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { selectListRules } from "../contested-list.rules.ts";
import { loadEarlyVote } from "../early/load-early-vote.ts";
import { toMeeting, validateAttendees } from "../meeting-form.rules.ts";
import type { SessionBody } from "../session-body.rules.ts";
import type { WaitingListWithHistory } from "../session-nominations.ts";
import { voteMessages } from "../votes.messages.ts";
import { type SessionEligibility, checkSessionEligibility } from "./check-session-eligibility.ts";
import { validatePlaces, withFlagPlaces } from "./list-places.rules.ts";
import { describeMatter } from "./matter.rules.ts";
import { parseSessionForm, type SessionForm, type SessionFormError } from "./session-form.rules.ts";

/** The input for opening a session. `id` comes from the form and makes resubmission idempotent. */
export type OpenSessionInput = {
  readonly id: Id;
  readonly season: Season;
  readonly body: SessionBody;
  readonly waiting: WaitingListWithHistory;
  readonly openedBy: string;
  readonly form: SessionForm;
};

/** The session that would be opened, with the eligibility of all waiting nominations, or the validation errors. */
export type PrepareSessionResult =
  | { readonly outcome: "prepared"; readonly session: Session; readonly list: SessionEligibility }
  | { readonly outcome: "refused"; readonly errors: readonly SessionFormError[] };

/** Validates the form and builds a session with its list, electorate and rules. Writes nothing. */
export async function prepareSession(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  input: OpenSessionInput,
): Promise<PrepareSessionResult> {
  const { season, body, waiting } = input;
  const now = deps.clock.now();
  const parsed = parseSessionForm(input.form, now);
  if (parsed.outcome === "incomplete") return { outcome: "refused", errors: parsed.errors };
  const list = await checkSessionEligibility(deps, season, body, waiting, {
    day: toLocalDate(parsed.opensAt),
    selectedIds: parsed.form.nominations,
  });
  // The leading organisation usually has a voter, so it is already in the request cache.
  const leader = body.kind === "cluster" ? await deps.registry.findOrganisation(body.cluster.leader) : undefined;
  const selectedIds = new Set(parsed.form.nominations);
  const candidates = list.eligible.filter(({ nominationId }) => selectedIds.has(nominationId));
  const selectionError = validateSelection(selectedIds, list);
  const errors = [...(selectionError ? [selectionError] : []), ...validateAttendees(parsed.form, list.electorate)];
  if (errors.length > 0) return { outcome: "refused", errors };

  const deferredIds = new Set(listUnselected(input.form, waiting, now).map(({ id }) => id));
  const keptBack = list.eligible.filter(({ nominationId }) => deferredIds.has(nominationId));
  const names = keptBack.map(labelNominee);
  if (names.length > 0 && parsed.form.keptReason === "") {
    return {
      outcome: "refused",
      errors: [{ field: "keptReason", problem: "kept-missing", names }],
    };
  }
  const placed = withFlagPlaces(input, candidates, list.rules);
  const noPlaces = validatePlaces(placed, season);
  if (noPlaces) return { outcome: "refused", errors: [noPlaces] };
  const { opensAt, closesAt, agenda, form } = parsed;
  const regulations = list.regulations.filter(({ awards }) => candidates.some(({ award }) => awards.includes(award)));
  const listedIds = candidates.map(({ nominationId }) => nominationId);
  const hasPlaces = body.kind === "cluster" && placed.flagPlaces !== undefined;
  const early = hasPlaces && (await loadEarlyVote(deps, { season, cluster: body.cluster, listedIds, waiting }));
  const session: Session = {
    id: input.id,
    body: body.kind,
    ...(body.kind === "cluster" && { clusterId: body.cluster.id }),
    ...(season.allianceId !== undefined && { allianceId: season.allianceId }),
    ...(leader && { leader: { organisationId: leader.id, province: leader.province } }),
    bodyName: body.kind === "cluster" ? body.cluster.name : voteMessages.vi.council,
    seasonId: season.id,
    title: form.title,
    matter: describeMatter(body.kind, season, candidates, toLocalDate(opensAt)),
    ...programmeFields(form, agenda),
    ...findEarlierCancellations(waiting.earlier, selectedIds),
    ...(regulations.length > 0 && { regulations }),
    rules: selectListRules(placed, list.rules, regulations),
    ...(keptBack.length > 0 && {
      keptBack: {
        reason: parsed.form.keptReason,
        nominees: keptBack.map((one) => ({
          nominationId: one.nominationId,
          name: labelNominee(one),
        })),
      },
    }),
    electorate: list.electorate.map((voter) => ({
      ...voter,
      recusedFrom: voter.recusedFrom.filter((id) => selectedIds.has(id)),
    })),
    ...(list.unrepresented.length > 0 && { unrepresentedCount: list.unrepresented.length }),
    ...placed,
    ...(hasPlaces && { listedIds }),
    ...(early && { early }),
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
}

function programmeFields(form: SessionForm, agenda: readonly string[]): Pick<Session, "note" | "agenda" | "meeting"> {
  const meeting = toMeeting(form);
  return {
    note: form.note,
    ...(agenda.length > 0 && { agenda: [...agenda] }),
    ...(meeting && { meeting }),
  };
}

/**
 * Lists earlier sessions on any of the same nominees that were cancelled after ballots were cast. The minutes report
 * them, and they prevent cancelling repeatedly to avoid a result.
 */
function findEarlierCancellations(
  earlier: readonly Session[],
  selectedIds: ReadonlySet<string>,
): Pick<Session, "cancelledBefore"> {
  const cancellations = earlier.flatMap(({ state, cancelled, title, candidates }) =>
    state === "cancelled" &&
    cancelled?.cast !== undefined &&
    candidates.some(({ nominationId }) => selectedIds.has(nominationId))
      ? [{ ...cancelled, title }]
      : [],
  );
  return cancellations.length === 0 ? {} : { cancelledBefore: cancellations };
}

/** Nominations newer than this may have arrived after the form was shown, so omitting them needs no reason. */
const newNominationGraceSeconds = 3600;

/**
 * Returns the waiting nominations that were not selected. The opener must give a reason for those that are eligible.
 */
export const listUnselected = (
  form: SessionForm,
  { nominations }: WaitingListWithHistory,
  now: Instant,
): ListedNomination[] =>
  nominations.filter(
    ({ id, since }) => !form.nominations.includes(id) && since <= addSeconds(now, -newNominationGraceSeconds),
  );

/** Returns an error if a selected nomination is no longer waiting or is ineligible, or if the electorate is empty. */
function validateSelection(
  selectedIds: ReadonlySet<string>,
  { eligible, ineligible, electorate }: SessionEligibility,
): SessionFormError | undefined {
  const selectedIneligible = ineligible.filter(
    ({ nomination, why }) => selectedIds.has(nomination.id) && why.kind !== "on-another-list",
  );
  const waitingCount =
    eligible.filter(({ nominationId }) => selectedIds.has(nominationId)).length + selectedIneligible.length;
  if (waitingCount !== selectedIds.size) return { field: "nominations", problem: "not-waiting" };
  if (electorate.length === 0) return { field: "nominations", problem: "no-electorate" };
  if (selectedIneligible.length === 0) return undefined;
  const names = selectedIneligible.map(({ nomination }) => nomination.nominee.name);
  return { field: "nominations", problem: "left-out", names };
}
