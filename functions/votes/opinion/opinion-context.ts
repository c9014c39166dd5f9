import type { UploadStatus } from "#functions/nominations/documents/files.rules.ts";
import { loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import type { OpinionScan, PinnedScan } from "#schemas/ballots/opinion.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import { roundCandidates } from "#schemas/rules/votes/rounds.rules.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import type { OpinionReaderRole } from "../session/session-body.rules.ts";
import type { DisplayedOpinionStatus } from "./opinion-status.page.tsx";
import { getOpinionStatus } from "./opinion.rules.ts";
import { loadScanBytes } from "./record-reading.ts";

export type OpinionRequest = Pick<
  SignedInRequest<{ id: string; person: string }>,
  "method" | "params" | "query" | "form" | "pageContext" | "viewer" | "path"
>;
/** The request and loaded records of the page that enters a member's written opinion. */
export type OpinionContext = {
  readonly request: OpinionRequest;
  readonly session: Session;
  readonly member: Voter;
  readonly reader: OpinionReaderRole;
  readonly opinion: WrittenOpinion | undefined;
  readonly scans: readonly OpinionScan[];
  /** The scan being read: the newest one for the first reader, and the one already entered for the second. */
  readonly scan: PinnedScan | undefined;
};

/** Returns the status notice to show. The second reader gets none for `entered`, which is the reason they are here. */
export function statusForReader({
  session,
  reader,
  opinion,
  scan,
}: OpinionContext): DisplayedOpinionStatus | undefined {
  if (!opinion || opinion.scan.id !== scan?.id) return undefined;
  const status = getOpinionStatus(opinion);
  if (status === "entered" && reader === "compares") return undefined;
  const names = roundCandidates(session, session.round)
    .filter(({ nominationId }) => opinion.differing?.includes(nominationId))
    .map(({ name }) => name);
  return { status, names };
}

/** Loads the viewer's own earlier reading of the same scan. Never returns the other reader's. */
export async function loadOwnReading(
  deps: Pick<Deps, "files" | "opinionEncryptor">,
  { request, reader, opinion, scan }: OpinionContext,
): Promise<readonly BallotAnswer[]> {
  const ownReading = reader === "enters" ? opinion?.entered : opinion?.compared;
  if (!opinion || opinion.scan.id !== scan?.id || ownReading?.by !== request.viewer.person.id) return [];
  const { answers } = deps.opinionEncryptor.decrypt(ownReading.sealed, await loadScanBytes(deps, opinion.scan));
  return answers;
}

export const scanOwnerId = ({ session, member }: OpinionContext): string => `${session.id}/${member.personId}`;

/** Only the first reader uploads. Once the opinion is closed, a scan after its own came too late. */
export async function loadScanUploads(
  deps: Pick<Deps, "uploadInbox">,
  context: OpinionContext,
  isOpen: boolean,
): Promise<UploadStatus | undefined> {
  const { request, reader, scans, opinion } = context;
  if (reader !== "enters") return undefined;
  const pinned = isOpen ? -1 : scans.findIndex(({ id }) => id === opinion?.scan.id);
  const files = pinned < 0 ? scans : scans.slice(0, pinned + 1);
  return loadUploadStatus(deps, request, { ownerId: scanOwnerId(context), files, isOpen });
}
