import { Email, Line, Prose } from "../../../schemas/primitives.ts";

/** Hourly limits on objections, per email address and per nominee. */
export const maxObjectionsPerHour = { perAddress: 5, perNominee: 20 } as const;

/** Input of the public objection form. */
export type ObjectionForm = Readonly<Record<"email" | "evidence" | "name" | "what", string>>;

/** Reads and normalises the objection fields of a posted form, without validating them. */
export const readObjectionForm = (form: URLSearchParams): ObjectionForm => ({
  what: Prose.parse(form.get("what") ?? ""),
  evidence: Prose.parse(form.get("evidence") ?? ""),
  name: Line.parse(form.get("name") ?? ""),
  email: Line.parse(form.get("email") ?? "").toLowerCase(),
});

/** Lists the invalid fields of the objection form. */
export const invalidObjectionFields = ({
  what,
  evidence,
  name,
  email,
}: ObjectionForm): readonly (keyof ObjectionForm)[] => [
  ...(what.length < 10 || what.length > 2000 ? (["what"] as const) : []),
  ...(evidence.length > 1000 ? (["evidence"] as const) : []),
  ...(name.length < 3 || name.length > 120 ? (["name"] as const) : []),
  ...(Email.safeParse(email).success ? [] : (["email"] as const)),
];

/**
 * Joins an objection and its evidence into one text. The label is Vietnamese, the desk's working
 * language.
 */
export const formatObjectionText = ({ what, evidence }: ObjectionForm): string =>
  evidence === "" ? what : `${what}\n\nCăn cứ: ${evidence}`;
