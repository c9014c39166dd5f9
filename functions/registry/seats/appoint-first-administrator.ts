import { hasSignedIn } from "#functions/auth/start-web-session.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { signInLinkTtlSeconds } from "#schemas/auth/web-session.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { LoadedRegistryCounts } from "#schemas/runtime/steps.ts";
import { addSeconds, isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { findOrBuildPerson } from "../people/find-or-build-person.ts";
import { firstAdministratorMail } from "./first-administrator.mails.ts";

type AppointmentDeps = Pick<
  Deps,
  "clock" | "hasher" | "importRegistryFile" | "mailer" | "publicUrl" | "random" | "registry" | "webSessions"
>;
type EmailOutcome = NonNullable<LoadedRegistryCounts["firstAdministratorEmail"]>;
type AppointmentOutcome = Pick<LoadedRegistryCounts, "firstAdministratorEmail" | "firstAdministratorIgnored">;

const ignoredReason =
  "this system has already had an administrator. An administrator, the chairman or the council's chair can propose another. " +
  "Without them, load a registry file, as functions/registry/seats/README.md shows";

/**
 * Appoints the first administrator through an ordinary registry load and emails a sign-in link. Naming the same address
 * again resends the link until its owner has signed in, since an email can be lost or its link can expire. Naming
 * another address corrects a mistyped one.
 */
export async function appointFirstAdministrator(deps: AppointmentDeps, email: string): Promise<AppointmentOutcome> {
  const day = toLocalDate(deps.clock.now());
  const seats = await deps.registry.listSeatsByOrganisation(nationalAllianceId);
  const terms = seats.filter(({ role }) => role === "administrator");
  const person = await findOrBuildPerson(deps, { name: email, email });
  if (terms.length === 0) return { firstAdministratorEmail: await appoint(deps, person) };

  if (terms.some((term) => term.personId === person.id && isInForce(term, day))) {
    const isInside = await hasSignedIn(deps, person);
    return { firstAdministratorEmail: isInside ? "not-needed" : await sendSignInLink(deps, person) };
  }

  const seat = await findCorrectableSeat(deps, seats, email);
  if (!seat) return { firstAdministratorEmail: "not-needed", firstAdministratorIgnored: ignoredReason };
  return { firstAdministratorEmail: await correctAddress(deps, seat, email) };
}

async function appoint(deps: AppointmentDeps, person: Person): Promise<EmailOutcome> {
  const from = toLocalDate(deps.clock.now());
  const seat = { role: "administrator", organisationId: nationalAllianceId, personId: person.id, from };
  // Send the email first: if this fails halfway, the next run repeats both steps, so the administrator is never left
  // without a link.
  const outcome = await sendSignInLink(deps, person);
  await deps.importRegistryFile(RegistryFile.parse({ people: [person], roles: [seat] }));
  return outcome;
}

/**
 * A correction skips the second approval, so it applies only to an appointment that nobody has used. A sign-in is
 * remembered for a year; a second seat and an entered name show for longer that somebody has worked here.
 */
async function findCorrectableSeat(
  deps: AppointmentDeps,
  nationalSeats: readonly PersonRole[],
  newEmail: string,
): Promise<PersonRole | undefined> {
  const [seat, ...others] = nationalSeats;
  if (!seat || others.length > 0 || !isInForce(seat, toLocalDate(deps.clock.now()))) return undefined;

  const holder = await deps.registry.findPerson(seat.personId);
  if (!holder || holder.name !== holder.email || (await hasSignedIn(deps, holder))) return undefined;

  const isAddressTaken = (await deps.registry.findPersonByEmail(newEmail)) !== undefined;
  return isAddressTaken ? undefined : seat;
}

/** The link is sent second, because a change of address ends every earlier one. The next run resends a lost link. */
async function correctAddress(deps: AppointmentDeps, seat: PersonRole, email: string): Promise<EmailOutcome> {
  const person = { id: seat.personId, name: email, email };
  await deps.importRegistryFile(RegistryFile.parse({ people: [person], roles: [seat] }));
  return sendSignInLink(deps, person);
}

async function sendSignInLink(deps: AppointmentDeps, person: Person): Promise<EmailOutcome> {
  const now = deps.clock.now();
  const secret = deps.random.token();
  const occasion = deps.hasher(secret).slice(0, 16);
  const expires = addSeconds(now, signInLinkTtlSeconds);
  await deps.webSessions.savePendingSignIn(secret, {
    email: person.email,
    returnTo: routes.registry(),
    expires,
  });
  const isSent = await deps.mailer.sendSecret(
    firstAdministratorMail(person, { publicUrl: deps.publicUrl, expires, occasion }),
    secret,
  );
  return isSent ? "sent" : "not-sent";
}
