import type { EarlierAward } from "../../../schemas/earlier-awards/earlier-award.ts";
import type { Person } from "../../../schemas/registry/registry.ts";
import { isSameName } from "../../../schemas/values/normalise-text.ts";
import { mayBeSamePerson } from "./people/same-person.ts";

/** Whether a person entered, sent or received an earlier award, and so may not confirm it. */
export const isInvolvedInEntry = (person: Person, entry: EarlierAward): boolean =>
  [entry.entered.by, ...(entry.sent ? [entry.sent.by] : [])].some(
    (author) => author.id === person.id || mayBeSamePerson(author, person),
  ) || isSameName(entry.nominee, person.name);
