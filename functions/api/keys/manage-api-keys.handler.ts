import * as providers from "#functions/adapters/providers.ts";
import type { FormState, ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { derivePasskeyChallenge } from "#functions/platform/pure/challenge.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { type ApiKey, formatApiSecret } from "#schemas/auth/api-key.ts";
import { routes } from "#schemas/routes/routes.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { apiKeyMadeMail } from "./api-key.mails.ts";
import { ApiKeysPage, type KeyRefusal, NewApiKeyPage } from "./api-keys.page.tsx";
import { apiKeyForm } from "./api-keys.rules.ts";

const dependencies = [
  providers.apiKeys,
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.passkeys,
  providers.publicUrl,
  providers.random,
];

type KeyDeps = DepsFrom<typeof dependencies>;

const daySeconds = 24 * 3600;

/** A browser shows the answer to the second click of a double click, which must therefore hold the secret too. */
const repeatSeconds = 60;

/** Lists the viewer's API keys, and makes or revokes one. */
export async function manageApiKeys(deps: KeyDeps, request: SignedInRequest): Promise<Reply> {
  const { pageContext, viewer, method, form } = request;
  const definition = apiKeyForm(pageContext.language, findViewerSeat(viewer, ["officer"]) !== undefined);
  if (method === "GET") return showKeys(deps, request, { form: definition.blank({ days: "90" }), status: 200 });
  if (form.has("revoke")) return revokeKey(deps, request);

  const posted = definition.parse(form);
  if (!posted.values) return showKeys(deps, request, { form: posted, status: 422 });

  const result = await makeKey(deps, request, posted.values);
  if (typeof result === "string") return showKeys(deps, request, { form: posted, status: 409, refused: result });
  return htmlReply(pageContext, NewApiKeyPage, result);
}

async function showKeys(
  deps: KeyDeps,
  request: SignedInRequest,
  { form, status, refused }: { readonly form: FormState; readonly status: number; readonly refused?: KeyRefusal },
): Promise<Reply> {
  const { pageContext, viewer, query } = request;
  const [keys, passkeys] = await Promise.all([
    deps.apiKeys.listByPerson(viewer.person.id),
    deps.passkeys.listByPerson(viewer.person.id),
  ]);

  const salt = deps.random.token();
  const allow = passkeys.map(({ id }) => id);
  const proof = allow.length > 0 ? { challenge: deriveChallenge(deps, request, salt), allow } : undefined;
  const isRevoked = query.get("said") === "revoked";
  return htmlReply(pageContext, ApiKeysPage, { keys, form, salt, proof, refused, isRevoked }, status);
}

async function revokeKey({ apiKeys }: KeyDeps, { viewer, form }: SignedInRequest): Promise<Reply> {
  const key = (await apiKeys.listByPerson(viewer.person.id)).find(({ id }) => id === form.get("revoke"));
  if (key) await apiKeys.revoke(key);
  return seeOther(`${routes.apiKeys()}?said=revoked`);
}

type NewKey = { readonly name: string; readonly secret: string };

/** The secret derives from the session and the form's random salt, so one form makes one key. */
async function makeKey(
  deps: KeyDeps,
  request: SignedInRequest,
  { name, days, maySubmit }: ValuesOf<typeof apiKeyForm>,
): Promise<KeyRefusal | NewKey> {
  const { apiKeys, hasher } = deps;
  const { person, seats } = request.viewer;
  const now = deps.clock.now();
  const salt = request.form.get("salt") ?? deps.random.token();
  const secret = formatApiSecret(hasher(JSON.stringify(["api-key", request.cookies["session"], salt])), person.id);
  const id = hasher(secret);
  const lifetimeSeconds = Number(days) * daySeconds;
  const isSameKey = (made: ApiKey) =>
    made.name === name &&
    made.maySubmit === (maySubmit === true) &&
    made.expires === addSeconds(made.createdAt, lifetimeSeconds);
  const answerRepeat = (made: ApiKey | undefined) =>
    made && isSameKey(made) && now < addSeconds(made.createdAt, repeatSeconds) ? { name, secret } : "already-made";

  const earlier = (await apiKeys.listByPerson(person.id)).find((made) => made.id === id);
  if (earlier) return answerRepeat(earlier);
  if (seats.length === 0) return "no-seat";
  if (await lacksPasskeyProof(deps, request, salt)) return "proof";

  const key = {
    id,
    personId: person.id,
    name,
    seats: seats.map(({ role, organisationId, from }) => ({ role, organisationId, from })),
    maySubmit: maySubmit === true,
    createdAt: now,
    expires: addSeconds(now, lifetimeSeconds),
  };
  const mail = apiKeyMadeMail(person, key, deps.publicUrl);
  const outcome = await apiKeys.create(key, person, mail);
  if (outcome === "too-many") return outcome;
  if (outcome === "exists") return answerRepeat(await apiKeys.find(person.id, id));

  await deps.mailer.sendQueued(mail);
  return { name, secret };
}

async function lacksPasskeyProof(deps: KeyDeps, request: SignedInRequest, salt: string): Promise<boolean> {
  const { passkeys } = deps;
  const { id } = request.viewer.person;
  if ((await passkeys.listByPerson(id)).length === 0) return false;
  return !(await passkeys.verify(id, request.form.get("proof") ?? "", deriveChallenge(deps, request, salt)));
}

function deriveChallenge({ hasher }: KeyDeps, { cookies }: SignedInRequest, salt: string): string {
  return derivePasskeyChallenge(hasher, cookies["session"] ?? "", ["api-key", salt]);
}

export const handler = page({
  name: "manage-api-keys",
  for: "anyone-signed-in",
  run: inject(dependencies, manageApiKeys),
});
