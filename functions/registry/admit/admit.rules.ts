import { Line } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { isRegistrationNumber } from "../../../schemas/rules/twin.rules.ts";

const fields = ["name", "registrationNumber", "place", "reason"] as const;

/** What whoever answers may correct, and why it is refused. */
export type AdmitForm = Readonly<Record<(typeof fields)[number], string>>;

/** What is wrong with a field; `alliance` where the name is that of an alliance. */
export type AdmitError = (typeof fields)[number] | "alliance";

/** Takes the form's fields out of what was posted. */
export const typedAdmit = (form: URLSearchParams): AdmitForm => {
  const text = (field: string) => Line.parse(form.get(field) ?? "");
  return {
    name: text("name"),
    registrationNumber: text("registrationNumber"),
    place: text("place"),
    reason: text("reason"),
  };
};

/** The form as it stands before anything is corrected. */
export const formOfUnit = ({ name, registrationNumber, place }: Organisation): AdmitForm => ({
  name,
  registrationNumber: registrationNumber ?? "",
  place: place ?? "",
  reason: "",
});

/** What keeps an answer from being taken. A refusal needs its reason alone, a confirmation all but that. */
export const admitErrors = (
  given: "confirmed" | "refused",
  { name, registrationNumber, place, reason }: AdmitForm,
): readonly AdmitError[] => {
  if (given === "refused") return within(reason, 5, 500) ? [] : ["reason"];
  const wrong: readonly (AdmitError | false)[] = [
    !within(name, 3, 200) && "name",
    registrationNumber !== "" && !isRegistrationNumber(registrationNumber) && "registrationNumber",
    !within(place, 0, 200) && "place",
  ];
  return wrong.filter((error) => error !== false);
};

const within = (text: string, least: number, most: number) =>
  text.length >= least && text.length <= most;

/** A unit as the form corrects it. */
export const correctedUnit = (
  { place: _place, registrationNumber: _number, ...unit }: Organisation,
  { name, registrationNumber, place }: AdmitForm,
): Organisation => ({
  ...unit,
  name,
  ...(place !== "" && { place }),
  ...(registrationNumber !== "" && { registrationNumber }),
});
