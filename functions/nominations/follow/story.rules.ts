import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { isSlot, slots } from "../../../schemas/catalogue/slots.ts";
import { isStage, stageOf } from "../../../schemas/catalogue/stages.ts";
import type { NominationEvent } from "../../../schemas/event.ts";
import { FreezeKind, FreezeOutcome } from "../../../schemas/freeze.ts";
import type { MailRecord } from "../../../schemas/mail.ts";
import type { Instant, Language } from "../../../schemas/primitives.ts";
import { FactName } from "../../../schemas/writing.ts";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import { verdictIn } from "../ask/offices.rules.ts";
import { officeWords } from "../ask/offices.messages.ts";
import { freezeWords } from "../freeze.messages.ts";
import { writingWords } from "../confirm/writing.messages.ts";
import { refusalWords } from "../papers/refusals.messages.ts";
import { timelineWords } from "./timeline.messages.ts";

/** Something that happened, told. */
export type Told = {
  readonly at: Instant;
  readonly title: string;
  readonly by?: string;
  readonly lines: readonly string[];
};

type Names = {
  readonly people: readonly { readonly id: string; readonly name: string }[];
  readonly organisations: readonly { readonly id: string; readonly name: string }[];
};

/** Events and mails in one story, newest first; why a nomination rests is told the desk alone. */
export const story = (
  events: readonly NominationEvent[],
  mails: readonly MailRecord[],
  names: Names,
  language: Language,
  forDesk = false,
): readonly Told[] =>
  [
    ...events.map((event) => {
      const told = toldEvent(event, names, language);
      return forDesk ? { ...told, lines: [...told.lines, ...freezeLines(event, language)] } : told;
    }),
    ...mails.map((mail) => toldMail(mail, language)),
  ]
    .map((told, at) => ({ told, at }))
    .sort((one, two) =>
      one.told.at === two.told.at ? two.at - one.at : one.told.at < two.told.at ? 1 : -1,
    )
    .map(({ told }) => told);

const toldEvent = (event: NominationEvent, names: Names, language: Language): Told => ({
  at: event.at,
  title: timelineWords[language].events[event.kind],
  by: actorName(event, names, language),
  lines: linesOf(event, names, language),
});

const toldMail = ({ at, subject, name, state }: MailRecord, language: Language): Told => {
  const words = timelineWords[language];
  return {
    at,
    title: words.mailTo(name),
    lines: [words.mail(subject, words.mailStates[state])],
  };
};

const actorName = ({ actor }: NominationEvent, names: Names, language: Language): string => {
  if (actor.kind === "system") return timelineWords[language].system;
  if (actor.kind === "body") return actor.name;
  const person = names.people.find(({ id }) => id === actor.personId)?.name;
  const place = names.organisations.find(({ id }) => id === actor.organisationId)?.name;
  return [person, place].filter((part) => part !== undefined).join(", ");
};

const linesOf = (
  { kind, facts }: NominationEvent,
  { organisations }: Names,
  language: Language,
): string[] => {
  const words = timelineWords[language];
  const { stage, organisation, due, slot, name, reason, refusal, version, formerName, number } =
    facts;
  const place = organisations.find(({ id }) => id === organisation)?.name;
  const verdict = verdictIn(facts["verdict"]);
  const lines = [
    slot !== undefined && isSlot(slot) && name !== undefined
      ? words.file(slots[slot][language], name)
      : undefined,
    stage !== undefined && isStage(stage) ? words.stage(stageOf(stage).title[language]) : undefined,
    place === undefined ? undefined : words.with(place),
    due === undefined || Number.isNaN(Date.parse(due))
      ? undefined
      : words.due(shortDate(dayOf(due))),
    number === undefined ? undefined : words.decision(number),
    facts["head"] === undefined ? undefined : words.head(facts["head"]),
    facts["facts"] ? words.confirmed(factNames(facts["facts"], language)) : undefined,
    facts["score"] === undefined || kind === "stage-approved"
      ? undefined
      : words.score(facts["score"]),
    facts["office"],
    verdict && officeWords[language].verdicts[verdict],
    facts["question"] ?? facts["answer"],
    refusal === undefined ? undefined : words.reason(refusalWords(refusal, language).why),
    reason === undefined || reason === "" || revealsBallots(facts)
      ? undefined
      : words.reason(reason),
    facts["chair"] === undefined
      ? undefined
      : words.chair(facts["chair"], facts["chairReason"] ?? ""),
    version === undefined || !kind.includes("submitted") ? undefined : words.version(version),
    formerName === undefined || name === undefined ? undefined : words.renamed(formerName, name),
  ];
  return lines.filter((line) => line !== undefined).filter((line) => line !== "");
};

/** Vote results in data formats 1 and 2 quote their counts in the reason, however few ballots there were. */
const revealsBallots = (facts: NominationEvent["facts"]): boolean =>
  ["agree", "disagree", "returned", "abstain"]
    .map((choice) => Number(facts[choice] ?? Infinity))
    .reduce((sum, count) => sum + count) < sessionRules.leastSecret;

const factNames = (names: string, language: Language): string =>
  FactName.options
    .filter((name) => names.split(" ").includes(name))
    .map((name) => writingWords[language].facts[name])
    .join(", ");

/** What the desk reads in the story of a nomination about a mark: its kind, paper, outcome and note. */
const freezeLines = (
  { kind, facts }: Pick<NominationEvent, "kind" | "facts">,
  language: Language,
): string[] => {
  if (kind !== "frozen" && kind !== "unfrozen") return [];
  const words = freezeWords[language];
  const aKind = FreezeKind.safeParse(facts["freeze"]);
  const outcome = FreezeOutcome.safeParse(facts["outcome"]);
  const { paper, note } = facts;
  const noteLabel = words.note[kind === "frozen" ? "freeze" : "lift"];
  return [
    ...(aKind.success ? [`${words.kind}: ${words.kinds[aKind.data]}`] : []),
    ...(paper === undefined ? [] : [`${words.paper}: ${paper}`]),
    ...(outcome.success ? [`${words.outcome}: ${words.outcomes[outcome.data]}`] : []),
    ...(note === undefined ? [] : [`${noteLabel}: ${note}`]),
  ];
};
