import { linkPlace, type Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { Prose } from "../../../schemas/primitives.ts";
import type { Visit } from "../../platform/page.ts";
import { after } from "../../../schemas/values/dates.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { questionsIn } from "./questions.rules.ts";
import { toHolders } from "../tell-people.ts";
import { AskPage } from "./ask.page.tsx";
import { questionAsked } from "./questions.mails.ts";
import { say, type Speaker } from "./say.ts";

export type Asking = Pick<World, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

const secondsToAnswer = 60 * 86_400;
const longest = 1000;

/** Whoever appraises a nomination asks its unit something, while the clock runs; each officer gets a link. */
export const askUnit =
  (world: Asking) =>
  async (
    { frame, method, form, query }: Pick<Visit, "form" | "frame" | "method" | "query">,
    nomination: Nomination,
    speaker: Speaker,
    back: string,
  ): Promise<Reply> => {
    const [events, unit] = await Promise.all([
      world.nominations.events(nomination.id),
      world.registry.organisation(nomination.ownerId),
    ]);
    const shown = {
      frame,
      nomination,
      back,
      unit: unit?.name ?? "",
      questions: questionsIn(events),
      said: (["asked", "nobody"] as const).find((one) => one === query.get("said")),
    };
    if (method === "GET") return show(AskPage(shown));
    const typed = Prose.parse(form.get("question") ?? "");
    if (typed === "" || typed.length > longest)
      return show(AskPage({ ...shown, typed, wrong: true }), 422);
    const { outcome, mailed } = await say(world)(
      nomination.id,
      speaker,
      { question: typed },
      (now, number, from) => askingUnit(world)(now, { number, text: typed, from }),
    );
    if (outcome === "over") return show(AskPage({ ...shown, typed }), 409);
    return seeOther(
      `${pathOf(frame)}?said=${outcome === "said" && mailed === 0 ? "nobody" : "asked"}`,
    );
  };

/** Asks each officer of the unit by a link, or asks once more. */
export const askingUnit =
  (world: Pick<World, "clock" | "publicUrl" | "registry">) =>
  (nomination: Nomination, asked: Parameters<typeof questionAsked>[1]): Promise<Mail[]> => {
    const seat = { role: "officer", organisationId: nomination.ownerId } as const;
    const expires = after(world.clock.now(), secondsToAnswer);
    return toHolders(world)(seat, nomination, (facts) => ({
      ...questionAsked(facts, asked, `${world.publicUrl}/question/${linkPlace}`),
      link: {
        purpose: "question",
        subjectId: nomination.id,
        occasion: asked.number,
        expires,
        ...seat,
        personId: facts.to.id,
        email: facts.to.email,
      },
    }));
  };
