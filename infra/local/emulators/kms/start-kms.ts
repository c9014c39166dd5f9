import type { KeyObject } from "node:crypto";
import type { IncomingMessage } from "node:http";
import * as z from "zod";
import type { Grants } from "#functions/manifest.ts";
import type { Access, Caller } from "../../access.ts";
import {
  parseJsonBody,
  readRequestBody,
  type Emulator,
  startLoopbackServer,
  ServiceError,
  identifyCaller,
} from "../emulator.ts";
import { kmsInputSchemas, type KmsOperation } from "./inputs.ts";
import { type Key, openKeyRing, type KeyRing } from "./key-ring.ts";
import { createKmsOperations } from "./operations.ts";

type Options = {
  /** The folder of the key files. Read access to it is enough to decrypt every ballot. */
  readonly folder: string;
  readonly access: Access;
  readonly port?: number;
  /** Replaces the decision signing key stored in the folder. */
  readonly signingKey?: KeyObject | undefined;
};

const maxBodyBytes = 32 * 1024;
const isOperation = (name: string): name is KmsOperation => Object.hasOwn(kmsInputSchemas, name);

/** Starts the KMS emulator, which holds the product's keys under their aliases and enforces each caller's grants. */
export async function startKms(options: Options): Promise<Emulator> {
  const { folder, access, port = 0, signingKey } = options;
  const keys = await openKeyRing(folder, signingKey);
  const run = createKmsOperations(keys);

  const handle = async (request: IncomingMessage): Promise<object> => {
    const caller = identifyCaller(request, access);
    const operation = parseOperation(request);
    const input = parseJsonBody(await readRequestBody(request, maxBodyBytes));
    await assertAuthorized(keys, caller, operation, input);
    return run[operation](input);
  };
  return startLoopbackServer(async (request, response) => {
    const { status, body } = await handle(request).then(
      (body) => ({ status: 200, body }),
      (error: unknown) => {
        if (!(error instanceof ServiceError)) throw error;
        return { status: 400, body: { __type: error.name, message: error.message } };
      },
    );
    response.writeHead(status, { "content-type": "application/x-amz-json-1.1" });
    response.end(JSON.stringify(body));
  }, port);
}

function parseOperation({ headers }: IncomingMessage): KmsOperation {
  const [service, name = ""] = String(headers["x-amz-target"]).split(".");
  if (service === "TrentService" && isOperation(name)) return name;
  throw new ServiceError("UnsupportedOperationException", `The embedded KMS does not know ${name}.`);
}

/** Decrypt may omit KeyId; the ciphertext then identifies the key. */
const KeyIdInput = z.object({ KeyId: z.string() });

async function assertAuthorized(keys: KeyRing, { name, grants }: Caller, operation: KmsOperation, input: unknown) {
  if (grants === "everything") return;
  const { KeyId } = KeyIdInput.safeParse(input).data ?? { KeyId: "alias/ballots" };
  const { alias } = await keys.findKey(KeyId);
  if (canUseKey(grants, operation, alias)) return;
  const message = `${name} is not authorized to perform: kms:${operation} on alias/${alias}`;
  throw new ServiceError("AccessDeniedException", message);
}

const canUseKey = (grants: Grants, operation: KmsOperation, alias: Key["alias"]): boolean =>
  (grants.keys ?? []).some((grant) => {
    const covered = coverage[grant];
    return covered.alias === alias && covered.operations.includes(operation);
  });

type Coverage = { alias: Key["alias"]; operations: readonly KmsOperation[] };

const coverage: Readonly<Record<NonNullable<Grants["keys"]>[number], Coverage>> = {
  "create ballot key": { alias: "ballots", operations: ["GenerateDataKeyPairWithoutPlaintext"] },
  "open ballots": { alias: "ballots", operations: ["Decrypt"] },
  "sign ballots": { alias: "stamps", operations: ["Sign"] },
  "verify ballots": { alias: "stamps", operations: ["GetPublicKey"] },
  "sign access": { alias: "access", operations: ["Sign"] },
  "verify access": { alias: "access", operations: ["GetPublicKey"] },
  "sign checkpoints": { alias: "checkpoints", operations: ["Sign", "GetPublicKey"] },
  "verify checkpoints": { alias: "checkpoints", operations: ["GetPublicKey"] },
  "sign decisions": { alias: "decisions", operations: ["Sign", "GetPublicKey"] },
  "read signing key": { alias: "decisions", operations: ["GetPublicKey"] },
};
