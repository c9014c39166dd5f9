import { createChooser, subChooser } from "../chooser.ts";
import { type Filling, listAnswers, listUnplacedUnits } from "./answers.ts";
import { makeFile } from "./files.ts";
import type { Control } from "./page.ts";

/** Values that a step insists on, by field name. */
export type Fields = Readonly<Record<string, readonly string[]>>;

export type Attempt = {
  /** 0 for the first sending. */
  readonly number: number;
  /** The ids of the fields that the last answer refused. */
  readonly wrong: readonly string[];
  readonly fields: Fields;
};

export const isRefused = ({ ids }: Control, wrong: readonly string[]): boolean => ids.some((id) => wrong.includes(id));

const buttonWeights = { primary: 20, danger: 5, secondary: 2, plain: 1 };

/** Fills in a form from its markup, and says in words what was entered. */
export async function fillForm(filling: Filling, attempt: Attempt) {
  const { form, chooser, isDutiful } = filling;
  const body = form.isMultipart ? new FormData() : new URLSearchParams();
  const entered: string[] = [];
  const taken = new Set<string>();
  for (const control of form.controls) {
    const { name, type } = control;
    if (type === "file") continue;
    const values = type === "hidden" ? control.values : answer(control, filling, attempt, taken);
    for (const value of values) body.append(name, value);
    if (values.join() !== control.values.join())
      entered.push(`${name}=${JSON.stringify(values.join(",").slice(0, 80))}`);
  }
  const button = chooser.pick(
    "button",
    form.buttons,
    ({ value, text }) => value + text,
    ({ emphasis }) => buttonWeights[emphasis] ** (isDutiful ? 3 : 1),
  );
  if (button?.name !== undefined) body.append(button.name, button.value);
  // Last, because the bucket ignores the fields after a file.
  const fileField = form.controls.find(({ type }) => type === "file");
  const file = fileField && (await makeFile(filling));
  if (file && body instanceof FormData) {
    body.append(fileField.name, file);
    const content = file.type === "text/csv" ? ` ${JSON.stringify(await file.text())}` : "";
    entered.push(`the file ${file.name}${content}`);
  }
  const details = entered.length > 0 ? ` with ${entered.join(", ")}` : "";
  return { body, description: `“${button?.text ?? form.route}”${details}` };
}

function answer(control: Control, filling: Filling, attempt: Attempt, taken: Set<string>) {
  const { name, type } = control;
  const isWrong = isRefused(control, attempt.wrong);
  const wanted = attempt.fields[name];
  if (wanted) return wanted;
  const retrying = { ...filling, chooser: subChooser(filling.chooser, attempt.number) };
  if (name.startsWith("choice-")) return vote(control, retrying, attempt, taken);
  if (name.startsWith("reason-") && attempt.fields["choices"]?.includes("return")) return ["Báo cáo chưa ký (mẫu)."];
  if (name.startsWith("agree-") && attempt.wrong.some((id) => id.includes("agree-")))
    return recount(control, filling, isWrong);
  if (attempt.number > 0 && !isWrong && attempt.wrong.length > 0) return control.values;
  if (type === "checkbox") return tick(control, retrying, isWrong);
  if (type === "radio" || type === "select") return choose(control, retrying, isWrong, taken);
  return [write(control, retrying, isWrong)];
}

/** Voters mostly share an opinion of a nominee. After a refusal they agree to fewer. */
function vote(
  { name, options }: Control,
  { chooser, form }: Filling,
  { number, fields }: Attempt,
  agreed: Set<string>,
) {
  // In a group, few nominees get an answer of their own.
  if (options.includes("group") && !fields["choices"] && !chooser.chance(`${name} own`, 0.1)) return [];
  // A scene gives its votes by position, because the fields are named after ids that it cannot know.
  const choices = form.controls.filter((control) => control.name.startsWith("choice-"));
  const wanted = fields["choices"]?.[choices.findIndex((control) => control.name === name)];
  if (wanted !== undefined && number === 0) return [wanted];
  const isLiked = createChooser(name).chance("liked", 0.8);
  const limit = number === 0 ? Infinity : 4 - number;
  const agrees = agreed.size < limit && chooser.chance(name, isLiked ? 0.95 : 0.3);
  if (agrees) agreed.add(name);
  const other = number === 0 && chooser.chance(`${name} other`, 0.1) ? chooser.pick(name, options) : options[1];
  return [(agrees ? options[0] : other) ?? options[0]!];
}

/**
 * Corrects a nominee's votes at a conference. Guessing would seldom make all counts agree with the ranks, so only the
 * ranked keep votes, and as many as the refusal states.
 */
function recount({ name, values, error }: Control, { form }: Filling, isWrong: boolean): string[] {
  const rank = form.controls.find((one) => one.name === name.replace("agree-", "rank-"));
  if (rank?.values[0] === "none") return ["0"];
  return isWrong ? [error.match(/\d+/g)?.at(-1) ?? "1"] : values;
}

/** Boxes that change what the form does, instead of completing it. */
const rarelyTicked = /^(dissolve|hold$|refused|fix-|another|supersede)/;

function tick({ name, options, values, isOptional }: Control, filling: Filling, isWrong: boolean) {
  const { chooser, isDutiful } = filling;
  const toggle = (option = chooser.pick(name, options)!) =>
    values.includes(option) ? values.filter((value) => value !== option) : [...values, option];
  if (isWrong) return toggle();
  if (rarelyTicked.test(name)) return !isDutiful && chooser.chance(name, 0.05) ? toggle() : values;
  if (values.length > 0) return !isDutiful && chooser.chance(name, 0.2) ? toggle() : values;
  if (isOptional || name.startsWith("attended")) return values;
  // Merging every province at once would leave nothing to explore.
  if (name === "members") return chooser.order(name, options).slice(0, 2);
  return isDutiful || chooser.chance(name, 0.7) ? options : toggle();
}

function choose(control: Control, filling: Filling, isWrong: boolean, taken: Set<string>) {
  const { name, type, options, values, isOptional } = control;
  const { chooser, isDutiful } = filling;
  if (options.length === 0) return values;
  // The sample files carry no digital signature.
  if (options.includes("scan")) return ["scan"];
  if (name.startsWith("rank-")) {
    // A conference may pass over a nominee who has the votes, and must then give its reason.
    const mayDepart = filling.form.controls.some((one) => one.name === "departure");
    if (mayDepart && !isWrong && chooser.chance(`${name} departs`, 0.5)) return options.slice(-1);
    const rank = options.find((option) => !taken.has(option)) ?? options.at(-1)!;
    taken.add(rank);
    return [rank];
  }
  if (isWrong && type === "select" && values.some(Boolean) && chooser.chance(`${name} cleared`, 0.3)) return [""];
  if (isWrong || (!isDutiful && chooser.chance(name, 0.2))) return [chooser.pick(name, options)!];
  if (values.some(Boolean) || isOptional) return values;
  // The first answer of a question is the one that lets the work go on.
  return [type === "radio" && options.length < 6 ? options[0]! : chooser.pick(name, options)!];
}

/** Fields that are needed only with an unusual answer, although their labels do not say so. */
const conditional =
  /^(why-|reason-|name-\d|unit-\d|figure-[3-9]|campaign[A-Z]|opens[A-Z]|heir|teamName|other|namesake)/;

function write(control: Control, filling: Filling, isWrong: boolean): string {
  const { name, values, isOptional } = control;
  const { chooser, isDutiful } = filling;
  const current = values[0] ?? "";
  const answers = listAnswers(control, filling);
  if (isWrong) {
    const others = [...answers, ""].filter((one) => one !== current);
    const weigh = (one: string) => (one === others[0] ? 4 : 1);
    return chooser.pick(name, others, String, weigh) ?? "";
  }
  const placesUnit = name === "added" && isDutiful && listUnplacedUnits(filling).length > 0;
  const isNeeded = current === "" && (!isOptional || placesUnit) && !conditional.test(name);
  return isNeeded || (!isDutiful && chooser.chance(name, 0.08)) ? (answers[0] ?? "") : current;
}
