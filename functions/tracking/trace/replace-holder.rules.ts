import { withRemedyOrigin } from "#functions/platform/pure/list-filter.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { mayDeskAppoint } from "#functions/work/stalls/remedies.rules.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { traceMessages } from "./trace.messages.ts";
import type { Trace } from "./trace.rules.ts";

type Replacement = { readonly text: string; readonly href?: string };

/**
 * Leads to the page that replaces a holder who has left, or says who can. The system cannot tell a leaver from a slow
 * holder, so this is never the trace's button.
 */
export function offerReplacement(
  { allianceId }: Pick<Nomination, "allianceId">,
  { seat, people, waitsFor, stall, isHolder }: Trace,
  pageContext: PageContext,
): Replacement[] {
  const waitsForVoters = waitsFor === "ballots" || waitsFor === "result";
  if (!seat || people.length === 0 || waitsForVoters || (isHolder && people.length === 1)) return [];

  const { viewer, language } = pageContext;
  const messages = traceMessages[language].replace;
  if (findViewerSeat(viewer, ["administrator"])) {
    const href = withRemedyOrigin(routes.registryRole(seat.organisationId, seat.role), pageContext);
    return [{ text: messages.handOver, href }];
  }

  const isDesk = findDeskSeat(viewer) !== undefined;
  const managesUnits = isDesk || findViewerSeat(viewer, ["reviewer"], allianceId) !== undefined;
  if (managesUnits && mayDeskAppoint(seat, allianceId))
    return [{ text: messages.unitPeople, href: `${routes.registryOrganisation(seat.organisationId)}#people` }];

  const isSilent = stall?.kind === "overdue" || stall?.mail === "bounced";
  return isDesk && isSilent ? [{ text: messages.byAdministrator }] : [];
}
