import {
  type FieldInput,
  type FieldMessages,
  type Fields,
  type FormDefinition,
  type FormState,
  type Values,
  toFormInput,
  withErrors,
} from "#functions/platform/forms/form.rules.ts";
import { htmlReply, type Markup, type Reply, seeOther } from "#functions/platform/reply.ts";
import type { PageRequest } from "./page.ts";

/** Errors that only the stored data reveals. The status is 422 unless given. */
type FormRefusal<F extends Fields> = { readonly errors: FieldMessages<F>; readonly status?: number };

/** The path to redirect to, a refusal, or any other reply. */
type SaveResult<F extends Fields> = string | FormRefusal<F> | Reply;

/** Use `show` if the page loads data of its own or needs other headers. */
type FormView<F extends Fields> =
  | { readonly render: (form: FormState<F>) => Markup }
  | { readonly show: (form: FormState<F>, status: number) => Promise<Reply> };

type FormSpec<F extends Fields> = FormView<NoInfer<F>> & {
  readonly form: FormDefinition<F>;
  /** The values that the form edits. With them, a concurrent edit is detected. */
  readonly stored?: FieldInput<NoInfer<F>> | undefined;
  /** What the fields start with. It takes precedence over `stored`. */
  readonly defaults?: FieldInput<NoInfer<F>> | undefined;
  /** Loads the stored names that the form may repeat, even if they are damaged. Without it, `defaults` are such. */
  readonly loadKnown?: () => Promise<FieldInput<NoInfer<F>>>;
  /** The user came back from a later step, so the input is shown without errors and not saved. */
  readonly isGoingBack?: boolean;
  /** Must be idempotent, because a form can arrive twice. */
  readonly save: (values: Values<F>, posted: FormState<F>) => Promise<SaveResult<NoInfer<F>>>;
};

/**
 * Shows a form on GET. On POST it saves valid input and redirects, or shows the input again: with
 * 422 for errors and 409 for a concurrent edit.
 *
 * - A handler with several actions chooses the action first, and calls `serveForm` for the one that
 *   has typed input, as name-deputy.handler.ts does.
 * - A handler that saves incomplete input, or reports a changed record before any field error,
 *   calls the definition's `blank`, `edit` and `parse` itself.
 */
export async function serveForm<F extends Fields>(
  request: Pick<PageRequest, "method" | "form" | "pageContext">,
  { form, stored, defaults, loadKnown, isGoingBack, save, ...view }: FormSpec<F>,
): Promise<Reply> {
  const show = (state: FormState<F>, status = 200) =>
    "show" in view ? view.show(state, status) : htmlReply(request.pageContext, view.render, state, status);

  if (request.method === "GET") {
    const input = toFormInput({ ...stored, ...defaults });
    const initial = stored ? form.edit(stored) : form.blank();
    return show({ ...initial, input });
  }

  let posted = form.parse(request.form, stored, loadKnown ? undefined : defaults);
  // Valid input costs no further read.
  if (!posted.values && loadKnown) posted = form.parse(request.form, stored, await loadKnown());
  if (isGoingBack) return show({ ...posted, errors: [] });
  if (!posted.values) return show(posted, posted.status);

  const result = await save(posted.values, posted);
  if (typeof result === "string") return seeOther(result);
  if ("errors" in result) return show(withErrors(posted, result.errors), result.status ?? 422);
  return result;
}
