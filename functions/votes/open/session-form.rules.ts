import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { sessionRules } from "../../../schemas/catalogue/session-rules.ts";
import { AwardCodeSchema } from "../../../schemas/nomination.ts";
import {
  type Instant,
  type Language,
  Line,
  LocalDate,
  Prose,
} from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry.ts";
import type { Session } from "../../../schemas/session.ts";
import { after, dayOf } from "../../../schemas/values/dates.ts";
import { atWork } from "../../../schemas/values/working-days.ts";
import { openingWords } from "./opening.messages.ts";

/** The form as it was filled in. */
export type SessionForm = {
  readonly title: string;
  readonly note: string;
  /** A line each. */
  readonly agenda: string;
  /** Both empty: the session opens at once. */
  readonly opensDate: string;
  readonly opensTime: string;
  readonly date: string;
  readonly time: string;
  readonly nominations: readonly string[];
  /** Why others that wait are left for a later session. */
  readonly keptReason: string;
};

/** What is wrong with the form, by field. */
export type SessionFormError = {
  readonly field: "title" | "note" | "agenda" | "opensDate" | "date" | "nominations" | "keptReason";
  readonly problem:
    | "title-missing"
    | "title-long"
    | "note-long"
    | "agenda-lines"
    | "agenda-line-long"
    | "opens-unreadable"
    | "opens-past"
    | "opens-too-late"
    | "date-unreadable"
    | "closes-too-soon"
    | "closes-too-late"
    | "nobody-listed"
    | "not-waiting"
    | "no-electorate"
    | "left-out"
    | "no-places"
    | "no-places-of-kind"
    | "kept-missing"
    | "kept-long";
  /** Nominees that it is about. */
  readonly names?: readonly string[];
};

/** A session form that can be acted on, or what is wrong with it. */
type ReadSessionForm =
  | {
      readonly outcome: "complete";
      /** When ballots are taken from; `now` unless a later time was typed. */
      readonly opensAt: Instant;
      readonly closesAt: Instant;
      readonly agenda: readonly string[];
      readonly form: SessionForm;
    }
  | { readonly outcome: "incomplete"; readonly errors: readonly SessionFormError[] };

/** Reads what was typed; `now` decides whether the closing is soon or late enough. */
export const readSessionForm = (typed: SessionForm, now: Instant): ReadSessionForm => {
  const title = Line.parse(typed.title);
  const note = Prose.parse(typed.note);
  const keptReason = Prose.parse(typed.keptReason);
  const agenda = agendaLines(typed.agenda);
  const opensAt = openingTime(typed, now);
  const closesAt = closingTime(typed.date, typed.time);
  const errors: SessionFormError[] = [
    ...(title === "" ? [{ field: "title", problem: "title-missing" } as const] : []),
    ...(title.length > 200 ? [{ field: "title", problem: "title-long" } as const] : []),
    ...(typed.nominations.length === 0
      ? [{ field: "nominations", problem: "nobody-listed" } as const]
      : []),
    ...(keptReason.length > sessionRules.longestWhy
      ? [{ field: "keptReason", problem: "kept-long" } as const]
      : []),
    ...openingErrors(opensAt, now),
    ...closingErrors(closesAt, opensAt ?? now),
    ...(note.length > 2000 ? [{ field: "note", problem: "note-long" } as const] : []),
    ...agendaErrors(agenda),
  ];
  if (opensAt === undefined || closesAt === undefined || errors.length > 0) {
    return { outcome: "incomplete", errors };
  }
  const form = { ...typed, title, note, keptReason, agenda: agenda.join("\n") };
  return { outcome: "complete", opensAt: opensAt > now ? opensAt : now, closesAt, agenda, form };
};

const agendaLines = (typed: string): string[] =>
  typed
    .split(/\r?\n/u)
    .map((line) => Line.parse(line))
    .filter((line) => line !== "");

const agendaErrors = (agenda: readonly string[]): SessionFormError[] => {
  if (agenda.length > sessionRules.agendaLines)
    return [{ field: "agenda", problem: "agenda-lines" }];
  return agenda.some((line) => line.length > sessionRules.agendaLine)
    ? [{ field: "agenda", problem: "agenda-line-long" }]
    : [];
};

const openingTime = (
  { opensDate, opensTime }: Pick<SessionForm, "opensDate" | "opensTime">,
  now: Instant,
): Instant | undefined =>
  opensDate.trim() === "" && opensTime.trim() === "" ? now : closingTime(opensDate, opensTime);

/** A time that has passed since the form was shown opens the session at once. */
const openingErrors = (opensAt: Instant | undefined, now: Instant): SessionFormError[] => {
  if (opensAt === undefined) return [{ field: "opensDate", problem: "opens-unreadable" }];
  if (dayOf(opensAt) < dayOf(now)) return [{ field: "opensDate", problem: "opens-past" }];
  return opensAt > after(now, sessionRules.longest)
    ? [{ field: "opensDate", problem: "opens-too-late" }]
    : [];
};

const closingErrors = (closesAt: Instant | undefined, opensAt: Instant): SessionFormError[] => {
  if (closesAt === undefined) return [{ field: "date", problem: "date-unreadable" }];
  if (closesAt < after(opensAt, sessionRules.shortest)) {
    return [{ field: "date", problem: "closes-too-soon" }];
  }
  return closesAt > after(opensAt, sessionRules.longest)
    ? [{ field: "date", problem: "closes-too-late" }]
    : [];
};

type Facts = {
  readonly season: Pick<Season, "name" | "year" | "awards">;
  readonly body: Session["body"];
};

/**
 * The name that is suggested for a session: what the body does, and what the season is about. A
 * season's own name often begins with such a verb, which is not said twice; whose session it is
 * stands beside the name wherever that is read.
 */
export const suggestedTitle = (facts: Facts, language: Language): string =>
  language === "vi" ? vietnamese(facts) : english(facts);

const vietnamese = ({ season: { name, year }, body }: Facts): string => {
  const { lead, general } = openingWords.vi.form.suggested;
  const verb = /^(bình xét|suy tôn|xét)([ ,]|$)/iu;
  const about = name.trim().replace(/^xét (?=tặng|khen thưởng|đề nghị)/iu, "");
  if (verb.test(about)) return about;
  if (/^(tặng|khen thưởng|đề nghị)/iu.test(about)) return `${lead[body]} ${lowerFirst(about)}`;
  return /^năm \d+$/iu.test(about) ? `${lead[body]} ${general(year)}` : `${lead[body]}: ${about}`;
};

const english = ({ season: { year, awards }, body }: Facts): string => {
  const { lead, general } = openingWords.en.form.suggested;
  const [only, ...others] = awards.flatMap((code) => AwardCodeSchema.safeParse(code).data ?? []);
  return only === undefined || others.length > 0
    ? `${lead[body]} ${general(year)}`
    : `${lead[body]} ${awardOf(only).name.en}, ${year}`;
};

const lowerFirst = (text: string): string =>
  text.slice(0, 1).toLocaleLowerCase("vi") + text.slice(1);

const timePattern = /^([01]?\d|2[0-3])(?:[:hg.]|\s)?([0-5]\d)$/u;

/** The moment of a typed day and time in Vietnam; `17:00`, `17h00` and `1700` are the same. */
export const closingTime = (day: string, time: string): Instant | undefined => {
  const [, hour, minute] = timePattern.exec(time.trim().toLowerCase()) ?? [];
  if (!LocalDate.safeParse(day).success || hour === undefined || minute === undefined) return;
  return new Date(`${day}T${hour.padStart(2, "0")}:${minute}:00.000+07:00`).toISOString();
};

const usualDays = 5;

/** The last day of a session, as a form proposes it: five days on, when people are at work. */
export const suggestedClosing = (now: Instant): LocalDate =>
  dayOf(atWork(after(now, usualDays * 86_400)));
