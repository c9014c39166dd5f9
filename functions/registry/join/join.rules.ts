import type { JoinRequest } from "../../../schemas/joining.ts";
import { Line } from "../../../schemas/primitives.ts";
import { type Organisation, Person } from "../../../schemas/registry.ts";
import { isRegistrationNumber } from "../../../schemas/rules/twin.rules.ts";

/** Where the request is filled in, and where its code. */
export const joinPlaces = { form: "/join", code: "/join/code" } as const;

/** How many requests one province gets within an hour. Real ones come a few a day. */
export const mostRequests = 30;

const fields = [
  "unit",
  "registrationNumber",
  "province",
  "place",
  "name",
  "position",
  "email",
  "phone",
] as const;
type Field = (typeof fields)[number];

/** The form as it was filled in. */
export type JoinForm = Readonly<Record<Field, string>>;

/** Takes the form's fields out of what was posted. */
export const typedJoin = (form: URLSearchParams): JoinForm => {
  const text = (field: Field) => Line.parse(form.get(field) ?? "");
  return {
    unit: text("unit"),
    registrationNumber: text("registrationNumber"),
    province: text("province"),
    place: text("place"),
    name: text("name"),
    position: text("position"),
    email: text("email"),
    phone: text("phone"),
  };
};

type ReadJoin =
  | { readonly outcome: "complete"; readonly email: string; readonly joining: JoinRequest }
  | { readonly outcome: "incomplete"; readonly errors: readonly Field[] };

/** Reads the form against the provinces that there are. */
export const readJoin = (typed: JoinForm, provinces: readonly string[]): ReadJoin => {
  const { email: address, ...joining } = typed;
  const { data: email } = Person.shape.email.safeParse(address.toLowerCase());
  const { unit, registrationNumber, province, place, name, position, phone } = joining;
  const wrong: readonly (Field | false)[] = [
    !isName(unit, 200) && "unit",
    registrationNumber !== "" && !isRegistrationNumber(registrationNumber) && "registrationNumber",
    !provinces.includes(province) && "province",
    place !== "" && !isName(place, 200) && "place",
    !isName(name, 120) && "name",
    !isName(position, 120) && "position",
    email === undefined && "email",
    phone !== "" && !/^\+?[\d ().-]{8,20}$/.test(phone) && "phone",
  ];
  const errors = wrong.filter((field) => field !== false);
  return email === undefined || errors.length > 0
    ? { outcome: "incomplete", errors }
    : { outcome: "complete", email, joining };
};

/** Strangers write this, and officials get it by mail: it leads nowhere. */
const isName = (text: string, most: number) =>
  text.length >= 3 && text.length <= most && !/:\/\/|www\.|@/iu.test(text);

/** What kind of unit a name says that it is. */
export const kindOf = (name: string): Organisation["kind"] => {
  if (/^quỹ tín dụng/iu.test(name)) return "credit-fund";
  return /^liên hiệp/iu.test(name) ? "cooperative-union" : "cooperative";
};
