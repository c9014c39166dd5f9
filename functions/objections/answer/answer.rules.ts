import type { Objection } from "../../../schemas/objection.ts";
import { Prose } from "../../../schemas/primitives.ts";
import {
  type ObjectionFinding,
  parseFinding,
} from "../../nominations/objections/objections.rules.ts";

/**
 * Limit on objections answered in one submission; each adds an email and several rows to the write.
 */
const maxAnswersPerSubmission = 20;

/** Input of the form that answers an objection. */
export type ObjectionAnswerForm = {
  readonly finding: ObjectionFinding | undefined;
  readonly answer: string;
  /** Whether the answer applies to all unanswered objections. */
  readonly all: boolean;
};

/** Reads the answer to an objection from a posted form. */
export const readObjectionAnswerForm = (form: URLSearchParams): ObjectionAnswerForm => ({
  finding: parseFinding(form.get("finding")),
  answer: Prose.parse(form.get("answer") ?? ""),
  all: form.has("all"),
});

/**
 * Lists the invalid fields of an answer to an objection. The text is optional when the finding is
 * `vague`.
 */
export const invalidAnswerFields = ({
  finding,
  answer,
}: ObjectionAnswerForm): readonly ("answer" | "finding")[] => [
  ...(finding === undefined ? (["finding"] as const) : []),
  ...(answer.length > 2000 || (answer.length < 10 && finding !== "vague")
    ? (["answer"] as const)
    : []),
];

/**
 * Selects the unanswered objections that a submission answers: the one shown or, with `all`, as
 * many as the batch limit allows.
 */
export const selectObjectionsToAnswer = (
  objections: readonly Objection[],
  shownNumber: number,
  { all }: Pick<ObjectionAnswerForm, "all">,
): readonly Objection[] => {
  const open = objections.filter(({ answeredAt }) => answeredAt === undefined);
  // If the form is submitted twice, the second submission must not answer other objections.
  return open.some(({ number }) => number === shownNumber)
    ? open.filter(({ number }) => all || number === shownNumber).slice(0, maxAnswersPerSubmission)
    : [];
};
