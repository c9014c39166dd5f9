import type { NewLink } from "../../../schemas/link.ts";
import type { Mail } from "../../../schemas/mail.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { mayEdit } from "../../nominations/editing.rules.ts";
import { questionsIn } from "../../nominations/ask/questions.rules.ts";
import { reviewingSeats, waitsFor } from "../../nominations/waits-for.ts";
import { totalOf } from "../../nominations/scores/scores.rules.ts";
import type { World } from "../../ports/deps.ts";

type Knowing = Pick<
  World,
  "clock" | "decisions" | "nominations" | "registry" | "seatChanges" | "sessions"
>;

/**
 * A mail that was held up, as it shall leave now: to the address that its reader has today. Undefined
 * when what it asks for is done, cancelled, or asked of somebody else by now.
 */
export const stillWanted =
  (world: Knowing) =>
  async (mail: Mail): Promise<Mail | undefined> => {
    const { kind, about, to, link } = mail;
    if (!link) {
      if (kind !== "returned" && kind !== "reminder") return mail;
      const nomination = await world.nominations.find(about[0] ?? "");
      return nomination?.state === "returned" ? mail : undefined;
    }
    if (link.purpose === "report" || link.purpose === "office")
      return (await isOpen(world, link)) ? mail : undefined;
    const seat = { role: link.role, organisationId: link.organisationId };
    const holders = await world.registry.holdersOf(seat, dayOf(world.clock.now()));
    const holder = holders.find(({ person }) => person.id === (link.deputyFor ?? link.personId));
    if (!holder || !(await isOpen(world, link))) return undefined;
    const { email } = link.deputyFor === undefined ? holder.person : link;
    return { ...mail, to: { ...to, email }, link: { ...link, email } };
  };

/** Whether what a link lets its reader do is still to be done. */
const isOpen = async (world: Knowing, link: NewLink): Promise<boolean> => {
  const { purpose, subjectId, occasion } = link;
  switch (purpose) {
    case "review":
      return (await waitsFor(world)(await reviewingSeats(world)(subjectId))).reviews.length > 0;
    case "ballot": {
      const session = await world.sessions.find(subjectId);
      return session?.state === "open" && session.round === occasion;
    }
    case "chair": {
      const session = await world.sessions.find(subjectId);
      return session?.state === "tied" && session.chairDecision === undefined;
    }
    case "sign":
      return (await world.decisions.find(subjectId))?.state === "waiting";
    case "seat":
      return (await world.seatChanges.find(subjectId))?.answer === undefined;
    case "facts": {
      const nomination = await world.nominations.find(subjectId);
      return nomination !== undefined && mayEdit(nomination);
    }
    case "office":
    case "question": {
      if ((await world.nominations.find(subjectId))?.state === "closed") return false;
      const questions = questionsIn(await world.nominations.events(subjectId), purpose);
      return questions.some(({ number, answer }) => number === occasion && !answer);
    }
    case "pledge": {
      const year = (await world.registry.campaignYears()).find(({ id }) => id === subjectId);
      const [pledge] = year ? await world.registry.pledges(year, [link.organisationId]) : [];
      return pledge?.signed === undefined;
    }
    case "scores": {
      const nomination = await world.nominations.find(subjectId);
      const isChecked = totalOf(nomination?.scoreSheet?.lines ?? [], "checked") !== undefined;
      return (
        nomination?.state === "in-stage" && nomination.dossierVersion === occasion && !isChecked
      );
    }
    case "report": {
      const nomination = await world.nominations.find(subjectId);
      return (
        nomination !== undefined && mayEdit(nomination) && nomination.head?.email === link.email
      );
    }
    case "unit": {
      const joining = (await world.registry.organisation(subjectId))?.joining;
      return joining?.answer === undefined && joining?.version === occasion;
    }
  }
};
