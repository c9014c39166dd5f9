import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { IllegalMove, NotFound } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import type { SeatHolder } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { dayBefore, toLocalDate } from "#schemas/values/dates.ts";
import { seatKey } from "#schemas/work/obligation.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { proposedPath } from "../../second-approval/proposed-path.rules.ts";
import { loadApprovalNeed } from "../../second-approval/second-approval.ts";
import { endSeat } from "../end-role/end-seat.ts";
import { loadStandIns } from "./load-stand-ins.ts";
import { standInMessages } from "./stand-in.messages.ts";
import {
  type CoveredSeat,
  describeAbsence,
  listCoveredSeats,
  parseSeatOfTermKey,
  toTermKey,
} from "./stand-in.rules.ts";

type EndDeps = Parameters<typeof endSeat>[0] &
  Parameters<typeof proposeChange>[0] &
  Parameters<typeof loadApprovalNeed>[0];

/** A seat whose stand-ins the viewer may end, and the page that lists them for her. */
type ManagedSeat = CoveredSeat & { readonly endedPath: string };

/**
 * Ends the stand-in's term that the pressed button names, at once and also before it has begun. `nobody` means that it
 * needs a second approval, which nobody can give.
 */
export async function endStandIn(deps: EndDeps, request: SignedInRequest): Promise<Reply | "nobody"> {
  const { pageContext, viewer, form } = request;
  const termKey = form.get("end") ?? "";
  const seat = findManagedSeat(viewer, termKey);
  if (!seat) throw new NotFound("The stand-in's seat is not one of the viewer's");

  const standIns = await loadStandIns(deps, seat);
  const holding = standIns.find(({ role }) => toTermKey(role) === termKey);
  if (!holding) {
    // A term from the same first day replaces the one on the button, and must not be reported as ended.
    const isReplaced = standIns.some(({ role }) => termKey.startsWith(toTermKey({ ...role, until: undefined })));
    return answerSettled(pageContext, seat.endedPath, { isRepeat: !isReplaced });
  }
  return endOrPropose(deps, request, seat, holding);
}

/** An administrator names stand-ins for few seats, but ends those of any. */
function findManagedSeat(viewer: Viewer, termKey: string): ManagedSeat | undefined {
  const seat = parseSeatOfTermKey(termKey);
  if (!seat) return undefined;

  const covered = listCoveredSeats(viewer.seats).find((one) => seatKey(one) === seatKey(seat));
  if (covered) return { ...covered, endedPath: `${routes.standIn()}?said=ended` };

  const actingSeat = findViewerSeat(viewer, ["administrator"]);
  const endedPath = `${routes.registryOrganisation(seat.organisationId)}?said=ended`;
  return actingSeat && { ...seat, actingSeat, endedPath };
}

async function endOrPropose(
  deps: EndDeps,
  { viewer }: SignedInRequest,
  { actingSeat, endedPath, ...seat }: ManagedSeat,
  holding: SeatHolder,
): Promise<Reply | "nobody"> {
  const { person, role } = holding;
  const until = dayBefore(toLocalDate(deps.clock.now()));
  const reason = standInMessages.vi.endReason(describeAbsence(role, "vi"));
  const { needsApproval, duringVote } = await loadApprovalNeed(deps, seat, viewer.person, person.id);

  if (needsApproval) {
    const proposed = await proposeChange(deps, {
      by: { person: viewer.person, seat: actingSeat },
      seat,
      leaving: person,
      next: person,
      signsAs: undefined,
      reason,
      formVersion: until,
      ends: until,
      endsTermFrom: role.from,
      duringVote,
    });
    return proposed.outcome === "proposed" ? seeOther(proposedPath(viewer, proposed.proposal)) : "nobody";
  }

  try {
    await endSeat(deps, { holding, until, reason, actor: actorFromSeat(actingSeat) });
  } catch (error) {
    // The other half of a double click has ended it.
    if (!(error instanceof IllegalMove)) throw error;
  }
  return seeOther(endedPath);
}
