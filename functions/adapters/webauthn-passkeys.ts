import * as z from "zod";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { PasskeyStore } from "#functions/ports/auth.ts";
import type { Clock } from "#functions/ports/system.ts";
import { Passkey } from "#schemas/auth/passkey.ts";
import { Slug } from "#schemas/primitives.ts";
import { sha256Hex, keys } from "./dynamodb/keys.ts";
import { buildNewOutboxWrites } from "./dynamodb/messaging/mail-outbox.ts";
import { buildPasskeyRemovalWrites } from "./dynamodb/seats/passkey-writes.ts";
import type { WorkTable } from "./dynamodb/work-table.ts";
import type { RecordSigning } from "./kms/kms-record-signing.ts";
import type { LockedMarks } from "./s3/s3-locked-marks.ts";

/** Imported on demand: the library is large and few sign-ins need it. */
const loadWebAuthn = () => import("@simplewebauthn/server");

/** Older rows lack a signature (`stamp`). They are ignored, and the passkey must be registered again. */
const PasskeyRow = Passkey.extend({ stamp: z.string().exactOptional() });

/** The signed fields, which bind the public key to its owner. */
const signedFields = ({ id, personId, name, publicKey, addedAt }: Passkey) => ({
  passkey: id,
  personId,
  name,
  publicKey,
  addedAt,
});

/** The S3 scope of a passkey's permanent removal record, which overrides its DynamoDB row. */
const removalScope = (id: string) => ({
  folder: `passkeys/${sha256Hex(id)}/`,
  of: { removedPasskey: id },
});

/**
 * Creates the WebAuthn passkey store for the public site's origin. A malformed or mismatched response fails
 * verification without throwing.
 */
export function webauthnPasskeys(
  table: WorkTable,
  clock: Clock,
  publicUrl: string,
  { sign, check, removals }: RecordSigning & { readonly removals: LockedMarks },
): PasskeyStore {
  const { origin, hostname } = new URL(publicUrl);
  const site = { expectedOrigin: origin, expectedRPID: hostname, requireUserVerification: false };

  const listAuthentic = async (personId: string, isWanted: (passkey: Passkey) => boolean) => {
    const { PK: partition } = keys.person(personId);
    const rows = await table.queryAll(PasskeyRow, { partition, prefix: "PASSKEY#" });
    const wanted = rows.filter((row) => row.personId === personId && isWanted(row));
    if (wanted.length === 0) return [];
    const verifySignature = await check();
    return wanted.filter((row) => row.stamp !== undefined && verifySignature(signedFields(row), row.stamp));
  };

  const listUnmarked = async (personId: string, isWanted: (passkey: Passkey) => boolean) => {
    const authentic = await listAuthentic(personId, isWanted);
    const removedBy = await Promise.all(authentic.map(({ id }) => removals.listPersonIds(removalScope(id))));
    return authentic.filter((_, index) => removedBy[index]?.includes(personId) !== true);
  };

  const listByPerson = (personId: string) => listUnmarked(personId, ({ removedAt }) => removedAt === undefined);

  const addMarks = async (passkeys: readonly Passkey[]) => {
    for (const { personId, id } of passkeys) await removals.add(removalScope(id), personId, clock.now());
  };

  return {
    listByPerson,
    verify: async (claimedPersonId, responseJson, challenge) => {
      const response = tryParseJson(AuthenticationResponse, responseJson);
      const personId = claimedPersonId ?? parseUserHandle(response?.response.userHandle);
      if (personId === undefined) return undefined;
      const passkey = (await listByPerson(personId)).find(({ id }) => id === response?.id);
      if (!response || !passkey) return undefined;
      const { id, publicKey, counter } = passkey;
      const { verifyAuthenticationResponse } = await loadWebAuthn();
      const verified = await verifyAuthenticationResponse({
        response,
        ...site,
        expectedChallenge: encodeChallenge(challenge),
        requireUserVerification: claimedPersonId === undefined,
        credential: {
          id,
          publicKey: Uint8Array.from(Buffer.from(publicKey, "base64url")),
          counter,
        },
      }).catch(rejectPasskey);
      if (verified?.verified !== true) return undefined;
      const { newCounter } = verified.authenticationInfo;
      await table.write([{ at: keys.passkey(personId, id), set: { counter: newCounter }, when: "present" }]);
      return passkey;
    },
    register: async ({ personId, name }, responseJson, challenge, mails = []) => {
      const response = tryParseJson(RegistrationResponse, responseJson);
      if (!response) return false;
      const { verifyRegistrationResponse } = await loadWebAuthn();
      const verified = await verifyRegistrationResponse({
        response,
        ...site,
        expectedChallenge: encodeChallenge(challenge),
      }).catch(rejectPasskey);
      if (verified?.verified !== true) return false;
      const { id, publicKey, counter } = verified.registrationInfo.credential;
      const key = Buffer.from(publicKey).toString("base64url");
      const passkey = { id, personId, name, publicKey: key, counter, addedAt: clock.now() };
      const put = {
        ...keys.passkey(personId, id),
        ...passkey,
        stamp: await sign(signedFields(passkey)),
      };
      await table.write([{ put }, ...buildNewOutboxWrites(mails, passkey.addedAt)]);
      return true;
    },
    remove: async (passkeys, mails = []) => {
      if (passkeys.length === 0) return;
      const removedAt = clock.now();
      await table.write([...buildPasskeyRemovalWrites(passkeys, removedAt), ...buildNewOutboxWrites(mails, removedAt)]);
      await addMarks(passkeys);
    },
    markRemovals: async (personId) => {
      await addMarks(await listUnmarked(personId, ({ removedAt }) => removedAt !== undefined));
    },
  };
}

/** Encodes a challenge as the browser returns it: its bytes in base64url. */
const encodeChallenge = (challenge: string): string => Buffer.from(challenge).toString("base64url");

/** Decodes the person id from a passkey's user handle. */
const parseUserHandle = (userHandle = ""): string | undefined =>
  Slug.safeParse(Buffer.from(userHandle, "base64url").toString()).data;

const credentialFields = {
  id: z.string(),
  rawId: z.string(),
  type: z.literal("public-key"),
  clientExtensionResults: z.object({}),
};

const AuthenticationResponse = z.object({
  ...credentialFields,
  response: z.object({
    clientDataJSON: z.string(),
    authenticatorData: z.string(),
    signature: z.string(),
    userHandle: z.string().exactOptional(),
  }),
});

const RegistrationResponse = z.object({
  ...credentialFields,
  response: z.object({ clientDataJSON: z.string(), attestationObject: z.string() }),
});

/** The library throws on an invalid response, such as one made for another host name. */
function rejectPasskey(error: unknown): undefined {
  reportHandledError(error, "Verify passkey");
}

function tryParseJson<Schema extends z.ZodType>(schema: Schema, text: string): z.output<Schema> | undefined {
  try {
    return schema.safeParse(JSON.parse(text)).data;
  } catch (error) {
    reportHandledError(error, "Parse passkey response");
    return undefined;
  }
}
