import type { Decision } from "../../schemas/decision.ts";
import type { Mail } from "../../schemas/mail.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { Person, Seat } from "../../schemas/registry.ts";
import { askingSigner, signingSeat } from "../decisions/ask-signer.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { recusedAt } from "../nominations/recusals.ts";
import { askingForReviewer } from "../nominations/tell-people.ts";
import { tellNow, type Telling } from "../nominations/tell-today.ts";
import type { World } from "../ports/deps.ts";

/** How many nominations and decisions wait for the next person, as far as they were looked at. */
export type PassedOn = { readonly asked: number; readonly left: number };

/** What one request has the time for. */
const most = 100;

/**
 * Tells the next holder of a seat, and nobody else, of everything that waits for it. Links of the person before are
 * void already, because they name somebody who holds the seat no more. An `occasion` sends the list once more, where
 * its reader cannot open the one of today.
 */
export const passWorkOn =
  (world: Telling & Pick<World, "decisions">) =>
  async (
    seat: Seat,
    next: Person,
    occasion?: string,
    /** Whether to ask for this signature; whoever takes another's place is asked for all. */
    isWanted: (decisionId: Id) => Promise<boolean> = () => Promise.resolve(true),
  ): Promise<PassedOn> => {
    const waiting = await everythingHeld(world, seat);
    await fewAtOnce(waiting.slice(0, most), (nomination) => markRecused(world, nomination, seat));
    await tellNow(world)(next, occasion);
    const unsigned = await unsignedBy(world, seat);
    await fewAtOnce(unsigned.slice(0, most), async (decision) => {
      if (await isWanted(decision.id))
        await world.mailer.send(...onlyTo(next, await askingSigner(world)(decision, true)));
    });
    const asked = Math.min(waiting.length, most) + Math.min(unsigned.length, most);
    return { asked, left: waiting.length + unsigned.length - asked };
  };

/** The others who hold the seat were asked before; the desk learns where nobody may answer. */
const onlyTo = ({ id }: Person, mails: readonly Mail[]): Mail[] =>
  mails.filter(({ to, kind }) => to.personId === id || kind.endsWith("-recused"));

/** Notes who of today's holders may not judge a review that waits; the desk is asked where nobody may. */
const markRecused = async (world: Telling, nomination: Nomination, seat: Seat): Promise<void> => {
  const { nominations, mailer } = world;
  const stage = await nominations.stage(nomination.id, nomination.visit);
  if (stage?.kind !== "review" || stage.answer) return;
  const recused = await recusedAt(world)(nomination, stage.stage, seat);
  if (recused.join() === (stage.recused ?? []).join()) return;
  const marked = { ...stage, recused };
  const mails = await askingForReviewer(world)(nomination, marked, `h${stage.version}`);
  await nominations.save({
    before: nomination,
    after: nomination,
    events: [],
    stage: marked,
    mails,
  });
  await mailer.sendWritten(...mails);
};

const unsignedBy = async (
  { decisions }: Pick<World, "decisions">,
  seat: Seat,
): Promise<Decision[]> => {
  const signs =
    seat.role === signingSeat.role && seat.organisationId === signingSeat.organisationId;
  if (!signs) return [];
  return (await decisions.unfinished()).filter(({ state }) => state === "waiting");
};

const everythingHeld = async (
  { nominations }: Pick<World, "nominations">,
  seat: Seat,
): Promise<Nomination[]> => {
  const all: Nomination[] = [];
  for (const votes of [false, true]) {
    let cursor: string | undefined;
    do {
      const page = await nominations.heldBy(seat, cursor, votes);
      all.push(...page.items);
      cursor = page.next;
    } while (cursor !== undefined && all.length < 10 * most);
  }
  return all;
};
