import * as providers from "#functions/adapters/providers.ts";
import { excludeStoredMails } from "#functions/platform/exclude-stored-mails.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { derivePasskeyChallenge } from "#functions/platform/pure/challenge.ts";
import { InvalidInput } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import type { Passkey } from "#schemas/auth/passkey.ts";
import type { Person, RoleName } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { findMostGuardedSeat } from "#schemas/rules/registry/seat-log.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { proposeChange } from "../../second-approval/propose-change.ts";
import { firstPasskeyMail, passkeyAddedMail, passkeysRemovedMail } from "./passkey.mails.ts";
import { PasskeysPage } from "./passkeys.page.tsx";
import { addPasskeyForm, lostPasskeysForm } from "./passkeys.rules.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.passkeys,
  providers.publicUrl,
  providers.registry,
  providers.seatChanges,
];

type PasskeyDeps = DepsFrom<typeof dependencies>;

/** Reason that a passkey action was rejected. */
type PasskeyRefusal = NonNullable<Parameters<typeof PasskeysPage>[0]["refused"]>;

/**
 * Lets users manage their own passkeys. Once a user has one, adding another requires an existing passkey and removing
 * one requires a different one, so taking over the mailbox is not enough for either. If all are lost, removal needs a
 * second approval.
 */
export async function managePasskeys(deps: PasskeyDeps, request: SignedInRequest): Promise<Reply> {
  const { pageContext, viewer, method, form, query, cookies } = request;
  const ownPasskeys = await deps.passkeys.listByPerson(viewer.person.id);
  // The challenge depends on the passkey list, so a response cannot be replayed after an addition or removal.
  const passkeyIds = ownPasskeys.map(({ id }) => id);
  const challenge = derivePasskeyChallenge(deps.hasher, cookies["session"] ?? "", passkeyIds);

  const [add, lost] = [addPasskeyForm(pageContext.language), lostPasskeysForm(pageContext.language)];
  const pageProps = {
    passkeys: ownPasskeys,
    challenge,
    addForm: add.blank(),
    lostForm: lost.blank(),
  };
  if (method === "GET") {
    const notice = (["added", "removed", "asked"] as const).find((value) => value === query.get("said"));
    return htmlReply(pageContext, PasskeysPage, { ...pageProps, notice });
  }

  await deps.passkeys.markRemovals(viewer.person.id);

  const action = form.getAll("act").join();
  const [addForm, lostForm] = [add.parse(form), lost.parse(form)];
  const posted = { ...(action === "add" && { addForm }), ...(action === "ask" && { lostForm }) };
  const refuse = (refused?: PasskeyRefusal) =>
    htmlReply(pageContext, PasskeysPage, { ...pageProps, ...posted, refused }, refused ? 409 : 422);
  const context = { ownPasskeys, challenge, refuse };

  if (action === "add") return addForm.values ? addPasskey(deps, request, context, addForm.values.name) : refuse();
  if (action === "remove") return removePasskey(deps, request, context);
  if (action === "ask")
    return lostForm.values ? requestPasskeyRemoval(deps, request, context, lostForm.values.reason) : refuse();
  throw new InvalidInput("Field `act` must be `add`, `remove` or `ask`");
}

type PasskeyActionContext = {
  readonly ownPasskeys: readonly Passkey[];
  readonly challenge: string;
  readonly refuse: (reason: PasskeyRefusal) => Promise<Reply>;
};

async function addPasskey(
  { passkeys, mailer, registry, clock, publicUrl }: PasskeyDeps,
  { viewer: { person }, form }: SignedInRequest,
  { ownPasskeys, challenge, refuse }: PasskeyActionContext,
  name: string,
): Promise<Reply> {
  const proof = form.get("proof") ?? "";
  if (ownPasskeys.length > 0 && !(await passkeys.verify(person.id, proof, challenge))) return refuse("proof");

  const occasion = challenge.slice(0, 16);
  // The first passkey needs only an emailed code, so an attacker with access to the mailbox could have added it.
  const watchers = ownPasskeys.length > 0 ? [] : await findPasskeyWatchers({ registry, clock }, person);
  const mails = [
    passkeyAddedMail(person, name, occasion, publicUrl),
    ...watchers.map((other) => firstPasskeyMail(person, other, occasion)),
  ];

  const owner = { personId: person.id, name };
  const isRegistered = await retryOnConflict(async () =>
    passkeys.register(owner, form.get("made") ?? "", challenge, await excludeStoredMails({ mailer }, mails)),
  );
  if (!isRegistered) return refuse("proof");
  await mailer.sendQueued(...mails);
  return seeOther(`${routes.passkeys()}?said=added`);
}

/**
 * Returns the people to notify of a first passkey: the other administrators or, if there are none, the chairman and the
 * council chair.
 */
async function findPasskeyWatchers(
  { registry, clock }: Pick<PasskeyDeps, "clock" | "registry">,
  owner: Person,
): Promise<readonly Person[]> {
  const day = toLocalDate(clock.now());
  const otherHolders = async (...roles: readonly Exclude<RoleName, "officer">[]) => {
    const holders = await mapInBatches(roles, (role) => registry.listHoldersByRole(role, day));
    const people = new Map(holders.flat().map(({ person }) => [person.id, person]));
    people.delete(owner.id);
    return [...people.values()];
  };
  const administrators = await otherHolders("administrator");
  return administrators.length > 0 ? administrators : otherHolders("chairman", "council-chair");
}

async function removePasskey(
  { passkeys, mailer }: PasskeyDeps,
  { viewer: { person }, form }: SignedInRequest,
  { ownPasskeys, challenge, refuse }: PasskeyActionContext,
): Promise<Reply> {
  const target = ownPasskeys.find(({ id }) => id === form.get("id"));
  if (!target) return seeOther(`${routes.passkeys()}?said=removed`);
  const provenPasskey = await passkeys.verify(person.id, form.get("proof") ?? "", challenge);
  if (!provenPasskey || provenPasskey.id === target.id) return refuse("proof");

  const mail = passkeysRemovedMail(person, target.name, challenge.slice(0, 16));
  await retryOnConflict(async () => passkeys.remove([target], await excludeStoredMails({ mailer }, [mail])));
  await mailer.sendQueued(mail);
  return seeOther(`${routes.passkeys()}?said=removed`);
}

async function requestPasskeyRemoval(
  deps: PasskeyDeps,
  { viewer: { person, seats } }: SignedInRequest,
  { challenge, refuse }: PasskeyActionContext,
  reason: string,
): Promise<Reply> {
  const role = findMostGuardedSeat(seats) ?? seats[0];
  if (!role) return refuse("nobody");
  const result = await proposeChange(deps, {
    by: { person, seat: role },
    seat: role,
    leaving: person,
    next: person,
    reason,
    signsAs: undefined,
    formVersion: challenge,
    removes: "passkeys",
  });
  return result.outcome === "nobody" ? refuse("nobody") : seeOther(`${routes.passkeys()}?said=asked`);
}

export const handler = page({
  name: "manage-passkeys",
  for: "anyone-signed-in",
  run: inject(dependencies, managePasskeys),
});
