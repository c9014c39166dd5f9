import type { Deps } from "#functions/ports/deps.ts";
import type { Session } from "#schemas/votes/session.ts";
import { type Holds, listCandidateConcerns } from "../../ballot/groups/candidate-concerns.rules.ts";

/** Loads the holds that an open session's ballot shows, with one request however long its list is. */
export async function loadHolds(
  { clock, nominations }: Pick<Deps, "clock" | "nominations">,
  { state, seasonId, candidates }: Session,
): Promise<Holds> {
  if (state !== "open") return new Map();

  const changes = await nominations.listConcernChanges(seasonId);
  const concerns = listCandidateConcerns(candidates, { changes, histories: new Map(), requests: [], now: clock.now() });
  return new Map(
    [...concerns].flatMap(([id, all]) => all.filter(({ kind }) => kind === "hold").map((hold) => [id, hold] as const)),
  );
}
