import { GetObjectCommand, PutObjectCommand, S3Client } from "@aws-sdk/client-s3";
import * as z from "zod";
import type { Instant } from "../../../schemas/primitives.ts";
import { after } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { calling, failureOf } from "../aws-failure.ts";
import { digest } from "../dynamodb/keys.ts";
import type { EllipticCheck, EllipticSigner } from "../kms/kms-elliptic-key.ts";
import { firstVersions, keptSeconds } from "./s3-versions.ts";

/** Stamps what is kept, and tells it from what somebody else wrote. */
export type Stamping = {
  readonly stamp: EllipticSigner;
  readonly check: () => Promise<EllipticCheck>;
};

/** What persons are marked for, and the folder that their marks lie in. */
type Matter = { readonly folder: string; readonly of: object };

/** That something holds for a person, for good. */
export type LockedMarks = {
  readonly add: (matter: Matter, personId: string, at: Instant) => Promise<void>;
  /** Everybody who was marked for it. */
  readonly all: (matter: Matter) => Promise<readonly string[]>;
};

const Kept = z.object({ personId: z.string(), stamp: z.string() });

/** Marks in the bucket of decisions: stamped, locked, written once. */
export const s3LockedMarks = (Bucket: string, { stamp, check }: Stamping): LockedMarks => {
  const client = new S3Client({});

  return {
    add: async ({ folder, of }, personId, at) => {
      const kept = { personId, stamp: await stamp({ ...of, personId }) };
      try {
        await client.send(
          new PutObjectCommand({
            Bucket,
            Key: `${folder}${digest(personId)}.json`,
            Body: JSON.stringify(kept),
            ContentType: "application/json",
            IfNoneMatch: "*",
            ObjectLockMode: "GOVERNANCE",
            ObjectLockRetainUntilDate: new Date(after(at, keptSeconds)),
          }),
        );
      } catch (error) {
        if (error instanceof Error && error.name === "PreconditionFailed") return;
        throw failureOf(error);
      }
    },

    all: async ({ folder: Prefix, of }) => {
      const files = [];
      for await (const file of firstVersions(client, { Bucket, Prefix })) files.push(file);
      const right = files.length === 0 ? undefined : await check();
      const found = await fewAtOnce(files, async ({ key, versionId }) => {
        const { Body } = await calling(
          client.send(new GetObjectCommand({ Bucket, Key: key, VersionId: versionId })),
        );
        const { data } = Kept.safeParse(JSON.parse((await Body?.transformToString()) ?? "{}"));
        const { personId = "", stamp: given = "" } = data ?? {};
        return right?.({ ...of, personId }, given) ? [personId] : [];
      });
      return found.flat();
    },
  };
};
