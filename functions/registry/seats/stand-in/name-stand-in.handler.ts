import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { keepListFilter } from "#functions/platform/pure/list-filter.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { stallDependencies } from "#functions/work/stalls/record-stalls.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isDecidingRole } from "#schemas/rules/registry/seat-log.rules.ts";
import { isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { appointPath, seatKey } from "#schemas/work/obligation.ts";
import { loadRegisteredName } from "../../people/load-registered-name.ts";
import { registryMessages } from "../../registry.messages.ts";
import { proposedPath } from "../../second-approval/proposed-path.rules.ts";
import { seatChangeDependencies } from "../seat-change-deps.ts";
import { appointStandIn } from "./appoint-stand-in.ts";
import { endStandIn } from "./end-stand-in.ts";
import { loadStandIns, loadWaitingProposals } from "./load-stand-ins.ts";
import { standInMessages } from "./stand-in.messages.ts";
import { type ListedStandIn, StandInPage } from "./stand-in.page.tsx";
import { type CoveredSeat, listCoveredSeats, standInForm } from "./stand-in.rules.ts";

const dependencies = [...stallDependencies, ...seatChangeDependencies];

type StandInDeps = DepsFrom<typeof dependencies>;

/**
 * Names a stand-in, who holds a seat beside its holder for the dates of an absence, or ends her term. A deciding seat
 * needs a second approval. Submitting the form twice names one stand-in.
 */
export async function nameStandIn(deps: StandInDeps, request: SignedInRequest): Promise<Reply> {
  const { pageContext, viewer, query } = request;
  const isEnding = request.method === "POST" && request.form.has("end");
  const ending = isEnding ? await endStandIn(deps, request) : undefined;
  if (typeof ending === "object") return ending;

  const { language } = pageContext;
  const today = toLocalDate(deps.clock.now());
  const seats = listCoveredSeats(viewer.seats);
  const needsApproval = seats.some(({ role }) => isDecidingRole(role));
  const [described, proposals] = await Promise.all([
    mapInBatches(seats, (seat) => describeSeat(deps, seat, language, today)),
    loadWaitingProposals(deps, seats),
  ]);

  // An email may ask for a stand-in for a seat that nobody holds.
  const vacant = described.find((seat) => seat.isVacant && seatKey(seat) === query.get("seat"));
  if (vacant && request.method === "GET")
    return seeOther(keepListFilter(appointPath(vacant.organisationId, vacant.role), pageContext));

  const props = {
    hasSeats: seats.length > 0,
    needsApproval,
    votes: viewer.seats.some(({ role }) => role === "cluster-voter" || role.startsWith("council-")),
    current: described.flatMap(({ standIns }) => standIns).map((standIn) => withProposedEnd(standIn, proposals)),
    proposals: proposals.filter((proposal) => isOwnNaming(proposal, viewer.person)),
    said: (["ended", "named"] as const).find((said) => said === query.get("said")),
  };
  const form = standInForm(language, described, today);
  if (ending === "nobody")
    return htmlReply(pageContext, StandInPage, { ...props, form: form.blank(), lacksApprover: true }, 409);

  const [onlySeat] = seats.length === 1 ? seats : [];
  return serveForm(request, {
    form,
    defaults: { seat: query.get("seat") ?? (onlySeat && seatKey(onlySeat)) },
    loadKnown: () => loadRegisteredName(deps, request.form),
    render: (state) => StandInPage({ ...props, form: state }),
    save: async ({ seat, ...values }) => {
      const outcome = await retryOnConflict(() => appointStandIn(deps, viewer.person, seat, values));
      if (outcome === "done") return findRemedyReturn(pageContext, "standIn") ?? `${routes.standIn()}?said=named`;
      if (typeof outcome === "object")
        return findRemedyReturn(pageContext, "proposed") ?? proposedPath(viewer, outcome);

      const message = standInMessages[language].errors[outcome];
      return { errors: outcome === "term" ? { until: message } : { email: message } };
    },
  });
}

/** Loads a seat's label and its current and future stand-ins. */
async function describeSeat(deps: StandInDeps, seat: CoveredSeat, language: Language, today: LocalDate) {
  const [organisation, allTerms, holders] = await Promise.all([
    deps.registry.findOrganisation(seat.organisationId),
    deps.registry.listSeatsByOrganisation(seat.organisationId),
    loadStandIns(deps, seat),
  ]);

  const label = `${registryMessages[language].roleNames[seat.role]}, ${organisation?.name ?? ""}`;
  const standIns = holders.map((holder) => ({ ...holder, seatLabel: label }));
  const isVacant = !allTerms.some((term) => term.role === seat.role && isInForce(term, today));
  return { ...seat, label, standIns, isVacant };
}

const isOwnNaming = ({ by, standsIn }: Proposal, proposer: Person): boolean =>
  standsIn !== undefined && by.personId === proposer.id;

function withProposedEnd(standIn: Omit<ListedStandIn, "isEndProposed">, proposals: readonly Proposal[]): ListedStandIn {
  const { role } = standIn;
  const isEndProposed = proposals.some(
    ({ seat, from, endsTermFrom }) =>
      seatKey(seat) === seatKey(role) && from === role.personId && endsTermFrom === role.from,
  );
  return { ...standIn, isEndProposed };
}

export const handler = page({
  name: "name-stand-in",
  for: "anyone-signed-in",
  run: inject(dependencies, nameStandIn),
});
