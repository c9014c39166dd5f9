import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followLink } from "../../auth/follow-link.ts";
import { toAsker } from "./answer-asked.ts";
import { AnswerForOfficePage } from "./answer-for-office.page.tsx";
import { answerErrors, consultedIn, typedAnswer } from "./offices.rules.ts";
import { officeWords } from "./offices.messages.ts";
import { say } from "./say.ts";

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** An office outside the alliance answers by the link that was mailed: read on GET, sent on POST; the first answer stands. */
export const answerForOffice =
  (world: DepsFrom<typeof dependencies>) =>
  async ({
    frame,
    method,
    form,
    token,
  }: Pick<Visit, "form" | "frame" | "method"> & { readonly token: string }): Promise<Reply> => {
    const followed = await followLink(world)(token, "office");
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { subjectId, occasion } = followed.link;
    const [nomination, events] = await Promise.all([
      world.nominations.find(subjectId),
      world.nominations.events(subjectId),
    ]);
    const asked = consultedIn(events, world.clock.now()).find(({ number }) => number === occasion);
    if (!nomination || !asked) throw new NotFound("question");
    if (!asked.answer && nomination.state === "closed")
      return showDeadLink(world)(frame, "superseded");
    const unit = await world.registry.organisation(nomination.ownerId);
    const shown = { frame, nomination, asked, unit: unit?.name ?? "" };
    if (method === "GET" || asked.answer) return show(AnswerForOfficePage(shown));

    const typed = typedAnswer(form);
    const errors = answerErrors(typed);
    const { verdict, what, name, position } = typed;
    if (verdict === undefined || errors.length > 0)
      return show(AnswerForOfficePage({ ...shown, typed, errors }), 422);
    const answer = verdict === "against" ? what : "";
    const told = [officeWords.vi.verdicts[verdict], answer].filter(Boolean).join(": ");
    await say(world)(
      subjectId,
      [name, position, asked.office].join(", "),
      { whom: "office", answer, to: occasion, facts: { verdict } },
      toAsker(world, told, "office"),
    );
    return seeOther(pathOf(frame));
  };

export const handler = page({
  name: "answer-for-office",
  for: "link",
  run: inject(dependencies, answerForOffice),
});
