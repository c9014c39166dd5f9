import type { Instant } from "#schemas/primitives.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { UnsavedInputPage } from "../components/forms/unsaved-input.tsx";
import { markOnRecord } from "../own-writes.ts";
import { keepListFilter } from "../pure/list-filter.ts";
import type { PageContext } from "../pure/page-context.ts";
import { htmlReply, type Reply, seeOther } from "../reply.ts";
import { formMessages } from "./form.messages.ts";
import type { FormState } from "./form.rules.ts";

/** What is known about a form that came too late. */
export type LateAnswer = {
  /** The posted form, whose fields label the typed text. Never a stored one. */
  readonly form?: Pick<FormState, "fields" | "input"> | undefined;
  /** Whose answer stands. Never the author of a ballot, a written opinion, a council's request or an objection. */
  readonly answered?: { readonly name: string; readonly at: Instant } | undefined;
  /** Replaces the general words, if nobody has answered. */
  readonly why?: string | undefined;
};

/** Answers a POST that changed nothing with 409, its typed text, and a button to `href`, which shows what stands. */
export function notRecorded(
  pageContext: PageContext,
  href: string,
  { form, answered, why }: LateAnswer = {},
): Promise<Reply> {
  const { language } = pageContext;
  const messages = formMessages[language].notRecorded;
  const lead = answered
    ? messages.answered(answered.name, formatDateTime(answered.at, language))
    : (why ?? messages.changed);
  const back = { href: keepListFilter(withoutNotice(href), pageContext), label: messages.open };
  return htmlReply(pageContext, UnsavedInputPage, { form, lead, back }, 409);
}

/** Answers a POST to a settled record. One that repeats what is on record succeeds again, as a double click must. */
export async function answerSettled(
  pageContext: PageContext,
  href: string,
  { isRepeat, ...late }: LateAnswer & { readonly isRepeat: boolean },
): Promise<Reply> {
  if (!isRepeat) return await notRecorded(pageContext, href, late);
  markOnRecord();
  return seeOther(href);
}

/** With `said`, the next page would announce a success. */
function withoutNotice(href: string): string {
  const url = new URL(href, "https://site.invalid");
  if (!url.searchParams.has("said")) return href;
  url.searchParams.delete("said");
  return url.pathname + url.search + url.hash;
}
