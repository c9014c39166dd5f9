import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { freezeSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { findReadable } from "../../nominations/find-nomination.ts";
import { objectionsIn } from "../../nominations/objections/objections.rules.ts";
import { AnswerObjectionsPage } from "./answer.page.tsx";
import { answerErrors, typedAnswer } from "./answer.rules.ts";
import { answerWords } from "./answer.messages.ts";
import { writeAnswer } from "./write-answer.ts";

const dependencies = [
  providers.clock,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** The desk answers what the public has against a nominee, one after the other or all at once. */
export const answerObjections =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const seat = freezeSeat(viewer);
    if (!seat) throw new Forbidden("desk");
    const nomination = await findReadable(world)(viewer, params["id"]);
    const [all, events] = await Promise.all([
      world.nominations.objections(nomination.id),
      world.nominations.events(nomination.id),
    ]);
    const open = all.filter(({ answeredAt }) => answeredAt === undefined);
    const shown = { frame, nomination, open, answered: objectionsIn(events) };
    if (method === "GET") return show(AnswerObjectionsPage(shown));
    const typed = typedAnswer(form);
    const errors = answerErrors(typed);
    const { finding } = typed;
    if (finding === undefined || errors.length > 0)
      return show(AnswerObjectionsPage({ ...shown, typed, errors }), 422);
    await writeAnswer(world)(
      nomination.id,
      { person: viewer.person, seat },
      Number(form.get("shown")),
      {
        all: typed.all,
        finding,
        answer: typed.answer === "" ? answerWords.vi.vague : typed.answer,
      },
    );
    return seeOther(pathOf(frame));
  };

export const handler = page({
  name: "answer-objections",
  for: "signed-in",
  run: inject(dependencies, answerObjections),
});
