import type { FieldDefinition, FieldTexts, Option } from "#functions/platform/forms/field-types.rules.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, type FieldInput, type Values } from "#functions/platform/forms/form.rules.ts";
import { sessionRules } from "#schemas/catalogue/votes/session-rules.ts";
import type { Language } from "#schemas/primitives.ts";
import { comparePersonNames } from "#schemas/values/name-order.ts";
import { type Meeting, MeetingForm } from "#schemas/votes/meeting.ts";
import type { Voter } from "#schemas/votes/session.ts";
import { meetingMessages } from "./meeting.messages.ts";

type Member = Pick<Voter, "personId" | "name">;

/**
 * Checkboxes that accept any posted value, in a list that may change while the form is open. The handler checks the
 * values against the current list, and can then say what changed.
 */
export const changingList = (
  texts: FieldTexts & { readonly options: readonly Option[] },
): FieldDefinition<readonly string[]> => ({
  control: field.checkboxes(texts).control,
  read: (input, name) => ({ value: [...new Set(input.getAll(name))].toSorted() }),
});

/** The fields of a meeting. All may be empty. */
export function meetingFields(language: Language, electorate: readonly Member[]) {
  const messages = meetingMessages[language];
  const options = electorate
    .toSorted((a, b) => comparePersonNames(a.name, b.name))
    .map(({ personId, name }) => ({ value: personId, label: name }));
  return {
    meetingForm: field.optional(
      field.choice({
        label: messages.form,
        error: messages.errors["form-unknown"](),
        as: "select",
        options: MeetingForm.options.map((value) => ({ value, label: messages.forms[value] })),
      }),
    ),
    meetingPlace: field.optional(
      field.name({
        label: messages.place,
        hint: messages.placeHint,
        maxChars: sessionRules.maxMeetingPlaceLength,
      }),
    ),
    secretary: field.optional(
      field.name({
        label: messages.secretary,
        hint: messages.secretaryHint,
        maxChars: sessionRules.maxSecretaryLength,
      }),
    ),
    attendedInPerson: field.optional(
      changingList({ label: messages.inPerson, hint: messages.attendanceHint, options }),
    ),
    attendedRemotely: field.optional(changingList({ label: messages.remote, options })),
  };
}

export type MeetingFormInput = Partial<Values<ReturnType<typeof meetingFields>>>;

export const meetingForm = (language: Language, electorate: readonly Member[]) =>
  defineForm(language, meetingFields(language, electorate), (values) =>
    describeMeetingErrors(language, [...validateMeeting(values), ...validateAttendees(values, electorate)]),
  );

export const describeMeetingErrors = (language: Language, errors: readonly MeetingError[]): Record<string, string> =>
  Object.fromEntries(
    errors.map(({ field: name, problem, names = [] }) => [
      name,
      meetingMessages[language].errors[problem](names.join("; ")),
    ]),
  );

export type MeetingError = {
  readonly field: keyof MeetingFormInput;
  readonly problem:
    | "form-missing"
    | "place-missing"
    | "not-a-member"
    | "attended-twice"
    | "not-in-person"
    | "not-remote";
  /** Names of the members that the error concerns. */
  readonly names?: readonly string[];
};

export const toMeetingInput = (meeting: Meeting = {}): FieldInput => ({
  meetingForm: meeting.form ?? "",
  meetingPlace: meeting.place ?? "",
  secretary: meeting.secretary ?? "",
  attendedInPerson: meeting.inPerson ?? [],
  attendedRemotely: meeting.remote ?? [],
});

/** Converts the input to the stored record. Returns undefined if nothing was entered. */
export function toMeeting(input: MeetingFormInput): Meeting | undefined {
  const { meetingForm: form, meetingPlace: place, secretary } = input;
  const inPerson = [...(input.attendedInPerson ?? [])];
  const remote = [...(input.attendedRemotely ?? [])];
  const meeting = {
    ...(form !== undefined && { form }),
    ...(place !== undefined && { place }),
    ...(secretary !== undefined && { secretary }),
    ...(inPerson.length > 0 && { inPerson }),
    ...(remote.length > 0 && { remote }),
  };
  return Object.keys(meeting).length === 0 ? undefined : meeting;
}

/** Checks that the form, place and attendance of a meeting agree with each other. */
export function validateMeeting(input: MeetingFormInput): MeetingError[] {
  const { form, place, inPerson, remote } = toMeeting(input) ?? {};
  if (form === undefined) return (inPerson ?? remote) ? [{ field: "meetingForm", problem: "form-missing" }] : [];
  const hasRoom = form === "in-person" || form === "mixed";
  const hasCall = form === "remote" || form === "mixed";
  return [
    ...(hasRoom && place === undefined ? [{ field: "meetingPlace", problem: "place-missing" } as const] : []),
    ...(inPerson && !hasRoom ? [{ field: "attendedInPerson", problem: "not-in-person" } as const] : []),
    ...(remote && !hasCall ? [{ field: "attendedRemotely", problem: "not-remote" } as const] : []),
  ];
}

/** Checks that each attendee is a member on the day of the session and is listed only once. */
export function validateAttendees(input: MeetingFormInput, electorate: readonly Member[]): MeetingError[] {
  const memberIds = new Set(electorate.map(({ personId }) => personId));
  const fields = ["attendedInPerson", "attendedRemotely"] as const;
  const names = electorate
    .filter(({ personId }) => fields.every((name) => input[name]?.includes(personId)))
    .map(({ name }) => name);
  return [
    ...fields
      .filter((name) => input[name]?.some((id) => !memberIds.has(id)))
      .map((name) => ({ field: name, problem: "not-a-member" }) as const),
    ...(names.length > 0 ? [{ field: "attendedRemotely", problem: "attended-twice", names } as const] : []),
  ];
}
