import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { invalidateRequestCache } from "#functions/platform/request-cache.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { SeatEvent } from "#schemas/registry/seat-change.ts";

/** A repeat follows its first request closely. Anything older counts as another answer. */
const recentEntryCount = 200;

type PostedAct = {
  /** A form with the field `reason`. */
  readonly form: FormState;
  /** Finds the log's entry that has settled the matter. */
  readonly isAbout: (entry: SeatEvent) => boolean;
  /** Compares what the form says besides its reason. */
  readonly isSame?: (entry: SeatEvent) => boolean;
};

/** Answers a form for an act that is already done, and whose reason only the registry's log keeps. */
export async function answerLoggedAct(
  { registry, seatChanges }: Pick<Deps, "registry" | "seatChanges">,
  pageContext: PageContext,
  href: string,
  { form, isAbout, isSame = () => true }: PostedAct,
): Promise<Reply> {
  // The act may have been logged during this request.
  invalidateRequestCache();
  const entry = (await seatChanges.listEvents(recentEntryCount)).findLast(isAbout);
  if (!entry) return answerSettled(pageContext, href, { isRepeat: false, form });

  const { actor, at, facts } = entry;
  const posted = form.fields["reason"]?.read(form.input, "reason", form.language);
  const hasSameReason = posted !== undefined && "value" in posted && posted.value === facts.reason;
  const author = actor.kind === "person" ? await registry.findPerson(actor.personId) : undefined;
  const answered = author && { name: author.name, at };
  return answerSettled(pageContext, href, { isRepeat: hasSameReason && isSame(entry), form, answered });
}
