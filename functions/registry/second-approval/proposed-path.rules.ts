import type { SeatProposal } from "../../../schemas/registry/seat-change.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { findDeskSeat } from "../../platform/pure/permissions.ts";

/** The page that confirms a proposal to its proposer. A reviewer cannot open the list of proposals. */
export const proposedPath = (viewer: Viewer, { id, seat }: SeatProposal): string =>
  findDeskSeat(viewer)
    ? `${routes.registry()}?proposed=${id}#proposals`
    : `${routes.registryOrganisation(seat.organisationId)}?said=proposed`;
