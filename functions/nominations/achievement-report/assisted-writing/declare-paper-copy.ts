import { Forbidden } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat, findWriterSeat } from "#functions/platform/pure/permissions.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { FactName } from "#schemas/nominations/assisted-writing.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { acceptsPaperCopy, isAppraisedOfficeDossier } from "#schemas/rules/provincial.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { changeDraft } from "../../dossier/change-draft.ts";
import { digestText } from "../../submit/timely-attempt.rules.ts";
import { listConfirmableFacts } from "../writing.rules.ts";
import { loadComparers } from "./load-office.ts";
import { digestPaperCopy, findPaperObstacle, isDeclared, isTypedLate } from "./paper-copy.rules.ts";

type DeclarationOutcome = "compared" | "declared" | "sealed" | "undeclared";

/** Confirms every fact in the viewer's name, as a copy of the unit's signed papers. A repeat writes nothing. */
export async function declarePaperCopy(
  deps: Pick<Deps, "clock" | "hasher" | "nominations" | "registry">,
  nomination: Nomination,
  { viewer, seen }: { readonly viewer: Viewer; readonly seen: string | null },
): Promise<DeclarationOutcome> {
  const { id } = nomination;
  if (!acceptsPaperCopy(nomination)) throw new Forbidden(`Nomination ${id} needs its unit's own confirmation`);
  const isComparison = isAppraisedOfficeDossier(nomination);
  let said: DeclarationOutcome = isComparison ? "compared" : "declared";
  const { outcome } = await changeDraft(deps, id, async (latest) => {
    const seat = isAppraisedOfficeDossier(latest)
      ? (await loadComparers(deps, latest)).find(({ person }) => person.id === viewer.person.id)?.role
      : findWriterSeat(viewer, latest);
    if (!seat) throw new Forbidden(`Nomination ${id} is declared by its writer, and after appraisal by somebody else`);
    const files = await deps.nominations.listFiles(id);
    const facts = listConfirmableFacts(latest, files, deps.hasher);
    if (!latest.writing || facts.every(isDeclared)) return undefined;
    if (findPaperObstacle(facts, files) || digestPaperCopy(deps.hasher, latest, facts) !== seen) {
      said = "undeclared";
      return undefined;
    }
    const at = deps.clock.now();
    const text = isComparison && { textDigest: digestText(deps.hasher, latest) };
    const answer = { personId: seat.personId, at, onPaper: true, ...text } as const;
    const checked = Object.fromEntries(facts.map(({ name, digest }) => [name, { digest, ...answer }]));
    const season = await deps.registry.findSeason(latest.seasonId);
    const late = season && isTypedLate(season, latest, toLocalDate(at)) && { papersCameBy: season.closes };
    const recorded = { facts: FactName.options.join(" "), onPaper: isComparison ? "compared" : "yes", ...late };
    return {
      after: { ...latest, writing: { ...latest.writing, checked }, updatedAt: at },
      events: [{ kind: "facts-confirmed", at, actor: actorFromSeat(seat), facts: recorded }],
    };
  });
  return outcome === "not-editable" ? "sealed" : said;
}
