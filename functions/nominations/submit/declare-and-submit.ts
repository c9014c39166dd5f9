import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findWriterSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { acceptsPaperCopy, isAppraisedOfficeDossier } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { declarePaperCopy } from "../achievement-report/assisted-writing/declare-paper-copy.ts";
import {
  digestPaperCopy,
  findPaperObstacle,
  isTypedLate,
  listOpenFacts,
} from "../achievement-report/assisted-writing/paper-copy.rules.ts";
import { listConfirmableFacts } from "../achievement-report/writing.rules.ts";
import type { UnrecordedUpload } from "../documents/files.rules.ts";
import { loadUnrecordedUploads } from "../documents/pending/pending-uploads.ts";
import type { Declaration } from "./submit-nomination.page.tsx";
import { digestSeen } from "./timely-attempt.rules.ts";

type Checked = {
  readonly nomination: Nomination;
  readonly season: Season;
  readonly files: readonly DossierFile[];
  readonly pending: readonly UnrecordedUpload[];
};

/** Returns the declaration that a writer can make at the final check. After appraisal, it is somebody else's. */
export function offerDeclaration(
  { clock, hasher }: Pick<Deps, "clock" | "hasher">,
  viewer: Viewer,
  { nomination, season, files, pending }: Checked,
): Declaration | undefined {
  if (!findWriterSeat(viewer, nomination) || !acceptsPaperCopy(nomination) || isAppraisedOfficeDossier(nomination))
    return undefined;
  const facts = listConfirmableFacts(nomination, files, hasher);
  const isLate = isTypedLate(season, nomination, toLocalDate(clock.now()));
  const obstacle = findPaperObstacle(facts, files);
  const awaitsScan = obstacle === "no-scan" && pending.some(({ slot }) => slot === "whole-dossier");
  if (listOpenFacts(facts, files, isLate).length === 0 || (obstacle && !awaitsScan)) return undefined;
  return { isLate, digest: pending.length === 0 ? digestPaperCopy(hasher, nomination, facts) : undefined };
}

/** Makes the declaration that the final check posted. Returns false, and writes nothing, if that page is outdated. */
export async function declareAsChecked(
  deps: Pick<Deps, "clock" | "hasher" | "nominations" | "registry" | "uploadInbox">,
  nomination: Nomination,
  { viewer, form }: { readonly viewer: Viewer; readonly form: URLSearchParams },
): Promise<boolean> {
  const { id } = nomination;
  const [files, events] = await Promise.all([deps.nominations.listFiles(id), deps.nominations.listEvents(id)]);
  const { pending } = await loadUnrecordedUploads(deps, { ownerId: id, files, isOpen: true });
  if (digestSeen(deps.hasher, nomination, { files, events, pending }) !== form.get("seen")) return false;
  return (await declarePaperCopy(deps, nomination, { viewer, seen: form.get("onPaper") })) !== "undeclared";
}
