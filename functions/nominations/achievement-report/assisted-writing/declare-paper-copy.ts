import { Forbidden } from "#functions/platform/pure/errors.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { type Reply, seeOther } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { FactName } from "#schemas/nominations/assisted-writing.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { changeDraft } from "../../dossier/change-draft.ts";
import { listConfirmableFacts } from "../writing.rules.ts";
import { acceptsPaperCopy, findPaperObstacle, joinFactDigests } from "./paper-copy.rules.ts";

/** Confirms every fact in the writer's name, as a copy of the unit's signed papers. A repeat writes nothing. */
export async function declarePaperCopy(
  deps: Pick<Deps, "clock" | "hasher" | "nominations">,
  nomination: Nomination,
  { seat, seen }: { readonly seat: PersonRole; readonly seen: string | null },
): Promise<Reply> {
  const { id } = nomination;
  if (!acceptsPaperCopy(nomination)) throw new Forbidden(`Nomination ${id} needs its unit's own confirmation`);
  let said = "declared";
  const { outcome } = await changeDraft(deps, id, async (latest) => {
    const files = await deps.nominations.listFiles(id);
    const facts = listConfirmableFacts(latest, files, deps.hasher);
    if (!latest.writing || facts.every(({ state }) => state === "confirmed")) return undefined;
    if (findPaperObstacle(facts, files) || joinFactDigests(facts) !== seen) {
      said = "undeclared";
      return undefined;
    }
    const at = deps.clock.now();
    const answer = { personId: seat.personId, at, onPaper: true } as const;
    const checked = Object.fromEntries(facts.map(({ name, digest }) => [name, { digest, ...answer }]));
    const recorded = { facts: FactName.options.join(" "), onPaper: "yes" };
    return {
      after: { ...latest, writing: { ...latest.writing, checked }, updatedAt: at },
      events: [{ kind: "facts-confirmed", at, actor: actorFromSeat(seat), facts: recorded }],
    };
  });
  return seeOther(`${routes.nomination(id)}?said=${outcome === "not-editable" ? "sealed" : said}`);
}
