import type { Person, PersonRole } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import type { Viewer } from "../../platform/pure/page-context.ts";
import { actorIn, deskSeat, seatOf } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import type { SeatHolder } from "../../ports/registry.ts";
import { followCorrection, writeCorrection } from "../correct-record.ts";
import { keptOrganisation } from "../kept-provinces.ts";
import { proposeChange } from "../propose-change.ts";
import { decides, isGuarded } from "../../../schemas/rules/seat-log.rules.ts";
import { needsSecondWord, secondVoices } from "../second-word.ts";
import { CorrectPage } from "./correct.page.tsx";
import { type CorrectError, readCorrection, typedCorrection } from "./correct.rules.ts";
import { correctWords } from "./correct.messages.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.mailer,
  providers.mailRecords,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
];

type Correcting = DepsFrom<typeof dependencies>;

/**
 * Corrects somebody's name or mail address. Whoever reads the mailbox of a person who decides or votes can do
 * both, so there a second person has to agree, as soon as there is one.
 */
export const correctPerson =
  (world: Correcting) =>
  async ({ frame, viewer, method, params, form }: SignedInVisit): Promise<Reply> => {
    const { registry } = world;
    const id = params["person"] ?? "";
    const [person, seats, { version }] = await Promise.all([
      registry.person(id),
      registry.seatsFrom(id, dayOf(world.clock.now())),
      world.seatChanges.end(),
    ]);
    if (!person) throw new NotFound("person");
    const [by, guarded] = await Promise.all([
      keeperOf(world, viewer, seats),
      guardedSeat(world, viewer, person, seats),
    ]);
    const shown = {
      frame,
      seats,
      name: person.name,
      voices: guarded?.voices ?? [],
      values: { was: form.get("was") ?? person.email, shown: form.get("shown") ?? String(version) },
    };
    // The first administrator is called by the address until there is a name.
    const unnamed = person.name === person.email;
    const blank = unnamed
      ? { ...person, name: "", reason: correctWords[frame.language].firstName }
      : { ...person, reason: "" };
    if (method === "GET") return show(CorrectPage({ ...shown, form: blank }));
    const typed = typedCorrection(form);
    const refuse = (errors: readonly CorrectError[]) =>
      show(CorrectPage({ ...shown, form: typed, errors }), 422);
    const read = readCorrection(typed);
    if (read.outcome === "incomplete") return refuse(read.errors);
    const now = { id: person.id, ...read.now };
    const taken = await registry.personByEmail(now.email);
    if (taken && taken.id !== person.id) return refuse([{ field: "email", problem: "taken" }]);

    const { reason } = read;
    const isSame = now.name === person.name && now.email === person.email;
    if (guarded && !isSame) {
      const proposed = await proposeChange(world)({
        by: { person: viewer.person, seat: by },
        seat: guarded.seat,
        leaving: person,
        next: now,
        signsAs: undefined,
        reason,
        shown: shown.values.shown,
        corrects: { name: person.name, email: person.email },
      });
      return proposed.outcome === "proposed"
        ? seeOther(`/registry?proposed=${proposed.proposal.id}#proposals`)
        : refuse([{ field: "email", problem: "nobody" }]);
    }
    const isOwn = person.id === viewer.person.id;
    if (isOwn && now.email !== person.email) return refuse([{ field: "email", problem: "own" }]);
    const named = [now, shown.values.was, reason, shown.values.shown];
    const correction = {
      was: isSame ? { ...person, email: shown.values.was } : person,
      now,
      reason,
      by: viewer.person.name,
      occasion: world.digester(JSON.stringify(named)).slice(0, 16),
    };
    // The same form, sent before, only has the rest done.
    if (!isSame) {
      const precondition = () => assertUnguarded(world, viewer, person);
      await writeCorrection(world)(correction, { actor: actorIn(by), precondition });
    }
    await followCorrection(world)(correction);
    return seeOther(
      deskSeat(viewer)
        ? "/registry?said=corrected"
        : `/registry/organisations/${seats[0]?.organisationId ?? ""}?said=kept`,
    );
  };

/** By which seat somebody corrects a person: an administrator anybody, others the officers whom they keep. */
const keeperOf = async (
  world: Pick<World, "clock" | "registry">,
  viewer: Viewer,
  seats: readonly PersonRole[],
): Promise<PersonRole> => {
  const administrator = seatOf(viewer, ["administrator"]);
  if (administrator) return administrator;
  const by = seatOf(viewer, ["desk", "reviewer"]);
  if (!by || seats.length === 0 || seats.some(({ role }) => role !== "officer"))
    throw new Forbidden("administrator");
  for (const { organisationId } of seats) await keptOrganisation(world)(viewer, organisationId);
  return by;
};

/** Stops a correction without approval when the person has gained a guarded seat during the request. */
const assertUnguarded = async (
  world: Pick<World, "clock" | "registry">,
  viewer: Viewer,
  person: Person,
): Promise<void> => {
  const seats = await world.registry.seatsFrom(person.id, dayOf(world.clock.now()));
  if (await guardedSeat(world, viewer, person, seats))
    throw new StaleWrite(`The seats of ${person.id} changed during the correction`);
};

/** The first seat of a person for which somebody else has to agree, and who may. */
const guardedSeat = async (
  world: Pick<World, "clock" | "registry">,
  { person: { id: personId, name, email } }: Viewer,
  corrects: Person,
  seats: readonly PersonRole[],
): Promise<{ readonly seat: PersonRole; readonly voices: readonly string[] } | undefined> => {
  const seat = seats.find(({ role }) => decides(role)) ?? seats.find(isGuarded);
  if (!seat) return undefined;
  const by = { personId, name, email };
  const [needed, voices] = await Promise.all([
    needsSecondWord(world)(seat, { id: personId }),
    secondVoices(world)({ seat, by, from: corrects.id, corrects }),
  ]);
  return needed ? { seat, voices: voices.map(nameOf) } : undefined;
};

const nameOf = ({ person }: SeatHolder): string => person.name;

export const handler = page({
  name: "correct-person",
  for: "signed-in",
  run: inject(dependencies, correctPerson),
});
