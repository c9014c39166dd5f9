import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";

/** The page that confirms a proposal to its proposer. Only the desk and administrators can open the list of proposals. */
export const proposedPath = (viewer: Viewer, { id }: Pick<Proposal, "id">): string =>
  findDeskSeat(viewer) ? `${routes.registry()}?proposed=${id}#proposals` : routes.registryProposal(id);
