import { consultRules } from "../../../schemas/catalogue/consult-rules.ts";
import type { NewLink } from "../../../schemas/link.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Visit } from "../../platform/page.ts";
import { after, dayOf } from "../../../schemas/values/dates.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { dueAfter, morningBefore } from "../../../schemas/values/working-days.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { AskOfficePage } from "./ask-office.page.tsx";
import { type Asking, askUnit } from "./ask-unit.ts";
import {
  type Consulted,
  consultedIn,
  dueOf,
  officeErrors,
  readerOf,
  typedOffice,
} from "./offices.rules.ts";
import { type Again, officeAsked } from "./questions.mails.ts";
import { say, type Speaker } from "./say.ts";

type AskingOffices = Asking & Pick<World, "digester">;
type AskingVisit = Pick<Visit, "form" | "frame" | "method" | "query">;

/** Whoever appraises a nomination asks its unit or, where the page is for that, an office outside the alliance. */
export const askSomebody =
  (world: AskingOffices) =>
  (visit: AskingVisit, ...about: [Nomination, Speaker, string]): Promise<Reply> => {
    const { method, form, query } = visit;
    const isForOffice = (method === "GET" ? query : form).get("whom") === "office";
    return (isForOffice ? askOffice : askUnit)(world)(visit, ...about);
  };

/** Asks an office without an account what it knows of the nominee, by a mailed link; the clock of the stage runs on. */
const askOffice =
  (world: AskingOffices) =>
  async (
    { frame, method, form, query }: AskingVisit,
    nomination: Nomination,
    speaker: Speaker,
    back: string,
  ): Promise<Reply> => {
    const now = world.clock.now();
    const shown = {
      frame,
      nomination,
      back,
      done: query.has("said"),
      consulted: consultedIn(await world.nominations.events(nomination.id), now),
      typed: {
        office: "",
        email: "",
        question: consultRules.question,
        until: dayOf(dueAfter(now, consultRules.workingDays)),
      },
    };
    if (method === "GET") return show(AskOfficePage(shown));
    const typed = typedOffice(form);
    const errors = officeErrors(typed, [speaker.person, ...(await ofUnit(world, nomination))], now);
    if (errors.length > 0) return show(AskOfficePage({ ...shown, typed, errors }), 422);
    const { office, email, question } = typed;
    const due = dueOf(typed);
    // Where a mail came back, the same office can be asked the same once more.
    const vain = shown.consulted.filter(({ unreached }) => unreached).length;
    const mailbox = world.digester(`${vain} ${email.toLowerCase()}`).slice(0, 16);
    const { outcome } = await say(world)(
      nomination.id,
      speaker,
      { whom: "office", question, facts: { office, mailbox, due } },
      async (current, number, from) => {
        const { role, organisationId } = speaker.seat;
        const link: NewLink = {
          purpose: "office",
          subjectId: current.id,
          occasion: number,
          email,
          role,
          organisationId,
          personId: readerOf(mailbox, number),
          expires: after(due, consultRules.daysLate * 86_400),
        };
        const asked = { number, text: question, from, due, office };
        const notBefore = morningBefore(due, consultRules.daysToRemind);
        const asking = askingOffice(world);
        return [
          await asking(current, link, asked),
          ...(notBefore > after(now, 86_400)
            ? [{ ...(await asking(current, link, { ...asked, again: "again" })), notBefore }]
            : []),
        ];
      },
    );
    if (outcome === "over") return show(AskOfficePage({ ...shown, typed }), 409);
    return seeOther(`${pathOf(frame)}?whom=office&said=asked`);
  };

/** The mail that asks an office, or asks it once more. */
export const askingOffice =
  ({ registry, publicUrl }: Pick<World, "publicUrl" | "registry">) =>
  async (
    nomination: Nomination,
    link: NewLink,
    asked: Pick<Consulted, "due" | "from" | "number" | "office" | "text"> & Again,
  ): Promise<Mail> => {
    const [season, unit] = await Promise.all([
      registry.season(nomination.seasonId),
      registry.organisation(nomination.ownerId),
    ]);
    const { personId: id, email } = link;
    const facts = {
      nomination,
      publicUrl,
      isOffice: true,
      to: { id, name: asked.office, email },
      season: { name: season?.name ?? nomination.seasonId },
    };
    const { purpose, subjectId, occasion, role, organisationId, expires } = link;
    return {
      ...officeAsked(facts, { ...asked, unit: unit?.name ?? "" }),
      link: { purpose, subjectId, occasion, personId: id, email, role, organisationId, expires },
    };
  };

/** The nominee, its unit and whoever speaks for them: what they know, the dossier says. */
const ofUnit = async (
  { clock, registry }: Pick<World, "clock" | "registry">,
  { ownerId, nominee, head }: Nomination,
) => {
  const ids = [...new Set([ownerId, nominee.organisationId])];
  const today = dayOf(clock.now());
  const [units, ...holders] = await Promise.all([
    registry.organisations(ids),
    ...ids.map((id) => registry.holdersAt(id, today)),
  ]);
  const people = holders.flat().map(({ person }) => person);
  return [{ name: nominee.name }, ...units, ...people, ...(head ? [head] : [])];
};
