import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { resolveVoteRule } from "#functions/votes/session/applicable-rule.rules.ts";
import { nationalAwardCodes, getAward } from "#schemas/catalogue/awards.ts";
import { regulations as builtInRegulations } from "#schemas/catalogue/votes/regulations.ts";
import { voteRules } from "#schemas/catalogue/votes/vote-rules.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { findRegulationConflict } from "#schemas/rules/votes/regulation-conflicts.rules.ts";
import { slugify } from "#schemas/values/normalise-text.ts";
import type { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { reasonField } from "../reason-field.rules.ts";
import { describeCurrentQuorum, describeCurrentShare } from "./current-rules.rules.ts";
import { regulationMessages } from "./regulate.messages.ts";
import { checkPlaces, ruleChangeFields, toRuleChange } from "./rule-change-form.rules.ts";

/** What a new regulation is validated against. */
type Context = {
  readonly existingRegulations: readonly VoteRegulation[];
  readonly today: LocalDate;
  readonly clusters: readonly Pick<Cluster, "id" | "name" | "members">[];
};

/** An effective date further ahead is assumed to be a typo in the year. */
const maxYearsAhead = 5;

/**
 * The form of a voting regulation. Its effective date may have passed, because sessions store their rules when they
 * open.
 */
export function regulationForm(language: Language, context: Context) {
  const { existingRegulations, today } = context;
  const messages = regulationMessages[language];
  const { errors } = messages;
  const texts = (name: "number" | "issuer" | "date" | "subject" | "from" | "note") => ({
    label: messages[name],
    hint: messages[`${name}Hint`],
    error: errors[name],
  });
  const fields = {
    number: field.line({ ...texts("number"), minChars: 2, maxChars: 60 }),
    issuer: field.name({ ...texts("issuer"), minChars: 2, maxChars: 200 }),
    date: field.date({ ...texts("date"), max: today }),
    subject: field.line({ ...texts("subject"), minChars: 5, maxChars: 300 }),
    from: field.date(texts("from")),
    note: reasonField(texts("note")),
    bodies: field.checkboxes({
      label: messages.bodies,
      error: errors.bodies,
      options: (["cluster", "council"] as const).map((value) => ({
        value,
        label: messages.bodyNames[value],
      })),
    }),
    clusters: field.ifEmpty(
      [],
      field.checkboxes({
        label: messages.clusters,
        hint: messages.clustersHint,
        options: context.clusters.map(({ id, name }) => ({ value: id, label: name })),
      }),
    ),
    awards: field.checkboxes({
      label: messages.awards,
      error: errors.awards,
      options: nationalAwardCodes.map((value) => ({
        value,
        label: awardTitle(value, language),
        hint: messages.today(describeCurrentShare(value, today, existingRegulations, language)),
      })),
    }),
    ...ruleChangeFields(language, describeCurrentQuorum(today, existingRegulations)),
  };
  return defineForm(language, fields, (values) => {
    const { number = "", from = today, bodies = [], clusters = [], awards = [] } = values;
    const forClusters = bodies.includes("cluster");
    const hasPlaces = forClusters && awards.some((award) => getAward(award).perCluster);
    const sizes = context.clusters
      .filter(({ id }) => clusters.length === 0 || clusters.includes(id))
      .map(({ members }) => members.length);
    // The later rule wins, so a regulation older than the catalogue's current rule would never apply.
    const isSuperseded = bodies.some((body) =>
      awards.some((award) => from < resolveVoteRule({ body }, award, today, []).from),
    );
    const yearsAhead = Number(from.slice(0, 4)) - Number(today.slice(0, 4));
    return {
      number: slugify(number) === "" && errors.number,
      from: isSuperseded ? errors.past : yearsAhead > maxYearsAhead && errors.from,
      clusters: clusters.length > 0 && !forClusters && errors.clusters,
      passing: changesNothing(values) && errors.passing,
      ...checkPlaces(language, values, hasPlaces ? Math.min(99, ...sizes) : 0),
    };
  });
}

/** An invalid field is missing from `values`, and may have been meant as the change. */
const changesNothing = (values: Parameters<typeof toRuleChange>[0]): boolean =>
  ["percent", "quorum", "alliancePlaces", "cooperativePlaces"].every((name) => name in values) &&
  (values.alliancePlaces ?? values.cooperativePlaces) === undefined &&
  Object.keys(toRuleChange(values)).length === 0;

export function toRegulation(values: ValuesOf<typeof regulationForm>, context: Context): VoteRegulation {
  const { number, issuer, date, subject, from, note } = values;
  const clusters = context.clusters
    .filter(({ id }) => values.clusters.includes(id))
    .map(({ id, name }) => ({ id, name }));
  return {
    id: slugify(number),
    number,
    issuer,
    date,
    subject,
    from,
    note,
    bodies: [...values.bodies],
    ...(clusters.length > 0 && { clusters }),
    awards: [...values.awards],
    changes: toRuleChange(values),
  };
}

/** Returns the error for a conflict with a built-in or previously entered regulation, if there is one. */
export function findConflictError(
  language: Language,
  regulation: VoteRegulation,
  existingRegulations: readonly VoteRegulation[],
): { readonly number?: string; readonly from?: string } | undefined {
  const { errors } = regulationMessages[language];
  const { id, awards, changes, from } = regulation;

  // An unconfirmed text has no rule in the catalogue yet, so its number is free.
  const builtIn = builtInRegulations.find(
    ({ number, unconfirmed }) => !unconfirmed && number !== undefined && slugify(number) === id,
  );
  if (builtIn) return { number: errors.taken(builtIn.title) };

  const conflict = findRegulationConflict(regulation, existingRegulations);
  if (conflict) {
    const { problem, other } = conflict;
    return problem === "taken" ? { number: errors.taken(other.issuer) } : { from: errors[problem](other.number) };
  }

  const passing = changes.passingShare ?? changes.passing;
  const contradictedRule = voteRules.find(
    (rule) =>
      regulation.bodies.includes("council") &&
      rule.unconfirmed === undefined &&
      rule.from === from &&
      awards.some((award) => award === rule.award) &&
      passing !== undefined &&
      JSON.stringify(passing) !== JSON.stringify(rule.passing),
  );
  return contradictedRule && { from: errors.contradicts(contradictedRule.decree) };
}

export function withdrawalForm(language: Language) {
  const { reason: label, reasonHint: hint, reasonError: error } = regulationMessages[language].withdraw;
  return defineForm(language, { reason: reasonField({ label, hint, error }) });
}
