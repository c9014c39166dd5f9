import { type AwardCode, isNationalAward } from "../catalogue/awards.ts";
import { nationalAllianceId } from "../catalogue/national-alliance.ts";
import type { Nomination } from "../nominations/nomination.ts";
import type { Seat } from "../registry/registry.ts";

type Placed = { readonly award: AwardCode; readonly allianceId: string };

/** Whether a nomination belongs to a province's own season, and so never to the national desk. */
export const isProvincial = ({ award, allianceId }: Placed): boolean =>
  !isNationalAward(award) && allianceId !== nationalAllianceId;

/** Returns the seat that sends a nomination to its grantor. */
export const dispatchSeat = (nomination: Placed): Seat =>
  isProvincial(nomination)
    ? { role: "reviewer", organisationId: nomination.allianceId }
    : { role: "desk", organisationId: nationalAllianceId };

/** Whether a nomination waits for the submission that sends it to its grantor. */
export const awaitsDispatch = ({
  state,
  route,
  current,
}: Pick<Nomination, "current" | "route" | "state">): boolean =>
  state === "in-stage" && route[current]?.name === "dispatch";
