import * as z from "zod";
import { nationalAllianceId } from "../../../schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "../../../schemas/registry-file.ts";
import type { Person } from "../../../schemas/registry.ts";
import { RegistryLoaded } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { deploymentStep } from "../../platform/deployment-step.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { after, dayOf, inForce } from "../../../schemas/values/dates.ts";
import { step } from "../../platform/step.ts";
import { hasComeIn } from "../../auth/come-in.ts";
import { knownPerson } from "../known-person.ts";
import { firstAdministrator } from "./first-administrator.mails.ts";

/** A data file, and who shall be administrator where there has never been one. */
const Loading = RegistryFile.extend({ firstAdministrator: z.email().toLowerCase().optional() });

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.webSessions,
];

type Needed = DepsFrom<typeof dependencies>;

/** Loads a data file into the registry. Loading the same file again changes nothing. */
export const loadRegistry =
  (world: Needed) =>
  async ({
    firstAdministrator: email,
    ...file
  }: z.output<typeof Loading>): Promise<RegistryLoaded> => {
    await world.registry.load(file);
    if (email !== undefined) await appoint(world, email);
    return {
      organisations: file.organisations.length,
      people: file.people.length,
      seasons: file.seasons.length,
    };
  };

const secondsToComeIn = 7 * 86_400;

/**
 * Fills the first administrator's seat as any file would, and mails a way in: again whenever the same address
 * is named, until its owner has come in, for a mail can be lost or lie unread until its link has expired.
 */
const appoint = async (world: Needed, email: string): Promise<void> => {
  const { clock, registry } = world;
  const day = dayOf(clock.now());
  const seats = await registry.seatsAt(nationalAllianceId);
  const held = seats.filter(({ role }) => role === "administrator");
  const person = await knownPerson(world)({ name: email, email });
  if (held.length > 0) {
    const holds = held.some((seat) => seat.personId === person.id && inForce(seat, day));
    if (holds && !(await hasComeIn(world, person))) await mailWayIn(world, person);
    return;
  }
  const seat = { role: "administrator", organisationId: nationalAllianceId, from: day };
  // The mail first: should this end half-way, the next time does both, and nobody is left without.
  await mailWayIn(world, person);
  await registry.load(
    RegistryFile.parse({ people: [person], roles: [{ ...seat, personId: person.id }] }),
  );
};

const mailWayIn = async (world: Needed, person: Person): Promise<void> => {
  const now = world.clock.now();
  const secret = world.random.token();
  const occasion = world.digester(secret).slice(0, 16);
  const expires = after(now, secondsToComeIn);
  await world.webSessions.keepWay(secret, { email: person.email, returnTo: "/registry", expires });
  await world.mailer.sendSecret(
    firstAdministrator(person, { publicUrl: world.publicUrl, expires, occasion }),
    secret,
  );
};

export const handler = deploymentStep(
  step({
    name: "load-registry",
    input: Loading,
    output: RegistryLoaded,
    run: inject(dependencies, loadRegistry),
  }),
);
