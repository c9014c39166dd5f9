import { Line, LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { isRegistrationNumber } from "../../../schemas/rules/twin.rules.ts";

/** The kinds of organisations that are kept on the pages; alliances come with the registry file. */
export const keptKinds = ["cooperative", "cooperative-union", "credit-fund"] as const;

/** Whether an organisation is corrected on the pages. */
export const isKept = ({ kind }: Pick<Organisation, "kind">): boolean =>
  keptKinds.some((one) => one === kind);

/** A known organisation under the name that it now has, with those of before. */
export const renamed = (
  { name: before, calledBefore = [] }: Pick<Organisation, "calledBefore" | "name">,
  name: string,
): Pick<Organisation, "calledBefore" | "name"> => {
  const others = [...new Set([...calledBefore, before])].filter((one) => one !== name);
  return { name, ...(others.length > 0 && { calledBefore: others }) };
};

const fields = [
  "kind",
  "name",
  "registrationNumber",
  "province",
  "place",
  "until",
  "heir",
  "reason",
] as const;
type Field = (typeof fields)[number];

/** The form as it was filled in. `until`, `heir` and `reason` are asked for one that is known already. */
export type OrganisationForm = Readonly<Record<Field, string>>;

/** What is wrong with a field; `taken` when there is one of this name, `busy` when its dossiers are under way. */
export type OrganisationError = {
  readonly field: Field;
  readonly problem: Field | "busy" | "taken";
};

type ReadOrganisation =
  | {
      readonly outcome: "complete";
      readonly facts: Pick<
        Organisation,
        "kind" | "name" | "place" | "province" | "registrationNumber" | "until"
      >;
      readonly reason: string;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly OrganisationError[] };

/** Takes the form's fields out of what was posted. */
export const typedOrganisation = (form: URLSearchParams): OrganisationForm => {
  const text = (field: Field) => form.get(field) ?? "";
  return {
    kind: text("kind"),
    name: text("name"),
    registrationNumber: text("registrationNumber"),
    province: text("province"),
    place: text("place"),
    until: text("until"),
    heir: text("heir"),
    reason: text("reason"),
  };
};

/** The form as a known organisation fills it, or as it stands before anything is typed. */
export const formOf = (
  known: Organisation | undefined,
  provinces: readonly string[],
): OrganisationForm => ({
  kind: known?.kind ?? "cooperative",
  name: known?.name ?? "",
  registrationNumber: known?.registrationNumber ?? "",
  province: known?.province ?? (provinces.length === 1 ? (provinces[0] ?? "") : ""),
  place: known?.place ?? "",
  until: known?.until ?? "",
  heir: "",
  reason: "",
});

/** Reads a form; a known organisation keeps its kind and its province. */
export const readOrganisation = (
  typed: OrganisationForm,
  provinces: readonly string[],
  known: Organisation | undefined,
): ReadOrganisation => {
  const kind = known?.kind ?? keptKinds.find((one) => one === typed.kind);
  const province = known?.province ?? provinces.find((one) => one === typed.province);
  const [name, place, reason, registrationNumber = ""] = [
    typed.name,
    typed.place,
    typed.reason,
    typed.registrationNumber,
  ].map((text) => Line.parse(text));
  const { data: until } = LocalDate.safeParse(typed.until);
  const ends = known !== undefined && typed.until.trim() !== "";
  const unexplained = known !== undefined && !within(reason, 5, 500);
  const wrong: readonly (Field | false)[] = [
    kind === undefined && "kind",
    !within(name, 3, 200) && "name",
    registrationNumber !== "" && !isRegistrationNumber(registrationNumber) && "registrationNumber",
    province === undefined && "province",
    !within(place, 0, 200) && "place",
    ends && (until === undefined || until < known.from) && "until",
    unexplained && "reason",
  ];
  const errors = wrong.flatMap((field) => (field === false ? [] : [{ field, problem: field }]));
  if (!kind || !province || !name || errors.length > 0) return { outcome: "incomplete", errors };
  return {
    outcome: "complete",
    facts: {
      kind,
      name,
      province,
      ...(place && { place }),
      ...(ends && { until }),
      ...(registrationNumber !== "" && { registrationNumber }),
    },
    reason: reason ?? "",
  };
};

const within = (text = "", least: number, most: number) =>
  text.length >= least && text.length <= most;
