import { Seat, type Person } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, NotFound } from "../../platform/pure/errors.ts";
import { actorIn, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { knownPerson } from "../known-person.ts";
import { followPassing, passSeat } from "../pass-seat.ts";
import { isGuarded } from "../../../schemas/rules/seat-log.rules.ts";
import { needsSecondWord, secondVoices } from "../second-word.ts";
import { unfitFor } from "../unfit.rules.ts";
import { HandOverPage } from "./hand-over.page.tsx";
import { handOverFields, readHandOver } from "./hand-over.rules.ts";
import { proposeChange } from "../propose-change.ts";

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.seating,
  providers.sessions,
];

type HandingOver = DepsFrom<typeof dependencies>;

/**
 * Passes a role to the next person from today on, with all the work that waits for it. One that decides
 * or votes is only proposed to pass: a second person has to agree.
 */
export const handOverRole =
  (world: HandingOver) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const administrator = seatOf(viewer, ["administrator"]);
    if (!administrator) throw new Forbidden("administrator");
    const asked = { role: params["role"], organisationId: params["organisation"] };
    const { data: seat } = Seat.safeParse(asked);
    if (!seat) throw new NotFound("role");
    const [body, holders, second, deciding] = await Promise.all([
      world.registry.organisation(seat.organisationId),
      world.registry.holdersOf(seat, dayOf(world.clock.now())),
      needsSecondWord(world)(seat, viewer.person),
      isGuarded(seat) ? decidingFacts(world, seat, viewer.person) : undefined,
    ]);
    if (!body) throw new NotFound("role");
    const people = holders.map(({ person }) => person);
    const by = { person: viewer.person, seat: administrator };
    const facts = {
      frame,
      seat,
      organisation: body.name,
      holders: people,
      ...(second && deciding),
    };
    if (method === "GET" || people.length === 0) return show(HandOverPage(facts));

    const done = second ? undefined : handedOverBefore(form, people);
    const before = done && (await world.registry.person(form.get("from") ?? ""));
    if (before) return followed(world, { seat, from: before, next: done, by: viewer.person.id });
    const read = readHandOver(form, holders, second);
    if (read.outcome === "incomplete") {
      const { errors } = read;
      return show(HandOverPage({ ...facts, typed: typedIn(form), errors }), 422);
    }
    const next = await knownPerson(world)(read);
    const at = { organisation: body, roles: [seat.role] };
    const holds = await world.registry.seatsOf(next.id, dayOf(world.clock.now()));
    const unfit = unfitFor(next, read.name, holds, at);
    if (unfit) return show(HandOverPage({ ...facts, typed: typedIn(form), unfit }), 422);
    const { from: holding, signsAs, reason } = read;
    if (second) {
      const shown = form.get("shown") ?? "";
      const wanted = { by, seat, leaving: holding.person, next, signsAs, reason, shown };
      const proposed = await proposeChange(world)(wanted);
      return proposed.outcome === "proposed"
        ? seeOther(`/registry?proposed=${proposed.proposal.id}#proposals`)
        : show(HandOverPage({ ...facts, typed: typedIn(form), voices: [] }), 409);
    }
    const givenBy = [viewer.person.id];
    const occasion = occasionOf(world, seat, holding.person, next);
    const word = { actor: actorIn(administrator), givenBy, occasion };
    await passSeat(world)({ holding, next, signsAs, ...word });
    return followed(world, { seat, from: holding.person, next, by: viewer.person.id });
  };

/** Who may give the second word for a seat, and which showing of the form this is. */
const decidingFacts = async (
  world: Pick<World, "clock" | "registry" | "seatChanges">,
  seat: Seat,
  { id: personId, name, email }: Person,
) => {
  const [voices, { version }] = await Promise.all([
    secondVoices(world)({ seat, by: { personId, name, email } }),
    world.seatChanges.end(),
  ]);
  return { voices: voices.map(({ person }) => person.name), shown: String(version) };
};

const typedIn = (form: URLSearchParams) => {
  const [from = "", name = "", email = "", signsAs = "", reason = ""] = handOverFields.map(
    (field) => form.get(field) ?? "",
  );
  return { from, name, email, signsAs, reason };
};

const followed = async (
  world: HandingOver,
  passed: Omit<Parameters<ReturnType<typeof followPassing>>[0], "occasion">,
): Promise<Reply> => {
  const { seat, from, next } = passed;
  const occasion = occasionOf(world, seat, from, next);
  const { asked, left } = await followPassing(world)({ ...passed, occasion });
  return seeOther(`/registry?to=${next.id}&asked=${asked}&left=${left}`);
};

const occasionOf = (
  { clock, digester }: Pick<World, "clock" | "digester">,
  { role, organisationId }: Seat,
  from: Person,
  next: Person,
): string => {
  const named = [role, organisationId, from.id, next.id, dayOf(clock.now())];
  return digester(JSON.stringify(named)).slice(0, 16);
};

/** The same form sent again: who hands over holds the role no more, and who takes over holds it. */
const handedOverBefore = (form: URLSearchParams, people: readonly Person[]): Person | undefined =>
  people.some(({ id }) => id === form.get("from"))
    ? undefined
    : people.find(({ email }) => email.toLowerCase() === form.get("email")?.trim().toLowerCase());

export const handler = page({
  name: "hand-over-role",
  for: "signed-in",
  run: inject(dependencies, handOverRole),
});
