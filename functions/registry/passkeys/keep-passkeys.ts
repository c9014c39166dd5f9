import type { Passkey } from "../../../schemas/passkey.ts";
import { Line } from "../../../schemas/primitives.ts";
import type { Person, RoleName } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { challengeFor } from "../../platform/pure/challenge.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { InvalidInput } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { proposeChange } from "../propose-change.ts";
import { firstPasskeyOf, passkeyAdded, passkeysRemoved } from "../seat-changes.mails.ts";
import { decides } from "../../../schemas/rules/seat-log.rules.ts";
import { PasskeysPage } from "./passkeys.page.tsx";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.mailer,
  providers.passkeys,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
];

type Keeping = DepsFrom<typeof dependencies>;

/** Why nothing was done. */
type Refused = NonNullable<Parameters<typeof PasskeysPage>[0]["refused"]>;

/**
 * The own passkeys. Whoever has one needs it to add another, and another one to remove it: somebody who
 * took over a mailbox can do neither. When all are lost, a second person has to agree.
 */
export const keepPasskeys =
  (world: Keeping) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { frame, viewer, method, form, query, cookies } = visit;
    const own = await world.passkeys.of(viewer.person.id);
    // Another list is another challenge, so that an answer adds or removes once.
    const about = own.map(({ id }) => id);
    const challenge = challengeFor(world.digester, cookies["session"] ?? "", about);
    const facts = { frame, passkeys: own, challenge };
    if (method === "GET") {
      const said = (["added", "removed", "asked"] as const).find(
        (one) => one === query.get("said"),
      );
      return show(PasskeysPage({ ...facts, said }));
    }
    const refuse = (refused: Refused) =>
      show(
        PasskeysPage({ ...facts, refused, typed: Object.fromEntries(form) }),
        refused === "name" || refused === "reason" ? 422 : 409,
      );
    const act = form.getAll("act").join();
    if (act === "add") return add(world, visit, { own, challenge, refuse });
    if (act === "remove") return remove(world, visit, { own, challenge, refuse });
    if (act === "ask") return askForRemoval(world, visit, { own, challenge, refuse });
    throw new InvalidInput("act");
  };

type Own = {
  readonly own: readonly Passkey[];
  readonly challenge: string;
  readonly refuse: (why: Refused) => Promise<Reply>;
};

const add = async (
  { passkeys, mailer, registry, clock, publicUrl }: Keeping,
  { viewer: { person }, form }: SignedInVisit,
  { own, challenge, refuse }: Own,
): Promise<Reply> => {
  const name = Line.parse(form.get("name") ?? "");
  if (name === "" || name.length > 60) return refuse("name");
  const proof = form.get("proof") ?? "";
  if (own.length > 0 && !(await passkeys.prove(person.id, proof, challenge)))
    return refuse("proof");
  const owner = { personId: person.id, name };
  if (!(await passkeys.add(owner, form.get("made") ?? "", challenge))) return refuse("proof");
  const occasion = challenge.slice(0, 16);
  // The first one takes a mailed code alone, so a thief who reads the mails may have added it.
  const others = own.length > 0 ? [] : await whoWatches({ registry, clock }, person);
  await mailer.send(
    passkeyAdded(person, name, occasion, publicUrl),
    ...others.map((other) => firstPasskeyOf(person, other, occasion)),
  );
  return seeOther("/passkeys?said=added");
};

/** Who hears of a first passkey: the other administrators; where there is none, who else decides. */
const whoWatches = async (
  { registry, clock }: Pick<Keeping, "clock" | "registry">,
  owner: Person,
): Promise<readonly Person[]> => {
  const day = dayOf(clock.now());
  const holding = async (...roles: readonly RoleName[]) => {
    const holders = await fewAtOnce(roles, (role) => registry.holdersOfRole(role, day));
    const people = new Map(holders.flat().map(({ person }) => [person.id, person]));
    people.delete(owner.id);
    return [...people.values()];
  };
  const administrators = await holding("administrator");
  return administrators.length > 0 ? administrators : holding("chairman", "council-chair");
};

const remove = async (
  { passkeys, mailer }: Keeping,
  { viewer: { person }, form }: SignedInVisit,
  { own, challenge, refuse }: Own,
): Promise<Reply> => {
  const gone = own.find(({ id }) => id === form.get("id"));
  if (!gone) return seeOther("/passkeys?said=removed");
  const by = await passkeys.prove(person.id, form.get("proof") ?? "", challenge);
  if (!by || by.id === gone.id) return refuse("proof");
  await passkeys.remove([gone]);
  await mailer.send(passkeysRemoved(person, gone.name, challenge.slice(0, 16)));
  return seeOther("/passkeys?said=removed");
};

const askForRemoval = async (
  world: Keeping,
  { viewer: { person, seats }, form }: SignedInVisit,
  { challenge, refuse }: Own,
): Promise<Reply> => {
  const reason = Line.parse(form.get("reason") ?? "");
  if (reason.length < 5 || reason.length > 500) return refuse("reason");
  // Of somebody with several seats, one that decides: its passkeys guard the most.
  const role = seats.find((seat) => decides(seat.role)) ?? seats[0];
  if (!role) return refuse("nobody");
  const asked = await proposeChange(world)({
    by: { person, seat: role },
    seat: role,
    leaving: person,
    next: person,
    reason,
    signsAs: undefined,
    shown: challenge,
    removes: "passkeys",
  });
  return asked.outcome === "nobody" ? refuse("nobody") : seeOther("/passkeys?said=asked");
};

export const handler = page({
  name: "keep-passkeys",
  for: "signed-in",
  run: inject(dependencies, keepPasskeys),
});
