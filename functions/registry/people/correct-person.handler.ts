import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { Forbidden, NotFound, StaleWrite } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { findRemedyReturn } from "#functions/platform/remedies/remedy-return.rules.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { findVoteAsDeputy, findOpenVote } from "#functions/votes/seats/open-ballots.ts";
import { needsAdministratorToCorrect } from "#functions/who-may-act/person-correction.rules.ts";
import { findSecondApprovers } from "#functions/who-may-act/second-approvers.ts";
import type { Person, PersonRole, SeatHolder } from "#schemas/registry/registry.ts";
import type { OpenVote } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isSameAddress } from "#schemas/rules/registry/address.rules.ts";
import { findMostGuardedSeat } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { isVacatedAddress } from "#schemas/values/vacated-address.ts";
import { assertUnchanged } from "../assert-unchanged.ts";
import { loadManagedOrganisation } from "../organisations/managed-provinces.ts";
import { seatChangeDependencies } from "../seats/seat-change-deps.ts";
import { proposeChange } from "../second-approval/propose-change.ts";
import { proposedPath } from "../second-approval/proposed-path.rules.ts";
import { needsSecondApproval } from "../second-approval/second-approval.ts";
import { followUpOnCorrection, refreshCorrectedWork, saveCorrection } from "./correct-record.ts";
import { correctPersonMessages } from "./correct.messages.ts";
import { CorrectPersonPage } from "./correct.page.tsx";
import { correctionForm } from "./correct.rules.ts";
import { wouldLoseSecondPerson } from "./last-second-person.ts";
import type { PersonCorrection } from "./people.mails.ts";

const dependencies = [...seatChangeDependencies, providers.seating];

type CorrectPersonDeps = DepsFrom<typeof dependencies>;

/**
 * Corrects a person's name or email address. Access to the mailbox is enough to sign or vote, so for holders of such
 * roles, and for anyone who votes in an open session, the change needs a second approval, once an approver exists.
 */
export function correctPerson(deps: CorrectPersonDeps, request: SignedInRequest<{ person: string }>): Promise<Reply> {
  const { pageContext, viewer, params, form } = request;
  return retryOnConflict(async () => {
    const { registry } = deps;
    const id = params.person;
    const [person, seats, { version }] = await Promise.all([
      registry.findPerson(id),
      registry.listCurrentAndFutureSeats(id, toLocalDate(deps.clock.now())),
      deps.seatChanges.getLogHead(),
    ]);
    if (!person) throw new NotFound(`Person ${id} was not found`);
    const [actingSeat, guarded] = await Promise.all([
      requireManagerSeat(deps, viewer, seats),
      findGuardedSeat(deps, viewer, person, seats),
    ]);
    const pageProps = {
      seats,
      canHandOver: actingSeat.role === "administrator",
      losesSecondPerson: await wouldLoseSecondPerson(deps, viewer.person, person, seats),
      name: person.name,
      approvers: guarded?.approvers ?? [],
      hasLeftMailbox: isVacatedAddress(person.email),
      values: {
        was: form.get("was") ?? person.email,
        shown: form.get("shown") ?? String(version),
      },
    };
    const { firstName, errors } = correctPersonMessages[pageContext.language];
    // The first administrator's name is their email address until they enter one.
    const unnamed = person.name === person.email;
    const stored = {
      name: unnamed ? "" : person.name,
      email: isVacatedAddress(person.email) ? "" : person.email,
      phone: person.phone ?? "",
    };
    return serveForm(request, {
      form: correctionForm(pageContext.language),
      stored,
      defaults: { reason: unnamed ? firstName : "" },
      render: (state) => CorrectPersonPage({ ...pageProps, form: state }),
      save: async ({ name, email, reason, phone = "" }) => {
        const corrected = { id: person.id, name, email };
        const emailOwner = await registry.findPersonByEmail(corrected.email);
        if (emailOwner && emailOwner.id !== person.id)
          return { errors: { email: errors.taken(pageProps.canHandOver) } };

        // A request without the field must not clear the number.
        const phoneChange = form.has("phone") && phone !== stored.phone ? { personId: id, phone } : undefined;
        const isUnchanged = corrected.name === person.name && corrected.email === person.email;
        const isAddressKept = corrected.email === person.email;
        if (guarded && !(guarded.isAddressOnly ? isAddressKept : isUnchanged)) {
          const proposed = await proposeChange(deps, {
            by: { person: viewer.person, seat: actingSeat },
            seat: guarded.seat,
            leaving: person,
            next: corrected,
            signsAs: undefined,
            reason,
            formVersion: pageProps.values.shown,
            corrects: { name: person.name, email: person.email },
            duringVote: guarded.duringVote,
            phoneChange,
          });
          if (proposed.outcome !== "proposed") return { errors: { email: errors.nobody } };
          return findRemedyReturn(pageContext, "proposed") ?? proposedPath(viewer, proposed.proposal);
        }
        const isOwn = person.id === viewer.person.id;
        if (isOwn && corrected.email !== person.email) return { errors: { email: errors.own } };
        const idempotencyParts = [corrected, pageProps.values.was, reason, pageProps.values.shown];
        const correction = {
          was: isUnchanged ? { ...person, email: pageProps.values.was } : person,
          now: corrected,
          reason,
          by: viewer.person.name,
          occasion: deps.hasher(JSON.stringify(idempotencyParts)).slice(0, 16),
        };
        // A resubmitted form skips the write, and so queues no email.
        if (!isUnchanged) {
          const precondition = async () => {
            await assertUnchanged(person, () => registry.findPerson(id))();
            await assertUnguarded(deps, viewer, person, isAddressKept);
          };
          await saveCorrection(deps, correction, {
            actor: actorFromSeat(actingSeat),
            precondition,
            phoneChange,
          });
          await followUpOnCorrection(deps, correction);
        } else {
          if (phoneChange) await registry.savePhone(id, phone);
          await refreshCorrectedWork(deps, correction);
        }
        return chooseNextPath(request, seats, nameCorrection(correction));
      },
    });
  });
}

function nameCorrection({ was, now }: PersonCorrection): "corrected" | "phone" | "renamed" {
  if (!isSameAddress(was.email, now.email)) return "corrected";
  return was.name === now.name && was.email === now.email ? "phone" : "renamed";
}

function chooseNextPath({ pageContext, viewer }: SignedInRequest, seats: readonly PersonRole[], said: string): string {
  const registryPath = findDeskSeat(viewer)
    ? `${routes.registry()}?said=${said}`
    : `${routes.registryOrganisation(seats[0]?.organisationId ?? "")}?said=kept`;
  return findRemedyReturn(pageContext, "corrected") ?? registryPath;
}

/**
 * Returns the seat that authorises the viewer to correct a person, or throws. An administrator may correct anyone; the
 * desk and reviewers only officers of the units they manage.
 */
async function requireManagerSeat(
  deps: CorrectPersonDeps,
  viewer: Viewer,
  seats: readonly PersonRole[],
): Promise<PersonRole> {
  const administrator = findViewerSeat(viewer, ["administrator"]);
  if (administrator) return administrator;
  const managerSeat = findViewerSeat(viewer, ["desk", "reviewer"]);
  if (!managerSeat || needsAdministratorToCorrect(seats))
    throw new Forbidden("Only an administrator may correct this person");
  for (const { organisationId } of seats) await loadManagedOrganisation(deps, viewer, organisationId);
  return managerSeat;
}

/** Stops a correction without approval when the person has gained a guarded seat or a ballot during the request. */
async function assertUnguarded(
  deps: CorrectPersonDeps,
  viewer: Viewer,
  person: Person,
  isAddressKept: boolean,
): Promise<void> {
  const seats = await deps.registry.listCurrentAndFutureSeats(person.id, toLocalDate(deps.clock.now()));
  const guarded = await findGuardedSeat(deps, viewer, person, seats);
  if (guarded && !(guarded.isAddressOnly && isAddressKept))
    throw new StaleWrite(`The seats of ${person.id} changed during the correction`);
}

/** Why a correction needs a second approval, and the names of the possible approvers. */
type Guard = {
  readonly seat: PersonRole;
  readonly approvers: readonly string[];
  readonly duringVote: OpenVote | undefined;
  /** Only the open vote calls for approval, and a name gives no access to a ballot. */
  readonly isAddressOnly: boolean;
};

async function findGuardedSeat(
  deps: CorrectPersonDeps,
  { person: { id: personId, name, email } }: Viewer,
  corrects: Person,
  seats: readonly PersonRole[],
): Promise<Guard | undefined> {
  const guarded = findMostGuardedSeat(seats);
  const [isGuarded, voting] = await Promise.all([
    guarded !== undefined && needsSecondApproval(deps, guarded, { id: personId }),
    findVotingSeat(deps, corrects, seats),
  ]);
  const seat = guarded ?? voting?.seat;
  if (!seat || (!isGuarded && !voting)) return undefined;
  const by = { personId, name, email };
  const approvers = await findSecondApprovers(deps, { seat, by, from: corrects.id, corrects });
  return {
    seat,
    approvers: approvers.map(holderName),
    duringVote: voting?.vote,
    isAddressOnly: !isGuarded,
  };
}

/** Finds a seat in which the person votes in an open session. A deputy has none, so any will do. */
async function findVotingSeat(
  deps: CorrectPersonDeps,
  person: Person,
  seats: readonly PersonRole[],
): Promise<{ readonly seat: PersonRole; readonly vote: OpenVote } | undefined> {
  const [asDeputy, ...perSeat] = await Promise.all([
    findVoteAsDeputy(deps, person),
    ...seats.map(async (seat) => {
      const vote = await findOpenVote(deps, seat, person.id);
      return vote ? [{ seat, vote }] : [];
    }),
  ]);
  const [first] = seats;
  return perSeat.flat().at(0) ?? (first && asDeputy && { seat: first, vote: asDeputy });
}

const holderName = ({ person }: SeatHolder): string => person.name;

export const handler = page({
  name: "correct-person",
  for: audiences.provinceManagers,
  run: inject(dependencies, correctPerson),
});
