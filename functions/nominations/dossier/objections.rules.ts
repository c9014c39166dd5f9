import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { NominationEvent } from "#schemas/nominations/event.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { ObjectionFinding } from "#schemas/nominations/objection.ts";
import type { Instant, Language } from "#schemas/primitives.ts";
import { objectionMessages } from "./objections.messages.ts";

/** Checks whether a nominee is currently published, and so open to public objections. */
export const isPublished = ({ state, published }: Pick<Nomination, "published" | "state">, now: Instant): boolean =>
  state !== "closed" && published !== undefined && now <= published.until;

/**
 * The registry does not say who belongs to a collective of the national Alliance. Whoever answers may be a member, so
 * no page names its objectors.
 */
export const hidesObjectors = ({ nominee, allianceId }: Pick<Nomination, "allianceId" | "nominee">): boolean =>
  nominee.kind === "collective" && [nominee.organisationId, allianceId].includes(nationalAllianceId);

/** The promise to an objector, on her form and in her email. */
export const describeWhoKnowsObjector = (
  nomination: Pick<Nomination, "allianceId" | "nominee">,
  language: Language,
): string => objectionMessages[language].whoKnows[hidesObjectors(nomination) ? "nobody" : "desk"];

/** Reads the finding of an `objection-answered` event. */
export const readFinding = ({ facts }: Pick<NominationEvent, "facts">): ObjectionFinding =>
  ObjectionFinding.catch("vague").parse(facts.finding);

/** An objection with the desk's answer, as shown to everyone who may read the nomination. */
export type AnsweredObjection = {
  readonly number: number;
  readonly finding: ObjectionFinding;
  /** Undefined for an objection that names no facts. */
  readonly text: string | undefined;
  readonly answer: string;
  readonly from: string;
  readonly at: Instant;
};

export const extractAnsweredObjections = (events: readonly NominationEvent[]): readonly AnsweredObjection[] =>
  events
    .filter(({ kind }) => kind === "objection-answered")
    .map(({ facts, at }) => ({
      number: Number(facts.to),
      at,
      from: facts.from ?? "",
      finding: readFinding({ facts }),
      text: facts.objection,
      answer: facts.answer ?? "",
    }));
