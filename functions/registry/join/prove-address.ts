import { seatRules } from "../../../schemas/catalogue/seat-rules.ts";
import type { JoinRequest } from "../../../schemas/joining.ts";
import type { Organisation, Person } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { askKeepers } from "../../desk/ask-keepers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { StaleWrite } from "../../platform/pure/errors.ts";
import { isListed } from "../../platform/pure/listed.ts";
import { dueAfter } from "../../../schemas/values/working-days.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { comeIn } from "../../auth/come-in.ts";
import { knownPerson } from "../known-person.ts";
import { ProofPage } from "../../auth/proof.page.tsx";
import { proven } from "../../auth/proof.ts";
import { codeInLink } from "../../auth/sign-in/sign-in.rules.ts";
import { joinedProvinces } from "./ask-to-join.ts";
import { JoinPage } from "./join.page.tsx";
import { joinPlaces, kindOf, mostRequests, typedJoin } from "./join.rules.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.registry,
  providers.webSessions,
];

type Joining = DepsFrom<typeof dependencies>;

/** Takes the mailed code; with it the request goes to whoever keeps the province, and its sender comes in. */
export const proveAddress =
  (world: Joining) =>
  async (visit: Visit): Promise<Reply> => {
    const { frame, method, query, form } = visit;
    const shown = { frame, at: joinPlaces, typed: typedJoin(form) };
    if (method === "GET") {
      return show(ProofPage({ ...shown, code: codeInLink(query.get("code")) }));
    }
    const way = await proven(world)("join", visit);
    const refused = typeof way === "string" ? way : "code";
    if (typeof way === "string" || !way.joining) {
      const code = form.get("code") ?? "";
      return show(ProofPage({ ...shown, code, refused }), refused === "code" ? 422 : 429);
    }
    const { email, joining } = way;
    const person = await knownPerson(world)({ name: joining.name, email });
    if (!(await request(world, person, joining))) {
      const provinces = await joinedProvinces(world);
      const kept = { ...joining, email };
      return show(JoinPage({ frame, provinces, typed: kept, errors: ["busy"] }), 429);
    }
    return comeIn(world)(visit, person, way.returnTo);
  };

/**
 * Writes the request, or corrects the one that this person has open, and asks who keeps the province. Whoever
 * nominates for the cooperative already just comes in. Answers no where a province gets too many.
 */
const request = async (world: Joining, person: Person, asked: JoinRequest): Promise<boolean> => {
  const { registry, clock, digester } = world;
  const at = clock.now();
  const today = dayOf(at);
  const seats = (await registry.seatsOf(person.id, today)).filter(({ role }) => role === "officer");
  const own = await registry.organisations(seats.map(({ organisationId }) => organisationId));
  const facts = factsOf(asked);
  const twin = await registry.twinOf(facts, today);
  if (twin && own.some(({ id }) => id === twin.id)) return true;
  const before = own.find((unit) => !isListed(unit));
  const unit: Organisation = {
    id: before?.id ?? `o-${digester(JSON.stringify([person.id, at])).slice(0, 16)}`,
    ...facts,
    from: before?.from ?? today,
    predecessors: [],
    sample: false,
    joining: {
      personId: person.id,
      position: asked.position,
      unit: asked.unit,
      at,
      ...(asked.phone !== "" && { phone: asked.phone }),
      ...(twin && { twin: twin.id }),
      due: dueAfter(at, seatRules.workingDaysToConfirm),
      version: (before?.joining?.version ?? 0) + 1,
    },
  };
  // The same form, sent before.
  if (before && !before.joining?.answer && says(before) === says(unit)) return true;
  if (!(await world.webSessions.allows(`requests of ${asked.province}`, mostRequests)))
    return false;
  const seat = { role: "officer", organisationId: unit.id, personId: person.id } as const;
  const mails = await askKeepers(world)(unit, person, "1");
  try {
    await registry.join(unit, {
      people: [person],
      mails,
      roles: before ? [] : [{ ...seat, from: today }],
    });
  } catch (error) {
    // It was answered at this very moment: the next page says so.
    if (error instanceof StaleWrite) return true;
    throw error;
  }
  await world.mailer.sendWritten(...mails);
  return true;
};

const factsOf = ({ unit, registrationNumber, province, place }: JoinRequest) => ({
  kind: kindOf(unit),
  name: unit,
  province,
  ...(place !== "" && { place }),
  ...(registrationNumber !== "" && { registrationNumber }),
});

const says = ({ name, province, place, registrationNumber, joining }: Organisation): string =>
  JSON.stringify([name, province, place, registrationNumber, joining?.position, joining?.phone]);

export const handler = page({
  name: "prove-address",
  for: "everyone",
  run: inject(dependencies, proveAddress),
});
