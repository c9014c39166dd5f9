import { loadAwaitingScore } from "#functions/nominations/scores/correction/load-correction.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Instant } from "#schemas/primitives.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { loadEarlyVote } from "../early/load-early-vote.ts";
import { validateAttendees } from "../meeting/meeting-form.rules.ts";
import type { WaitingListWithHistory } from "../session-nominations.ts";
import { buildSession, type OpenSessionInput, type Selection, type VotingList } from "./build-session.ts";
import { type SessionEligibility, checkSessionEligibility } from "./check-session-eligibility.ts";
import { validatePlaces, withFlagPlaces } from "./list-places.rules.ts";
import { parseSessionForm, type SessionForm, type SessionFormError } from "./session-form.rules.ts";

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

  const eligibility = await checkSessionEligibility(deps, season, body, waiting, {
    day: toLocalDate(parsed.opensAt),
    selectedIds: parsed.form.nominations,
  });
  // The leading organisation usually has a voter, so it is already in the request cache.
  const leader = body.kind === "cluster" ? await deps.registry.findOrganisation(body.cluster.leader) : undefined;

  const selection = selectCandidates(input, eligibility, now);
  const errors = validateForm(parsed.form, selection, eligibility);
  if (errors.length > 0) return { outcome: "refused", errors };

  const placed = withFlagPlaces(input, selection.candidates, eligibility.rules);
  const placesError = validatePlaces(placed, season);
  if (placesError) return { outcome: "refused", errors: [placesError] };

  const earlyVote = placed.flagPlaces === undefined ? {} : await loadEarlyVoteFields(deps, input, selection);
  const session = buildSession(input, parsed, { ...selection, eligibility, placed, earlyVote }, leader, now);
  return { outcome: "prepared", session, list: eligibility };
}

/** A bloc waits for every correction of a score, also of a nominee that it would keep back. */
export async function validateScores(
  deps: Pick<Deps, "nominations">,
  { nominations }: WaitingListWithHistory,
): Promise<SessionFormError[]> {
  const names = (await loadAwaitingScore(deps, nominations)).map(({ nominee }) => nominee.name);
  return names.length > 0 ? [{ field: "nominations", problem: "score-waits", names }] : [];
}

function selectCandidates(
  { form, waiting }: OpenSessionInput,
  { eligible }: SessionEligibility,
  now: Instant,
): Selection {
  const selectedIds = new Set(form.nominations);
  const unselectedIds = new Set(listUnselected(form, waiting, now).map(({ id }) => id));
  return {
    selectedIds,
    candidates: eligible.filter(({ nominationId }) => selectedIds.has(nominationId)),
    keptBack: eligible.filter(({ nominationId }) => unselectedIds.has(nominationId)),
  };
}

/** Asks why nominations are kept back only once the list and the attendees are valid. */
function validateForm(form: SessionForm, selection: Selection, eligibility: SessionEligibility): SessionFormError[] {
  const selectionError = validateSelection(selection, eligibility);
  const errors = [...(selectionError ? [selectionError] : []), ...validateAttendees(form, eligibility.electorate)];
  if (errors.length > 0) return errors;

  const { keptBack } = selection;
  const lacksReason = keptBack.length > 0 && form.keptReason === "";
  return lacksReason ? [{ field: "keptReason", problem: "kept-missing", names: keptBack.map(labelNominee) }] : [];
}

/** Returns an error if a selected nomination is no longer waiting or is ineligible, or if the electorate is empty. */
function validateSelection(
  { selectedIds, candidates }: Selection,
  { ineligible, electorate }: SessionEligibility,
): SessionFormError | undefined {
  const selectedIneligible = ineligible.filter(
    ({ nomination, why }) => selectedIds.has(nomination.id) && why.kind !== "on-another-list",
  );
  const areAllWaiting = candidates.length + selectedIneligible.length === selectedIds.size;
  if (!areAllWaiting) return { field: "nominations", problem: "not-waiting" };
  if (electorate.length === 0) return { field: "nominations", problem: "no-electorate" };
  if (selectedIneligible.length === 0) return undefined;

  const names = selectedIneligible.map(({ nomination }) => nomination.nominee.name);
  return { field: "nominations", problem: "left-out", names };
}

/** Finds out whether a cluster or bloc votes on its places before all rivals for them have arrived. */
async function loadEarlyVoteFields(
  deps: Pick<Deps, "clock" | "nominations">,
  { season, body, waiting }: OpenSessionInput,
  { candidates }: Selection,
): Promise<VotingList["earlyVote"]> {
  if (body.kind !== "cluster") return {};

  const listedIds = candidates.map(({ nominationId }) => nominationId);
  const early = await loadEarlyVote(deps, { season, cluster: body.cluster, listedIds, waiting });
  return early ? { early } : {};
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
