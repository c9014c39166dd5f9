import * as z from "zod";
import { Passkey } from "../../schemas/passkey.ts";
import { Slug } from "../../schemas/primitives.ts";
import type { Passkeys } from "../ports/auth.ts";
import type { Clock } from "../ports/system.ts";
import { digest, keys } from "./dynamodb/keys.ts";
import type { LockedMarks, Stamping } from "./s3/s3-locked-marks.ts";
import type { WorkTable } from "./dynamodb/work-table.ts";

/** Large, and needed by few of those who sign in. */
const webauthn = () => import("@simplewebauthn/server");

/** Missing in those of before there were stamps, which have to be added anew. */
const KeptPasskey = Passkey.extend({ stamp: z.string().exactOptional() });

/** Whose it is, and by which key: a row counts for nobody and nothing else. */
const stamped = ({ id, personId, name, publicKey, addedAt }: Passkey) => ({
  passkey: id,
  personId,
  name,
  publicKey,
  addedAt,
});

/** Where it stands that a passkey was removed, whatever its row says later. */
const removalOf = (id: string) => ({
  folder: `passkeys/${digest(id)}/`,
  of: { removedPasskey: id },
});

/** Passkeys, checked for the site that people see; what does not fit in any way proves nothing. */
export const webauthnPasskeys = (
  table: WorkTable,
  clock: Clock,
  publicUrl: string,
  { stamp, check, removals }: Stamping & { readonly removals: LockedMarks },
): Passkeys => {
  const { origin, hostname } = new URL(publicUrl);
  const site = { expectedOrigin: origin, expectedRPID: hostname, requireUserVerification: false };
  const of = async (personId: string) => {
    const { PK: partition } = keys.person(personId);
    const all = await table.all(KeptPasskey, { partition, prefix: "PASSKEY#" });
    const there = all.filter((one) => one.personId === personId && one.removedAt === undefined);
    if (there.length === 0) return [];
    const right = await check();
    const own = there.filter((one) => one.stamp !== undefined && right(stamped(one), one.stamp));
    const gone = await Promise.all(own.map(({ id }) => removals.all(removalOf(id))));
    return own.filter((_, at) => gone[at]?.includes(personId) !== true);
  };

  return {
    of,
    prove: async (asked, answer, challenge) => {
      const response = parsed(Answer, answer);
      const personId = asked ?? ownerIn(response?.response.userHandle);
      if (personId === undefined) return undefined;
      const passkey = (await of(personId)).find(({ id }) => id === response?.id);
      if (!response || !passkey) return undefined;
      const { id, publicKey, counter } = passkey;
      const { verifyAuthenticationResponse } = await webauthn();
      const verified = await verifyAuthenticationResponse({
        response,
        ...site,
        expectedChallenge: asSent(challenge),
        requireUserVerification: asked === undefined,
        credential: {
          id,
          publicKey: Uint8Array.from(Buffer.from(publicKey, "base64url")),
          counter,
        },
      }).catch(() => undefined);
      if (verified?.verified !== true) return undefined;
      const { newCounter } = verified.authenticationInfo;
      await table.write([
        { at: keys.passkey(personId, id), set: { counter: newCounter }, when: "present" },
      ]);
      return passkey;
    },
    add: async ({ personId, name }, made, challenge) => {
      const response = parsed(Made, made);
      if (!response) return false;
      const { verifyRegistrationResponse } = await webauthn();
      const verified = await verifyRegistrationResponse({
        response,
        ...site,
        expectedChallenge: asSent(challenge),
      }).catch(() => undefined);
      if (verified?.verified !== true) return false;
      const { id, publicKey, counter } = verified.registrationInfo.credential;
      const key = Buffer.from(publicKey).toString("base64url");
      const passkey = { id, personId, name, publicKey: key, counter, addedAt: clock.now() };
      const put = {
        ...keys.passkey(personId, id),
        ...passkey,
        stamp: await stamp(stamped(passkey)),
      };
      await table.write([{ put }]);
      return true;
    },
    remove: async (passkeys) => {
      const removedAt = clock.now();
      for (const { personId, id } of passkeys) {
        await removals.add(removalOf(id), personId, removedAt);
        await table.write([
          { at: keys.passkey(personId, id), set: { removedAt }, when: "present" },
        ]);
      }
    },
  };
};

/** A challenge as it comes back: the browser signs its bytes. */
const asSent = (challenge: string): string => Buffer.from(challenge).toString("base64url");

/** The person for whom a passkey was made, as it says itself. */
const ownerIn = (userHandle = ""): string | undefined =>
  Slug.safeParse(Buffer.from(userHandle, "base64url").toString()).data;

const said = {
  id: z.string(),
  rawId: z.string(),
  type: z.literal("public-key"),
  clientExtensionResults: z.object({}),
};

/** What a browser says of a passkey that answered. */
const Answer = z.object({
  ...said,
  response: z.object({
    clientDataJSON: z.string(),
    authenticatorData: z.string(),
    signature: z.string(),
    userHandle: z.string().exactOptional(),
  }),
});

/** What a browser says of a passkey that it has just made. */
const Made = z.object({
  ...said,
  response: z.object({ clientDataJSON: z.string(), attestationObject: z.string() }),
});

const parsed = <Schema extends z.ZodType>(
  schema: Schema,
  text: string,
): z.output<Schema> | undefined => {
  try {
    return schema.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined;
  }
};
