import { awardCodes, awardOf } from "../../../schemas/catalogue/awards.ts";
import { regulations as catalogue } from "../../../schemas/catalogue/regulations.ts";
import { voteRules } from "../../../schemas/catalogue/vote-rules.ts";
import { Line, LocalDate } from "../../../schemas/primitives.ts";
import type { Cluster } from "../../../schemas/registry.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { slugOf } from "../../../schemas/values/plain-text.ts";
import { standsAgainst } from "../../../schemas/rules/regulation-conflicts.rules.ts";
import { readRuleChange } from "./rule-change-form.rules.ts";

/** The form as it was filled in. */
export type RegulationForm = ReturnType<typeof typedRegulation>;

/** The fields that can be wrong; a choice that is not offered changes nothing. */
type Field = Exclude<keyof RegulationForm, "rounds" | "basis" | "absent" | "ties">;

/** What is wrong with a field; `other` is the regulation that it meets. */
export type RegulationError = {
  readonly field: Field;
  readonly problem: Field | "contradicts" | "past" | "taken";
  readonly other?: string;
};

type ReadRegulation =
  | { readonly outcome: "complete"; readonly regulation: VoteRegulation }
  | { readonly outcome: "incomplete"; readonly errors: readonly RegulationError[] };

/** Takes the form's fields out of what was posted; a new one changes nothing and holds for all sessions. */
export const typedRegulation = (form: URLSearchParams) => {
  const text = (name: string): string => form.get(name) ?? "";
  const choice = (name: string): string => form.get(name) ?? "same";
  return {
    number: text("number"),
    issuer: text("issuer"),
    from: text("from"),
    note: text("note"),
    passing: choice("passing"),
    percent: text("percent"),
    quorum: text("quorum"),
    absent: choice("absent"),
    basis: choice("basis"),
    ties: choice("ties"),
    rounds: choice("rounds"),
    alliancePlaces: text("alliancePlaces"),
    cooperativePlaces: text("cooperativePlaces"),
    awards: form.getAll("awards"),
    bodies: form.getAll("bodies"),
    clusters: form.getAll("clusters"),
  };
};

/** What a new regulation is checked against. */
type Context = {
  readonly standing: readonly VoteRegulation[];
  readonly today: LocalDate;
  readonly clusters: readonly Pick<Cluster, "id" | "name" | "members">[];
};

/** Reads a form: a regulation with a number of its own, that changes something from today on at the earliest. */
export const readRegulation = (typed: RegulationForm, context: Context): ReadRegulation => {
  const [number = "", issuer = "", note = ""] = [typed.number, typed.issuer, typed.note].map(
    (text) => Line.parse(text),
  );
  const { data: from } = LocalDate.safeParse(typed.from);
  const { scope, maxPlaces, errors: scopeErrors } = readScope(typed, context);
  const { changes, invalid } = readRuleChange(typed, maxPlaces);
  const id = slugOf(number);
  const errors: RegulationError[] = [
    ...(within(number, 60) && id !== "" ? [] : [wrong("number")]),
    ...(within(issuer, 200) ? [] : [wrong("issuer")]),
    ...(from === undefined ? [wrong("from")] : dayErrors(from, context.today)),
    ...(within(note, 500, 5) ? [] : [wrong("note")]),
    ...scopeErrors,
    ...invalid.map(wrong),
  ];
  if (from === undefined || errors.length > 0) return { outcome: "incomplete", errors };
  const regulation = { id, number, issuer, from, note, ...scope, changes };
  const clash = clashOf(regulation, context.standing);
  return clash ? { outcome: "incomplete", errors: [clash] } : { outcome: "complete", regulation };
};

/** The bodies and awards that a regulation covers. `maxPlaces` is the size of its smallest cluster. */
const readScope = (typed: RegulationForm, { clusters: known }: Context) => {
  const awards = awardCodes.filter((code) => typed.awards.includes(code));
  const bodies = (["cluster", "council"] as const).filter((body) => typed.bodies.includes(body));
  const named = known.filter(({ id }) => typed.clusters.includes(id));
  const forClusters = bodies.includes("cluster");
  const namesFit = typed.clusters.every((id) => forClusters && named.some((one) => one.id === id));
  const sizes = (named.length > 0 ? named : known).map(({ members }) => members.length);
  const hasPlaces = forClusters && awards.some((award) => awardOf(award).perCluster);
  return {
    scope: {
      bodies,
      ...(named.length > 0 && { clusters: named.map(({ id, name }) => ({ id, name })) }),
      awards,
    },
    maxPlaces: hasPlaces ? Math.min(...sizes) : 0,
    errors: [
      ...(bodies.length > 0 ? [] : [wrong("bodies")]),
      ...(namesFit ? [] : [wrong("clusters")]),
      ...(awards.length > 0 ? [] : [wrong("awards")]),
    ],
  };
};

const wrong = (field: Field): RegulationError => ({ field, problem: field });

const within = (text: string, most: number, least = 2) =>
  text.length >= least && text.length <= most;

/** Nobody enters a rule for so far ahead: then a digit of the year is wrong. */
const yearsAhead = 5;

const dayErrors = (from: LocalDate, today: LocalDate): RegulationError[] => {
  if (from < today) return [{ field: "from", problem: "past" }];
  return Number(from.slice(0, 4)) - Number(today.slice(0, 4)) > yearsAhead ? [wrong("from")] : [];
};

/** What keeps a regulation from counting beside those of the catalogue, and those that were entered. */
const clashOf = (
  regulation: VoteRegulation,
  standing: readonly VoteRegulation[],
): RegulationError | undefined => {
  const { id, awards, changes, from } = regulation;
  const listed = catalogue.find(({ number }) => number !== undefined && slugOf(number) === id);
  if (listed) return { field: "number", problem: "taken", other: listed.title };
  const clash = standsAgainst(regulation, standing);
  if (clash) {
    const { problem, other } = clash;
    return problem === "taken"
      ? { field: "number", problem, other: other.issuer }
      : { field: "from", problem, other: other.number };
  }
  const passing = changes.passingShare ?? changes.passing;
  const decree = voteRules.find(
    (rule) =>
      regulation.bodies.includes("council") &&
      rule.unconfirmed === undefined &&
      rule.from === from &&
      awards.some((award) => award === rule.award) &&
      passing !== undefined &&
      JSON.stringify(passing) !== JSON.stringify(rule.passing),
  );
  return decree && { field: "from", problem: "contradicts", other: decree.decree };
};
