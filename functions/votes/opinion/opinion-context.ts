import type { UploadStatus } from "#functions/nominations/documents/files.rules.ts";
import { loadUploadStatus } from "#functions/nominations/documents/pending/pending-uploads.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SignedInRequest } from "#functions/serving/page.ts";
import type { OpinionScan, PinnedScan } from "#schemas/ballots/opinion.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundCandidates, roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { BallotAnswer } from "#schemas/votes/ballot-answer.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { loadSessionForOpinions } from "../session/find-session.ts";
import type { OpinionReaderRole } from "../session/session-body.rules.ts";
import type { DisplayedOpinionStatus } from "./opinion-status.page.tsx";
import { findOwnScan, getOpinionStatus } from "./opinion.rules.ts";
import { loadNamings, loadSecondReaderChoices, loadSecondReaderId } from "./readers.ts";
import { loadScanBytes } from "./record-reading.ts";
import { type SecondReaderChoice, secondReaderForm } from "./second-reader.page.tsx";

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
  /** The scan that the viewer reads: her own newest upload or, for the second reader, the one that was entered. */
  readonly scan: PinnedScan | undefined;
  /** The viewer was the second reader, until another was named. */
  readonly isReplaced: boolean;
};

export async function loadOpinionContext(
  deps: Pick<Deps, "ballotBoxes" | "clock" | "opinionScans" | "registry" | "sessions">,
  request: OpinionRequest,
): Promise<OpinionContext> {
  const { viewer, params } = request;
  const viewerId = viewer.person.id;
  const { session, reader } = await loadSessionForOpinions(deps, viewer, params.id);
  const voters = roundVoters(withCurrentHolders(session), session.round);
  const member = voters.find(({ personId }) => personId === params.person);
  if (!member) throw new NotFound(`The requested person is not a voter in session ${session.id}`);

  const opinion = await deps.ballotBoxes.findOpinion(session.id, session.round, member.personId);
  const loaded = { request, session, member, reader, opinion };
  if (reader === "enters") {
    const scans = await deps.opinionScans.listByMember(session.id, member.personId);
    return { ...loaded, scans, scan: findOwnScan(session, scans, opinion, viewerId), isReplaced: false };
  }

  const isNamed = opinion !== undefined && (await loadSecondReaderId(deps, session, member, opinion)) === viewerId;
  if (isNamed) return { ...loaded, scans: [], scan: opinion.scan, isReplaced: false };

  const wasNamed = opinion?.secondReaders?.some(({ personId }) => personId === viewerId) === true;
  if (wasNamed) return { ...loaded, scans: [], scan: undefined, isReplaced: true };
  throw new NotFound(`The viewer has no written opinion to check for this member in session ${session.id}`);
}

/** Loads whom the first reader may name as the second, and reads her choice if she has posted one. */
export async function loadSecondReaderChoice(
  deps: Pick<Deps, "clock" | "registry">,
  { request, session, member, reader, opinion, scan }: OpinionContext,
): Promise<(SecondReaderChoice & { readonly chosenId: string | undefined }) | undefined> {
  if (reader !== "enters" || !scan) return undefined;

  const by = request.viewer.person.id;
  const entry = opinion?.scan.id === scan.id ? opinion : undefined;
  const choices = await loadSecondReaderChoices(deps, session, member, entry?.entered ?? { by, at: deps.clock.now() });
  const namedId = opinion && (await loadSecondReaderId(deps, session, member, opinion));
  const defaultId = (choices.find(({ id }) => id === namedId) ?? choices[0])?.id;

  const definition = secondReaderForm(request.pageContext.language, choices, defaultId);
  const posted = definition.parse(request.form);
  return {
    form: request.form.has("second") ? posted : definition.blank({ second: defaultId }),
    chosenId: posted.values?.second,
    hasChoices: choices.length > 0,
    namings: entry && (await loadNamings(deps, entry)),
  };
}

/** Returns the status notice to show. The second reader gets none for `entered`, which is the reason they are here. */
export function statusForReader({
  request,
  session,
  reader,
  opinion,
  scan,
}: OpinionContext): DisplayedOpinionStatus | undefined {
  if (opinion && opinion.entered.by !== request.viewer.person.id && reader === "enters") return { status: "colleague" };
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
