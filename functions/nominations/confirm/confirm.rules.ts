import { Line } from "../../../schemas/primitives.ts";
import {
  FactName,
  type CheckedFact,
  type AssistedWriting,
} from "../../../schemas/assisted-writing.ts";
import type { ConfirmableFact } from "./writing.rules.ts";

/** An officer's answer on one fact. `seen` is the hash of the fact as it was displayed. */
export type FactAnswer = {
  readonly name: FactName;
  readonly choice: "right" | "wrong";
  readonly wrong: string;
  readonly seen: string;
};

/** Parses the fact confirmation form, leaving out unanswered facts. */
export const parseFactAnswers = (form: URLSearchParams): readonly FactAnswer[] =>
  FactName.options.flatMap((name) => {
    const choice = form.getAll(name).join();
    if (choice !== "right" && choice !== "wrong") return [];
    const wrong = Line.parse(form.get(`${name}-wrong`) ?? "");
    return [{ name, choice, wrong, seen: form.get(`${name}-seen`) ?? "" }];
  });

/** Returns the disputed facts whose explanation is missing or too long. */
export const findUnexplainedDisputes = (answers: readonly FactAnswer[]): readonly FactName[] =>
  answers
    .filter(({ choice, wrong }) => choice === "wrong" && (wrong === "" || wrong.length > 300))
    .map(({ name }) => name);

/**
 * Returns the answers to store: those that refer to a fact's current content and differ from the
 * stored answer.
 */
export const selectNewFactAnswers = (
  answers: readonly FactAnswer[],
  facts: readonly ConfirmableFact[],
  by: Pick<CheckedFact, "personId" | "at">,
): AssistedWriting["checked"] =>
  Object.fromEntries(
    answers.flatMap(({ name, choice, wrong, seen }) => {
      const fact = facts.find((candidate) => candidate.name === name);
      const dispute = choice === "wrong" ? wrong : undefined;
      const isUnchanged = fact?.state !== "open" && fact?.wrong === dispute;
      if (!fact || fact.digest !== seen || isUnchanged) return [];
      return [
        [name, { ...by, digest: fact.digest, ...(dispute !== undefined && { wrong: dispute }) }],
      ];
    }),
  );
