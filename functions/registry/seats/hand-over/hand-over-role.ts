import * as providers from "#functions/adapters/providers.ts";
import { readEmail } from "#functions/platform/forms/typed-values.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type AuthorisedRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import { Seat, type Person, type SeatHolder } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { findOrBuildPerson } from "../../people/find-or-build-person.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { loadApprovalNeed } from "../../second-approval/second-approval.ts";
import { ineligibilityMessages } from "../ineligibility.messages.ts";
import { findRoleIneligibility } from "../ineligibility.rules.ts";
import { followUpOnHandOver, handOverSeat } from "./hand-over-seat.ts";
import { HandOverPage } from "./hand-over.page.tsx";
import { handOverForm } from "./hand-over.rules.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.links,
  providers.mailer,
  providers.mailRecords,
  providers.mode,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.seating,
  providers.sessions,
  providers.taskSources,
];

type HandOverDeps = DepsFrom<typeof dependencies>;

/**
 * Hands a role and its pending work over to a successor, effective today. For a decision-making or voting role, or
 * during the holder's vote, this only creates a proposal, which needs a second approval.
 */
export async function handOverRole(
  deps: HandOverDeps,
  request: AuthorisedRequest<{ role: string; organisation: string }>,
): Promise<Reply> {
  const { pageContext, viewer, seat: administrator, method, params, form } = request;
  const seatParams = { role: params.role, organisationId: params.organisation };
  const { data: seat } = Seat.safeParse(seatParams);
  if (!seat) throw new NotFound("The path does not name a valid seat");

  const [organisation, holders, { needsApproval, duringVote }] = await Promise.all([
    deps.registry.findOrganisation(seat.organisationId),
    deps.registry.listSeatHolders(seat, toLocalDate(deps.clock.now())),
    loadApprovalNeed(deps, seat, viewer.person, form.get("from")),
  ]);
  if (!organisation) throw new NotFound(`Organisation ${seat.organisationId} was not found`);

  const people = holders.map(({ person }) => person);
  const by = { person: viewer.person, seat: administrator };
  const definition = handOverForm(pageContext.language, seat.role, holders, needsApproval);
  const pageProps = {
    seat,
    organisation: organisation.name,
    holders: people,
    ...(needsApproval && (await loadApprovalProps(deps, seat, viewer.person))),
  };
  if (people.length === 0) return htmlReply(pageContext, HandOverPage, { ...pageProps, form: definition.blank() });

  const existingSuccessor = method === "GET" || needsApproval ? undefined : findCompletedHandOver(form, holders);
  const formerHolder = existingSuccessor && (await deps.registry.findPerson(form.get("from") ?? ""));
  if (formerHolder)
    return finishHandOver(deps, {
      seat,
      from: formerHolder,
      next: existingSuccessor,
      by: viewer.person.id,
    });

  return serveForm(request, {
    form: definition,
    defaults: { from: people.length === 1 ? people[0]?.id : undefined },
    render: (state) => HandOverPage({ ...pageProps, form: state }),
    save: async (values, posted) => {
      const { from: holding, signsAs, reason = "" } = values;
      const next = await findOrBuildPerson(deps, values);
      const target = { organisation, roles: [seat.role] };
      const successorSeats = await deps.registry.listSeatsByPerson(next.id, toLocalDate(deps.clock.now()));
      const ineligibility = findRoleIneligibility(next, values.name, successorSeats, target);
      if (ineligibility) {
        const explain = ineligibilityMessages[pageContext.language][ineligibility.reason];
        return { errors: { email: explain(ineligibility.name) } };
      }

      if (needsApproval) {
        const formVersion = form.get("shown") ?? "";
        const proposalInput = {
          by,
          seat,
          leaving: holding.person,
          next,
          signsAs,
          reason,
          formVersion,
          duringVote,
        };
        const proposed = await proposeChange(deps, proposalInput);
        return proposed.outcome === "proposed"
          ? `${routes.registry()}?proposed=${proposed.proposal.id}#proposals`
          : htmlReply(pageContext, HandOverPage, { ...pageProps, form: posted, approvers: [] }, 409);
      }

      const givenBy = [viewer.person.id];
      const occasion = idempotencyKeyFor(deps, seat, holding.person, next);
      const audit = { actor: actorFromSeat(administrator), givenBy, occasion };
      await handOverSeat(deps, { holding, next, signsAs, ...audit });
      return finishHandOver(deps, { seat, from: holding.person, next, by: viewer.person.id });
    },
  });
}

/**
 * Loads the names of a seat's possible second approvers and the seat log version that identifies this rendering of the
 * form.
 */
async function loadApprovalProps(
  deps: Pick<Deps, "clock" | "registry" | "seatChanges">,
  seat: Seat,
  { id: personId, name, email }: Person,
) {
  const [approvers, { version }] = await Promise.all([
    findSecondApprovers(deps, { seat, by: { personId, name, email } }),
    deps.seatChanges.getLogHead(),
  ]);
  return { approvers: approvers.map(({ person }) => person.name), formVersion: String(version) };
}

async function finishHandOver(
  deps: HandOverDeps,
  handOver: Omit<Parameters<typeof followUpOnHandOver>[1], "occasion">,
): Promise<Reply> {
  const { seat, from, next } = handOver;
  const occasion = idempotencyKeyFor(deps, seat, from, next);
  const { asked, left } = await followUpOnHandOver(deps, { ...handOver, occasion });
  return seeOther(`${routes.registry()}?to=${next.id}&asked=${asked}&left=${left}`);
}

function idempotencyKeyFor(
  { clock, hasher }: Pick<Deps, "clock" | "hasher">,
  { role, organisationId }: Seat,
  from: Person,
  next: Person,
): string {
  const parts = [role, organisationId, from.id, next.id, toLocalDate(clock.now())];
  return hasher(JSON.stringify(parts)).slice(0, 16);
}

/**
 * Detects a resubmitted form: returns the successor if they already hold the role, not as a stand-in, and the outgoing
 * holder no longer does.
 */
function findCompletedHandOver(form: URLSearchParams, holders: readonly SeatHolder[]): Person | undefined {
  const typed = readEmail(form.get("email") ?? "");
  return typed.kind !== "value" || holders.some(({ person }) => person.id === form.get("from"))
    ? undefined
    : holders.find(({ person, role }) => !role.isStandIn && person.email.toLowerCase() === typed.value)?.person;
}

export const handler = page({
  name: "hand-over-role",
  for: audiences.administrators,
  run: inject(dependencies, handOverRole),
});
