import { type AwardCode, isNationalAward } from "../catalogue/awards.ts";
import { nationalAllianceId } from "../catalogue/national-alliance.ts";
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
