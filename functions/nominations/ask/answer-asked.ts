import type { Nomination } from "../../../schemas/nomination.ts";
import { Prose } from "../../../schemas/primitives.ts";
import type { Visit } from "../../platform/page.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { questionsIn, type Whom } from "./questions.rules.ts";
import { AnswerPage } from "./answer.page.tsx";
import type { Asking } from "./ask-unit.ts";
import { questionAnswered } from "./questions.mails.ts";
import { say, type Speaker, type Tell } from "./say.ts";

const longest = 2000;

/** An officer answers what the unit was asked about its nomination; the first answer stands. */
export const answerAsked =
  (world: Asking) =>
  async (
    { frame, method, form, query }: Pick<Visit, "form" | "frame" | "method" | "query">,
    nomination: Nomination,
    speaker: Speaker,
  ): Promise<Reply> => {
    const questions = questionsIn(await world.nominations.events(nomination.id));
    const shown = { frame, nomination, questions, done: query.has("said") };
    if (method === "GET") return show(AnswerPage(shown));
    const to = Number(form.get("to"));
    const answer = Prose.parse(form.get(`answer-${to}`) ?? "");
    if (answer === "" || answer.length > longest)
      return show(AnswerPage({ ...shown, wrong: { to, answer } }), 422);
    await say(world)(nomination.id, speaker, { answer, to }, toAsker(world, answer));
    return seeOther(`${pathOf(frame)}?said=answered`);
  };

/** Tells whoever asked what was answered. */
export const toAsker =
  (world: Asking, answer: string, whom: Whom = "question"): Tell =>
  async (now, number, from, asked) => {
    const asker = asked?.actor.kind === "person" ? asked.actor.personId : "";
    const [person, season] = await Promise.all([
      world.registry.person(asker),
      world.registry.season(now.seasonId),
    ]);
    if (!person || !asked) return [];
    const facts = {
      nomination: now,
      to: person,
      publicUrl: world.publicUrl,
      season: { name: season?.name ?? now.seasonId },
    };
    return [questionAnswered(facts, { whom, number, question: asked.text, answer, from })];
  };
