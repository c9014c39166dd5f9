import type { OpinionEnd } from "../../../schemas/ballots/ballot-box.ts";
import type { Ballot, RoundKey, Session } from "../../../schemas/session.ts";
import type { WrittenOpinion } from "../../../schemas/ballots/written-opinion.ts";
import type { World } from "../../ports/deps.ts";
import { ballotPaper } from "../ballot/ballot.rules.ts";
import { votersOf } from "../../../schemas/rules/rounds.rules.ts";
import { seatedIn } from "../seats.ts";

/**
 * Puts the papers that two people have read alike into the box of a round that has closed, each as its
 * member's one ballot; not where the member has voted, named a deputy or passed the seat on. Tells what
 * became of every paper. Safe to repeat.
 */
export const putOpinionsIn =
  (world: Pick<World, "ballotBoxes" | "ballotKeys" | "clock" | "seating">) =>
  async (listed: Session, key: RoundKey): Promise<OpinionEnd[]> => {
    const { round } = key;
    const session = await seatedIn(world)(listed, round);
    const opinions = await world.ballotBoxes.opinions(session.id, round);
    const ends: OpinionEnd[] = [];
    for (const opinion of opinions) {
      const { personId, entered, compared, ready } = opinion;
      ends.push({
        personId,
        enteredBy: entered.by,
        ...(ready !== undefined && compared && { comparedBy: compared.by }),
        end: await endOf(world, session, opinion, key),
      });
    }
    return ends;
  };

const endOf = async (
  world: Pick<World, "ballotBoxes" | "ballotKeys" | "clock">,
  session: Session,
  { personId, scan, ...opinion }: WrittenOpinion,
  key: RoundKey,
): Promise<OpinionEnd["end"]> => {
  const { ballotBoxes, ballotKeys, clock } = world;
  const agreed = opinion.ready && (await ballotKeys.unwrap(opinion.ready, key, session.id));
  // What was agreed on for one member is nobody else's, whatever the record around it says.
  if (agreed && agreed.personId === personId) {
    const { ballot, enteredBy, comparedBy } = agreed;
    const { ballots } = await ballotKeys.open([ballot], key, session.id);
    const how = { by: "written", scan, enteredBy, comparedBy } as const;
    if (ballots.some((one) => fits(session, personId, one))) {
      const { outcome } = await ballotBoxes.cast(ballot, personId, clock.now(), how);
      if (outcome === "cast") return "counted";
    }
  }
  return (await ballotBoxes.hasVoted(session.id, key.round, personId)) ? "replaced" : "lapsed";
};

/** Whether a paper answers for everybody on whom its member votes now, and for nobody else. */
const fits = (session: Session, personId: string, { round, answers }: Ballot): boolean => {
  const voter = votersOf(session, round).find((one) => one.personId === personId);
  if (!voter) return false;
  const { candidates, recused } = ballotPaper(session, voter, round);
  const asked = candidates.filter(({ nominationId }) => !recused.has(nominationId));
  return (
    asked.length === answers.length &&
    asked.every((one) => answers.some(({ nominationId }) => nominationId === one.nominationId))
  );
};
