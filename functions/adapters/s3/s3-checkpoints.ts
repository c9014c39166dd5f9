import {
  GetObjectCommand,
  type GetObjectCommandOutput,
  PutObjectCommand,
  S3Client,
} from "@aws-sdk/client-s3";
import { type KeptCheckpoint, SignedCheckpoint } from "../../../schemas/checkpoint.ts";
import { after } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import type { Checkpoints } from "../../ports/audit.ts";
import type { KeptFile } from "../../ports/decisions.ts";
import { calling, failureOf } from "../aws-failure.ts";
import type { EllipticCheck } from "../kms/kms-elliptic-key.ts";
import { firstVersions, keptSeconds } from "./s3-versions.ts";

type Signing = {
  readonly sign: (thing: object) => Promise<string>;
  readonly check: () => Promise<EllipticCheck>;
};

const Prefix = "checkpoints/";
/** Keys are listed in their order, so the newest has the smallest. */
const mostNumbers = 9_999_999_999;
const keyOf = (number: number) => `${Prefix}${String(mostNumbers - number).padStart(10, "0")}.json`;
const numberOf = (key: string) => mostNumbers - Number.parseInt(key.slice(Prefix.length), 10);

/** Checkpoints in the bucket of decisions, signed with a key of their own, locked, written once. */
export const s3Checkpoints = (Bucket: string, { sign, check }: Signing): Checkpoints => {
  const client = new S3Client({});

  const read = async ({ key, versionId }: KeptFile): Promise<KeptCheckpoint> => {
    const { Body } = await calling(
      client.send(new GetObjectCommand({ Bucket, Key: key, VersionId: versionId })),
    );
    const { success, data } = SignedCheckpoint.safeParse(jsonOf(await textOf(Body)));
    const signed = success && (await check())(data.checkpoint, data.signature);
    return { number: numberOf(key), checkpoint: signed ? data.checkpoint : undefined };
  };

  return {
    newest: async () => {
      // Whatever somebody else laid before it has no signature of ours.
      for await (const file of firstVersions(client, { Bucket, Prefix, MaxKeys: 2 })) {
        const { checkpoint } = await read(file);
        if (checkpoint) return checkpoint;
      }
      return undefined;
    },

    add: async (checkpoint) => {
      const signature = await sign(checkpoint);
      try {
        await client.send(
          new PutObjectCommand({
            Bucket,
            Key: keyOf(checkpoint.number),
            Body: JSON.stringify({ checkpoint, signature }),
            ContentType: "application/json",
            IfNoneMatch: "*",
            ObjectLockMode: "GOVERNANCE",
            ObjectLockRetainUntilDate: new Date(after(checkpoint.at, keptSeconds)),
          }),
        );
        return true;
      } catch (error) {
        if (error instanceof Error && error.name === "PreconditionFailed") return false;
        throw failureOf(error);
      }
    },

    all: async () => {
      const files: KeptFile[] = [];
      for await (const file of firstVersions(client, { Bucket, Prefix })) files.push(file);
      return fewAtOnce(files.reverse(), read);
    },
  };
};

const textOf = async (body: GetObjectCommandOutput["Body"]): Promise<string> =>
  body ? body.transformToString() : "";

const jsonOf = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};
