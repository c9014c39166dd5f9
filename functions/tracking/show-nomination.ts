import * as providers from "../adapters/providers.ts";
import type { DepsFrom } from "../platform/inject.ts";
import type { SignedInRequest } from "../platform/page.ts";
import {
  findDeskSeat,
  findOwnerSeat,
  findViewerSeat,
  findWriterSeat,
} from "../platform/pure/permissions.ts";
import { htmlReply, type Reply } from "../platform/reply.ts";
import { loadReadableNomination } from "../nominations/dossier/find-nomination.ts";
import { loadTrace } from "./trace/load-trace.ts";
import { loadPastMails, loadStatusOf } from "./load-status.ts";
import { ShowNominationPage } from "./show-nomination.page.tsx";
import type { NominationNotice, NominationView } from "./status.rules.ts";
import { loadRemindersFromQuery } from "../work/stalls/reminded-today.ts";
import { withAwaitedSeat } from "../work/stalls/stall.rules.ts";

export const statusProviders = [
  providers.clock,
  providers.decisions,
  providers.hasher,
  providers.mailRecords,
  providers.nominations,
  providers.registry,
  providers.sessions,
  providers.stalls,
];

/** Shows a nomination's status page: its stage, its holder and the next step. */
export async function showNomination(
  deps: DepsFrom<typeof statusProviders>,
  { viewer, params, pageContext, query }: SignedInRequest,
  loadAward?: () => Promise<NominationView["award"]>,
): Promise<Reply> {
  const stored = await loadReadableNomination(deps, viewer, params["id"]);
  const { state, decisionId } = stored;
  const decision =
    state === "in-stage" && decisionId !== undefined
      ? await deps.decisions.find(decisionId)
      : undefined;
  const nomination = withAwaitedSeat(stored, decision, deps.clock.now());
  const pendingStatus = loadStatusOf(deps, viewer, nomination, pageContext.language);
  const desk = findDeskSeat(viewer) !== undefined;
  const [status, trace, award, mails] = await Promise.all([
    pendingStatus,
    loadTrace(deps, viewer, stored, pendingStatus),
    loadAward?.(),
    desk ? loadPastMails(deps, nomination) : [],
  ]);
  const isOfficer = findOwnerSeat(viewer, nomination) !== undefined;
  const writer = !isOfficer && findWriterSeat(viewer, nomination) !== undefined;
  return htmlReply(pageContext, ShowNominationPage, {
    ...status,
    now: deps.clock.now(),
    trace,
    award,
    mails,
    is: {
      owner: isOfficer || writer,
      writer,
      desk,
      reviewer: findViewerSeat(viewer, ["reviewer"], nomination.allianceId) !== undefined,
    },
    notice: parseNotice(query.get("said")),
    remindedBefore: desk ? await loadRemindersFromQuery(deps, query) : undefined,
  });
}

const noticeCodes: readonly NominationNotice[] = [
  "submitted",
  "withdrawn",
  "saved",
  "sealed",
  "reminded",
  "unheld",
  "enough",
  "changed",
  "frozen",
  "unfrozen",
  "asked",
  "nobody",
  "headAsked",
  "confirmed",
];
const parseNotice = (text: string | null): NominationNotice | undefined =>
  noticeCodes.find((code) => code === text);
