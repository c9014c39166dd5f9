import { createPrivateKey, type KeyObject } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { VerifyRecordOutput } from "#schemas/audit/verification.ts";
import { clientOptions } from "#schemas/runtime/aws-clients.ts";
import type { Env } from "#schemas/runtime/env.ts";
import type { ExternalS3 } from "#schemas/runtime/external-s3.ts";
import { operator, type Access } from "../../access.ts";
import { StartFailure } from "../../errors.ts";
import { localConfig } from "../local-config.ts";

/** The `SEAL_DIR` folder with an organisation's own seal, and its signing key if it has one. */
export type SealFolder = { readonly path: string; readonly key: KeyObject | undefined };

type Variables = Readonly<Record<string, string | undefined>>;

const sealFileNames = ["certificate.pem", "seal.png", "signature.png", "time-roots.pem"] as const;

/** Opens the `SEAL_DIR` folder. Returns undefined if it is not set. */
export function openSealFolder(path = ""): SealFolder | undefined {
  if (path === "") return undefined;
  if (!existsSync(path)) throw new StartFailure(`SEAL_DIR is "${path}": there is no such folder`);
  const file = join(path, "key.pem");
  // Without key.pem, the certificate is for the signing key in the data folder.
  if (!existsSync(file)) return { path, key: undefined };
  try {
    return { path, key: createPrivateKey(readFileSync(file)) };
  } catch {
    throw new StartFailure("SEAL_DIR: key.pem is not a readable private key");
  }
}

/** Derives the functions' `SEAL_MODE` and `TSA_URL` from the environment, validating the URL. */
export function readSealSettings(env: Variables): Pick<Env, "SEAL_MODE" | "TSA_URL"> {
  const tsaUrl = env["TSA_URL"] ?? "";
  if (tsaUrl !== "" && !z.url({ protocol: /^https?$/u }).safeParse(tsaUrl).success) {
    throw new StartFailure(`TSA_URL is "${tsaUrl}": it must be the URL of a timestamp authority`);
  }
  const mode = env["SEAL_MODE"] ?? "";
  if (!["", "mock", "configured", "external"].includes(mode))
    throw new StartFailure(`SEAL_MODE is "${mode}": set it to external or mock, or leave it out`);
  return { SEAL_MODE: chooseSealMode(env), TSA_URL: tsaUrl };
}

/** A server's decisions are real, so it uses the sample seal only if its operator asks for that. */
function chooseSealMode({ SEAL_MODE, SEAL_DIR, SMTP_URL }: Variables): Env["SEAL_MODE"] {
  if (SEAL_MODE === "external") return "external";
  if (SEAL_DIR) return "configured";
  return SMTP_URL && SEAL_MODE !== "mock" ? "external" : "mock";
}

/** Uploads the seal files to the decisions bucket, and deletes those no longer in the folder. */
export async function uploadSealFiles(
  { path }: SealFolder,
  endpoint: string,
  access: Access,
  external?: ExternalS3,
): Promise<void> {
  // Imported lazily: a host with the sample seal does not need the S3 client.
  const { DeleteObjectCommand, PutObjectCommand, S3Client } = await import("@aws-sdk/client-s3");
  const client = new S3Client({
    ...clientOptions(30_000),
    endpoint,
    region: localConfig.region,
    forcePathStyle: true,
    credentials: access.credentialsFor(operator),
    ...external,
  });
  for (const name of sealFileNames) {
    const object = { Bucket: localConfig.buckets.decisions, Key: `seal/${name}` };
    const file = join(path, name);
    if (existsSync(file)) {
      await client.send(new PutObjectCommand({ ...object, Body: readFileSync(file) }));
    } else {
      await client.send(new DeleteObjectCommand(object));
    }
  }
  client.destroy();
}

/**
 * Throws `StartFailure`, listing every problem, unless the configured seal can seal and sign decisions. An expired
 * certificate is only reported, because nothing but signing needs it.
 */
export async function assertSealUsable(
  { path }: SealFolder,
  invoke: (name: string, payload: unknown) => Promise<unknown>,
): Promise<void> {
  const result = VerifyRecordOutput.parse(await invoke("VerifyRecord", { asked: "seal" }));
  const problems = "checks" in result ? result.checks.flatMap(({ differences }) => differences) : [];
  if (result.outcome === "fits") return;
  const isOnlyExpired = problems.length === 1 && / expired at \S+$/u.test(problems.join());
  if (!isOnlyExpired) throw new StartFailure(`the seal of ${path} cannot be used: ${problems.join("; ")}`);
  console.error(`suy-ton: no decision is signed until certificate.pem is renewed: ${problems.join()}`);
}
