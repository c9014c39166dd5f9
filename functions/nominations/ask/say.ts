import type { Actor } from "../../../schemas/event.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { Person, PersonRole } from "../../../schemas/registry.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { World } from "../../ports/deps.ts";
import { type Question, questionsIn, type Whom } from "./questions.rules.ts";

/** Who speaks, and for which body. */
export type Speaker = {
  readonly person: Person;
  readonly seat: Pick<PersonRole, "organisationId" | "personId" | "role">;
};

/** What is said: a question, or the answer to one of them; by or to an office with more facts. */
type Saying = {
  readonly whom?: Whom;
  readonly facts?: Readonly<Record<string, string>>;
} & ({ readonly question: string } | { readonly answer: string; readonly to: number });

/** Writes the mails that tell of it. */
export type Tell = (
  nomination: Nomination,
  number: number,
  from: string,
  asked: Question | undefined,
) => Promise<readonly Mail[]>;

type Said = {
  /** `stands`: it was said before, or there is another answer by now. */
  readonly outcome: "said" | "stands" | "over";
  readonly mailed: number;
};

/** Adds a question or an answer to the story of a nomination, once; it stays where it is, and so does its due date. */
export const say =
  (world: Pick<World, "clock" | "mailer" | "nominations" | "registry">) =>
  async (id: Id, speaker: Speaker | string, saying: Saying, tell: Tell): Promise<Said> => {
    const { clock, mailer, nominations } = world;
    const { whom = "question", facts } = saying;
    const { from, actor } = await namesOf(world, speaker);
    return retryOnConflict(async () => {
      const nomination = await nominations.find(id);
      if (!nomination) throw new NotFound("nomination");
      const all = questionsIn(await nominations.events(id), whom);
      const isQuestion = "question" in saying;
      const asked = isQuestion ? undefined : all.find(({ number }) => number === saying.to);
      if (!isQuestion && !asked) throw new NotFound("question");
      const stands = isQuestion
        ? all.some(
            (one) =>
              one.text === saying.question &&
              one.facts["mailbox"] === facts?.["mailbox"] &&
              !one.answer,
          )
        : asked?.answer !== undefined;
      if (stands) return { outcome: "stands", mailed: 0 };
      if (isQuestion ? nomination.state !== "in-stage" : nomination.state === "closed")
        return { outcome: "over", mailed: 0 };
      const at = clock.now();
      const number = isQuestion ? all.length + 1 : saying.to;
      const mails = await tell(nomination, number, from, asked);
      await nominations.save({
        before: nomination,
        after: {
          ...nomination,
          updatedAt: at,
          ...(facts?.["verdict"] === "against" && { against: (nomination.against ?? 0) + 1 }),
        },
        events: [
          {
            kind: isQuestion ? `${whom}-asked` : `${whom}-answered`,
            at,
            actor,
            facts: {
              ...facts,
              ...(isQuestion
                ? { question: saying.question, from }
                : { answer: saying.answer, to: String(number), from }),
            },
          },
        ],
        mails,
      });
      const now = mails.filter(({ notBefore }) => notBefore === undefined);
      await mailer.sendWritten(...now);
      return { outcome: "said", mailed: now.length };
    });
  };

/** Somebody with a seat by name and body; whoever answers for an office by the words of that answer. */
const namesOf = async (
  { registry }: Pick<World, "registry">,
  speaker: Speaker | string,
): Promise<{ readonly from: string; readonly actor: Actor }> => {
  if (typeof speaker === "string") return { from: speaker, actor: { kind: "body", name: speaker } };
  const { person, seat } = speaker;
  const body = await registry.organisation(seat.organisationId);
  return { from: [person.name, body?.name].filter(Boolean).join(", "), actor: actorIn(seat) };
};
