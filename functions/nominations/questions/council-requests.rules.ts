import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { AddendumFile, type RequestCount } from "#schemas/nominations/council-request.ts";
import type { ReadableEvent } from "#schemas/nominations/event.ts";
import type { Id, Instant } from "#schemas/primitives.ts";
import type { Session } from "#schemas/votes/session.ts";
import { extractQuestions, type Question } from "./questions.rules.ts";

/** A question to the unit by a member of the council, who is never recorded. */
export type CouncilRequest = Question & {
  readonly sessionId: Id;
  /** The closing time of the vote when the request was made. */
  readonly due: Instant;
  readonly files: readonly AddendumFile[];
};

/** The author of every request, as events and emails name them. */
export const anonymousMember = "Một thành viên Hội đồng";

export const buildRequestFacts = (sessionId: Id, due: Instant) => ({ askedIn: sessionId, due });

export const isCouncilRequest = ({ facts }: Pick<ReadableEvent, "facts">): boolean => facts.askedIn !== undefined;

/** A request is due only while its vote is open. After that it can still be answered, but is never late. */
export const isVoting = ({ state, closesAt }: Pick<Session, "closesAt" | "state">, now: Instant): boolean =>
  state === "open" && now < closesAt;

export function buildAddendumFacts(files: readonly AcceptedFile[]): { addendum?: string } {
  return files.length === 0 ? {} : { addendum: JSON.stringify(AddendumFile.array().parse(files)) };
}

/** Keeps the council's requests, of all sessions or of one. */
export function toCouncilRequests(questions: readonly Question[], ofSession?: Id): CouncilRequest[] {
  return questions.flatMap((question) => {
    const { askedIn: sessionId, due = question.at } = question.facts;
    if (sessionId === undefined || (ofSession !== undefined && sessionId !== ofSession)) return [];
    const files = AddendumFile.array().parse(JSON.parse(question.answer?.facts.addendum ?? "[]"));
    return [{ ...question, sessionId, due, files }];
  });
}

export const extractRequests = (events: readonly ReadableEvent[], ofSession?: Id): CouncilRequest[] =>
  toCouncilRequests(extractQuestions(events), ofSession);

export function findAddendumFile(
  events: readonly ReadableEvent[],
  fileId: string | undefined,
): AddendumFile | undefined {
  return extractRequests(events)
    .flatMap(({ files }) => files)
    .find(({ id }) => id === fileId);
}

export function countRequests(
  events: readonly ReadableEvent[],
  { sessionId, nominationId }: Pick<RequestCount, "nominationId" | "sessionId">,
): RequestCount {
  const requests = extractRequests(events, sessionId);
  const answeredAt = requests.flatMap(({ answer }) => answer?.at ?? []).toSorted();
  return {
    sessionId,
    nominationId,
    asked: requests.length,
    open: requests.length - answeredAt.length,
    ...(answeredAt.length > 0 && { lastAnsweredAt: answeredAt.at(-1) }),
  };
}
