import type { Decision, IssuedPaper } from "../../schemas/decision.ts";
import type { PaperMode } from "../../schemas/papers/paper.ts";
import type { LocalDate } from "../../schemas/primitives.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { NotFound } from "../platform/pure/errors.ts";
import type { CouncilResult } from "../nominations/letter/bases.rules.ts";
import type { World } from "../ports/deps.ts";
import { decisionPaper } from "./decision-paper.rules.ts";
import type { Signer } from "./signer.rules.ts";

/** Who signs, the day whose regulations are cited, and whether it is still a draft. */
type Composition = {
  readonly signer: Signer;
  readonly day: LocalDate;
  readonly mode: PaperMode;
};

/** The text of a decision, from its record and what the record names. */
export const composeDecision =
  ({ registry, sessions, publicUrl }: Pick<World, "publicUrl" | "registry" | "sessions">) =>
  async (decision: Decision, composition: Composition): Promise<IssuedPaper> => {
    const season = await registry.season(decision.seasonId);
    if (!season) throw new NotFound(decision.seasonId);
    const ids = decision.awardees.map(({ nominee }) => nominee.organisationId);
    return decisionPaper({
      ...composition,
      decision,
      season,
      publicUrl,
      organisations: await registry.organisations(ids),
      council: await councilOf(sessions, decision),
    });
  };

const councilOf = async (
  sessions: World["sessions"],
  { sessionId, award }: Decision,
): Promise<CouncilResult | undefined> => {
  const session = sessionId === undefined ? undefined : await sessions.find(sessionId);
  const counted = session?.results.at(-1);
  return session && counted
    ? {
        bodyName: session.bodyName,
        day: dayOf(counted.countedAt),
        regulations: (session.regulations ?? []).filter(({ awards }) => awards.includes(award)),
      }
    : undefined;
};
