import type { Session } from "../../../schemas/session.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { findOpinionSession } from "../find-session.ts";
import { votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { absenceRuleFor } from "../seats.rules.ts";
import { asHeld } from "../../../schemas/rules/current-voters.rules.ts";
import { ListOpinionsPage, type AbsentMember } from "./list-opinions.page.tsx";
import { standingOf } from "./opinion.rules.ts";

type ListVisit = Pick<SignedInVisit, "params" | "frame" | "viewer">;

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/** The members whose papers the viewer types in, or compares. It asks for no marker of any voter. */
export const listOpinions =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ params, frame, viewer }: ListVisit): Promise<Reply> => {
    const { session, reader } = await findOpinionSession(world)(viewer, params["id"]);
    const open = session.state === "open" && session.closesAt > world.clock.now();
    const all = await absentMembers(world, session);
    // What was typed in is compared by others than its member; nobody types for the second reader.
    const members = all.filter(
      ({ personId, standing }) =>
        (open && reader === "enters") || (standing && personId !== viewer.person.id),
    );
    const counted = absenceRuleFor(session).written === "counted";
    return show(ListOpinionsPage({ frame, session, reader, open, counted, members }));
  };

/**
 * Each seat by whoever holds it now. Of one that was passed on no deputy is told: it would tell that
 * nobody had voted for it.
 */
const absentMembers = (
  world: Pick<World, "ballotBoxes" | "seating">,
  session: Session,
): Promise<AbsentMember[]> => {
  const { id, round, passed = [] } = session;
  const members = votersOf(asHeld(session), round).map(async ({ personId, name }) => {
    const isNew = passed.some((one) => one.personId === personId);
    const [opinion, mandate] = await Promise.all([
      world.ballotBoxes.opinion(id, round, personId),
      isNew ? undefined : world.seating.deputy(id, round, personId),
    ]);
    return {
      personId,
      name,
      ...(opinion && { standing: standingOf(opinion) }),
      ...(mandate && { deputy: mandate.name }),
    };
  });
  return Promise.all(members);
};

export const handler = page({
  name: "list-opinions",
  for: "signed-in",
  ahead: ({ params }) => providers.sessions.get().find(params["id"] ?? ""),
  run: inject(dependencies, listOpinions),
});
