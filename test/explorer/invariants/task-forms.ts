import { isRefused } from "../forms/fill.ts";
import { type Control, type Form, listWrongFields, type Page, textOf } from "../forms/page.ts";
import type { World } from "../world/world.ts";

/** A form as it was served on the page that a task leads to, and what was posted from it. */
type Sent = { readonly page: Page; readonly form: Form; readonly body: FormData | URLSearchParams };

/**
 * A task's form that is sent with its own defaults is refused only for what its page already said. No sweep runs first,
 * because the person has met the dead end by then. Refusals of fields that were served empty are the sender's business.
 */
export function checkTaskForm(world: World, { page, form, body }: Sent, answer: Page) {
  const prefilled = form.controls.filter(({ type, values }) => type !== "hidden" && values.some(Boolean));
  const isUnedited = ({ name, values }: Control) => JSON.stringify(body.getAll(name)) === JSON.stringify(values);
  if (!prefilled.every(isUnedited)) return;

  const said = textOf(page.main);
  const messages = answer.main.querySelectorAll("#errors a").map(textOf);
  for (const [index, id] of listWrongFields(answer).entries()) {
    const [control, message = ""] = [prefilled.find((one) => isRefused(one, [id])), messages[index]];
    if (control && !said.includes(message))
      world.fail(
        "a task can be begun",
        `POST ${form.route} ${control.name.replace(/-.*/u, "")}`,
        `${page.path} was sent with its own defaults, and only then said “${message}”`,
      );
  }
}
