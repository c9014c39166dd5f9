import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { WrittenOpinion } from "#schemas/ballots/written-opinion.ts";
import { withCurrentHolders } from "#schemas/rules/votes/current-voters.rules.ts";
import { roundVoters } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { absenceRuleFor } from "../seats/seats.rules.ts";
import { loadSessionForOpinions } from "../session/find-session.ts";
import { ListOpinionsPage, type AbsentMember } from "./list-opinions.page.tsx";
import { getOpinionStatus } from "./opinion.rules.ts";
import { loadSecondReaderId } from "./readers.ts";

type ListOpinionsRequest = Pick<SignedInRequest<{ id: string }>, "params" | "pageContext" | "viewer">;

type MemberRow = Omit<AbsentMember, "opinionStatus"> & { readonly opinion: WrittenOpinion | undefined };

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/**
 * Handles the page that lists the members whose written opinions the viewer may enter or check. Reads no voter markers.
 */
export async function listOpinions(
  deps: DepsFrom<typeof dependencies>,
  { params, pageContext, viewer }: ListOpinionsRequest,
): Promise<Reply> {
  const { session, reader } = await loadSessionForOpinions(deps, viewer, params.id);
  const open = session.state === "open" && session.closesAt > deps.clock.now();
  const all = await loadMemberRows(deps, session);
  const isListed = async ({ opinion, ...member }: MemberRow) => {
    if (reader === "enters") return open || opinion !== undefined;
    return opinion !== undefined && (await loadSecondReaderId(deps, session, member, opinion)) === viewer.person.id;
  };
  const listed = await Promise.all(all.map(isListed));
  const members = all
    .filter((_, index) => listed[index])
    .map(({ opinion, ...member }) => ({ ...member, ...(opinion && { opinionStatus: getOpinionStatus(opinion) }) }));
  const counted = absenceRuleFor(session).written === "counted";
  return htmlReply(pageContext, ListOpinionsPage, { session, reader, open, counted, members });
}

/**
 * Loads the current holder of each seat. The deputy of a handed-over seat is omitted, because it would reveal that the
 * seat had not voted.
 */
function loadMemberRows(deps: Pick<Deps, "ballotBoxes" | "seating">, session: Session): Promise<MemberRow[]> {
  const { id, round, passed = [] } = session;
  const members = roundVoters(withCurrentHolders(session), round).map(async ({ personId, name }) => {
    const isSuccessor = passed.some((handover) => handover.personId === personId);
    const [opinion, mandate] = await Promise.all([
      deps.ballotBoxes.findOpinion(id, round, personId),
      isSuccessor ? undefined : deps.seating.findMandate(id, round, personId),
    ]);
    return {
      personId,
      name,
      opinion,
      ...(mandate && { deputy: mandate.name }),
    };
  });
  return Promise.all(members);
}

export const handler = page({
  name: "list-opinions",
  for: audiences.opinionReaders,
  run: inject(dependencies, listOpinions),
});
