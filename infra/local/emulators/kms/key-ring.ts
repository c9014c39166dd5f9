import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPair,
  type KeyObject,
  randomBytes,
} from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import * as z from "zod";
import { Refusal } from "../emulator.ts";
import { writeDurably } from "../write-durably.ts";

/** The symmetric key that wraps ballot keys. */
export type WrappingKey = {
  readonly id: string;
  readonly alias: "ballots";
  readonly bytes: Buffer;
};

/** A pair that signs: the RSA key of the organisation's signature, and those over P-256 beside it. */
export type SigningKey = {
  readonly id: string;
  readonly alias: "decisions" | EllipticName;
  readonly pair: KeyObject;
};

const ellipticNames = ["stamps", "access", "checkpoints"] as const;
type EllipticName = (typeof ellipticNames)[number];

/** The file of a key. */
const fileOf = (alias: Key["alias"]) => `${alias}.key.json`;

/** The files of the P-256 signing keys, which data format 1 did not have. */
export const stampFiles: readonly string[] = ellipticNames.map(fileOf);

/** The files that a folder has from its first start on; the signing key comes when it is needed. */
export const keyFiles: readonly string[] = [fileOf("ballots"), ...stampFiles];

/** Any key of the product. */
export type Key = WrappingKey | SigningKey;

/** The keys of the product, by any of the names that KMS knows a key under. */
export type KeyRing = {
  readonly wrapping: WrappingKey;
  readonly named: (name: string) => Promise<Key>;
};

const account = "arn:aws:kms:local:000000000000";

const wrappingLength = 32;

/** Opens the keys of a folder. The signing key takes a while to make: that waits until it is needed. */
export const keyRing = async (folder: string, given?: KeyObject): Promise<KeyRing> => {
  const wrapping = await keyIn({
    path: join(folder, fileOf("ballots")),
    make: () => Promise.resolve(randomBytes(wrappingLength)),
    read: wrappingKey,
  });
  const elliptic = await Promise.all(
    ellipticNames.map((alias) =>
      keyIn({
        path: join(folder, fileOf(alias)),
        make: async () => (await keyPair("ECC_NIST_P256")).privateKey,
        read: pairNamed(alias),
      }),
    ),
  );
  const path = join(folder, fileOf("decisions"));
  const make = async () => (await keyPair("RSA_3072")).privateKey;
  let opened = given && Promise.resolve(givenKey(given));
  // Two callers at the same moment must get one key and not make two.
  const signing = () =>
    (opened ??= keyIn({ path, make, read: pairNamed("decisions") }).catch((error: unknown) => {
      opened = undefined;
      throw error;
    }));
  if (existsSync(path)) await signing();

  const keyNamed = async (name: string): Promise<Key> => {
    const short = name.startsWith(`${account}:`) ? name.slice(account.length + 1) : name;
    if (short === "alias/ballots") return wrapping;
    if (short === "alias/decisions") return signing();
    const id = short.replace(/^key\//, "");
    const known = [wrapping, ...elliptic].find(
      (key) => key.id === id || short === `alias/${key.alias}`,
    );
    const found = known ?? [await signing()].find((key) => key.id === id);
    if (!found) throw new Refusal("NotFoundException", `Key '${name}' does not exist`);
    return found;
  };
  return { wrapping, named: keyNamed };
};

/** Creates the key files that a folder lacks. Existing ones stay as they are. */
export const createMissingKeys = async (folder: string): Promise<void> => {
  await keyRing(folder);
};

/** The ARN of a key, as answers spell it. */
export const arnOf = ({ id }: Key) => `${account}:key/${id}`;

/** A key from outside, under an id that follows from it. */
const givenKey = (pair: KeyObject): SigningKey => {
  const spki = createPublicKey(pair).export({ type: "spki", format: "der" });
  const id = createHash("sha256").update(spki).digest("hex").slice(0, 32);
  return { id, alias: "decisions", pair };
};

const wrappingKey = (id: string, bytes: Buffer): WrappingKey => {
  if (bytes.length !== wrappingLength) throw new Error("not a key of 256 bits");
  return { id, alias: "ballots", bytes };
};

const pairNamed =
  (alias: SigningKey["alias"]) =>
  (id: string, key: Buffer): SigningKey => ({
    id,
    alias,
    pair: createPrivateKey({ key, format: "der", type: "pkcs8" }),
  });

type Pair = { readonly privateKey: Buffer; readonly publicKey: Buffer };

const generate = promisify(generateKeyPair);

/** Makes a key pair as KMS hands it out: PKCS #8 and SPKI, both DER. */
export const keyPair = async (spec: "ECC_NIST_P256" | "RSA_2048" | "RSA_3072"): Promise<Pair> => {
  const { privateKey, publicKey } =
    spec === "ECC_NIST_P256"
      ? await generate("ec", { namedCurve: "P-256" })
      : await generate("rsa", { modulusLength: spec === "RSA_2048" ? 2048 : 3072 });
  return {
    privateKey: privateKey.export({ format: "der", type: "pkcs8" }),
    publicKey: publicKey.export({ format: "der", type: "spki" }),
  };
};

type KeyFile<Key> = {
  readonly path: string;
  readonly make: () => Promise<Buffer>;
  /** Throws when the bytes are no such key. */
  readonly read: (id: string, bytes: Buffer) => Key;
};

const Stored = z.object({ id: z.uuid(), material: z.base64() });

/** The key of a file, readable by its owner only; made once, when the file is not there. */
const keyIn = async <Key>({ path, make, read }: KeyFile<Key>): Promise<Key> => {
  const kept = await textOf(path);
  if (kept !== undefined) return parsed(path, kept, read);
  const id = crypto.randomUUID();
  const bytes = await make();
  await mkdir(dirname(path), { recursive: true, mode: 0o700 });
  await writeDurably(path, JSON.stringify({ id, material: bytes.toString("base64") }), 0o600);
  return read(id, bytes);
};

const textOf = async (path: string) => {
  try {
    return await readFile(path, "utf8");
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return undefined;
    throw error;
  }
};

const parsed = <Key>(path: string, text: string, read: KeyFile<Key>["read"]): Key => {
  try {
    const { id, material } = Stored.parse(JSON.parse(text));
    return read(id, Buffer.from(material, "base64"));
  } catch {
    // A new key in its place would make every sealed ballot unreadable for ever.
    throw new Error(`The key file ${path} is damaged: put it back from a copy of the data folder.`);
  }
};
