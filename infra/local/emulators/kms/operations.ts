import {
  constants,
  createCipheriv,
  createDecipheriv,
  createHash,
  createPublicKey,
  privateEncrypt,
  randomBytes,
  sign,
} from "node:crypto";
import * as z from "zod";
import { ServiceError } from "../emulator.ts";
import { kmsInputSchemas, type KmsOperation } from "./inputs.ts";
import { keyArn, generateDerKeyPair, type KeyRing, type SigningKey, type WrappingKey } from "./key-ring.ts";

type Operations = Readonly<Record<KmsOperation, (input: unknown) => Promise<object>>>;

/** Implements the KMS operations on a key ring. Binary fields in the results are base64. */
export const createKmsOperations = (keys: KeyRing): Operations => ({
  Encrypt: withInput(kmsInputSchemas.Encrypt, async ({ KeyId, Plaintext, EncryptionContext, EncryptionAlgorithm }) => {
    const key = await findWrappingKey(keys, KeyId);
    const CiphertextBlob = base64(encrypt(key, EncryptionContext, Plaintext));
    return { KeyId: keyArn(key), CiphertextBlob, EncryptionAlgorithm };
  }),
  Decrypt: withInput(
    kmsInputSchemas.Decrypt,
    async ({ KeyId, CiphertextBlob, EncryptionContext, EncryptionAlgorithm }) => {
      const key = KeyId === undefined ? keys.wrapping : await findWrappingKey(keys, KeyId);
      const Plaintext = base64(decrypt(key, EncryptionContext, CiphertextBlob));
      return { KeyId: keyArn(key), Plaintext, EncryptionAlgorithm };
    },
  ),
  GenerateDataKey: withInput(
    kmsInputSchemas.GenerateDataKey,
    async ({ KeyId, KeySpec, NumberOfBytes, EncryptionContext }) => {
      const key = await findWrappingKey(keys, KeyId);
      const plain = randomBytes(NumberOfBytes ?? (KeySpec === "AES_128" ? 16 : 32));
      const CiphertextBlob = base64(encrypt(key, EncryptionContext, plain));
      return { KeyId: keyArn(key), Plaintext: base64(plain), CiphertextBlob };
    },
  ),
  GenerateDataKeyPairWithoutPlaintext: withInput(
    kmsInputSchemas.GenerateDataKeyPairWithoutPlaintext,
    async ({ KeyId, KeyPairSpec, EncryptionContext }) => {
      const key = await findWrappingKey(keys, KeyId);
      const { privateKey, publicKey } = await generateDerKeyPair(KeyPairSpec);
      const PrivateKeyCiphertextBlob = base64(encrypt(key, EncryptionContext, privateKey));
      const PublicKey = base64(publicKey);
      return { KeyId: keyArn(key), KeyPairSpec, PrivateKeyCiphertextBlob, PublicKey };
    },
  ),
  Sign: withInput(kmsInputSchemas.Sign, async ({ KeyId, Message, MessageType, SigningAlgorithm }) => {
    const key = await findSigningKey(keys, KeyId);
    if (!specOf(key).SigningAlgorithms.includes(SigningAlgorithm)) {
      throw new ServiceError("InvalidKeyUsageException", `${keyArn(key)} does not sign by ${SigningAlgorithm}.`);
    }
    const Signature = base64(
      key.alias === "decisions" ? signRsa(key, Message, MessageType) : signEcdsa(key, Message, MessageType),
    );
    return { KeyId: keyArn(key), Signature, SigningAlgorithm };
  }),
  GetPublicKey: withInput(kmsInputSchemas.GetPublicKey, async ({ KeyId }) => {
    const key = await findSigningKey(keys, KeyId);
    const PublicKey = base64(createPublicKey(key.pair).export({ format: "der", type: "spki" }));
    return { KeyId: keyArn(key), PublicKey, ...specOf(key) };
  }),
  DescribeKey: withInput(kmsInputSchemas.DescribeKey, async ({ KeyId }) => {
    const key = await keys.findKey(KeyId);
    const spec = key.alias === "ballots" ? wrappingSpec : specOf(key);
    const state = { Enabled: true, KeyState: "Enabled", KeyManager: "CUSTOMER", Origin: "AWS_KMS" };
    return { KeyMetadata: { KeyId: key.id, Arn: keyArn(key), ...state, ...spec } };
  }),
});

const specOf = ({ alias }: SigningKey) =>
  alias === "decisions"
    ? {
        KeySpec: "RSA_3072",
        KeyUsage: "SIGN_VERIFY",
        SigningAlgorithms: ["RSASSA_PKCS1_V1_5_SHA_256"],
      }
    : { KeySpec: "ECC_NIST_P256", KeyUsage: "SIGN_VERIFY", SigningAlgorithms: ["ECDSA_SHA_256"] };
const wrappingSpec = {
  KeySpec: "SYMMETRIC_DEFAULT",
  KeyUsage: "ENCRYPT_DECRYPT",
  EncryptionAlgorithms: ["SYMMETRIC_DEFAULT"],
};

const withInput =
  <Schema extends z.ZodType>(
    schema: Schema,
    run: (input: z.output<Schema>) => Promise<object>,
  ): ((input: unknown) => Promise<object>) =>
  async (input) => {
    const { success, data, error } = schema.safeParse(input);
    if (success) return run(data);
    throw new ServiceError("ValidationException", z.prettifyError(error));
  };

const base64 = (bytes: Buffer) => bytes.toString("base64");

async function findWrappingKey(keys: KeyRing, name: string): Promise<WrappingKey> {
  const key = await keys.findKey(name);
  if (key.alias === "ballots") return key;
  throw new ServiceError("InvalidKeyUsageException", `${keyArn(key)} signs, it does not encrypt.`);
}

async function findSigningKey(keys: KeyRing, name: string): Promise<SigningKey> {
  const key = await keys.findKey(name);
  if (key.alias !== "ballots") return key;
  throw new ServiceError("InvalidKeyUsageException", `${keyArn(key)} encrypts, it does not sign.`);
}

const sha256Length = 32;

/** The DigestInfo prefix of a SHA-256 digest in PKCS #1 (RFC 8017, 9.2). */
const digestInfo = Buffer.from("3031300d060960864801650304020105000420", "hex");

/** Signs a message or a precomputed digest with RSASSA-PKCS1-v1_5 and SHA-256. */
function signRsa({ pair }: SigningKey, message: Buffer, type: "RAW" | "DIGEST"): Buffer {
  const digest = type === "RAW" ? createHash("sha256").update(message).digest() : message;
  if (digest.length !== sha256Length) {
    throw new ServiceError("ValidationException", "Digest is invalid length for algorithm SHA_256.");
  }
  const padding = constants.RSA_PKCS1_PADDING;
  return privateEncrypt({ key: pair, padding }, Buffer.concat([digestInfo, digest]));
}

/** Signs a message with ECDSA P-256 and SHA-256. Node cannot sign a precomputed digest. */
function signEcdsa({ pair }: SigningKey, message: Buffer, type: "RAW" | "DIGEST"): Buffer {
  if (type === "RAW") return sign("sha256", message, pair);
  throw new ServiceError("UnsupportedOperationException", "Elliptic keys sign raw messages here.");
}

/** A KMS encryption context: bound to a ciphertext and required to decrypt it. */
type Context = Readonly<Record<string, string>>;

const version = 1;
const sizes = { version: 1, id: 36, nonce: 12, tag: 16 };
const headerBytes = sizes.version + sizes.id + sizes.nonce + sizes.tag;

/** Encrypts with AES-256-GCM, bound to the context. The blob includes the key id. */
function encrypt(key: WrappingKey, context: Context, plain: Uint8Array): Buffer {
  const nonce = randomBytes(sizes.nonce);
  const cipher = createCipheriv("aes-256-gcm", key.bytes, nonce).setAAD(canonicalContext(context));
  const ciphertext = Buffer.concat([cipher.update(plain), cipher.final()]);
  return Buffer.concat([Buffer.from([version]), Buffer.from(key.id), nonce, cipher.getAuthTag(), ciphertext]);
}

/** Decrypts a blob from `encrypt`. A wrong key, a wrong context and tampering all give the same error. */
function decrypt(key: WrappingKey, context: Context, blob: Buffer): Buffer {
  const slice = (from: number, length: number) => blob.subarray(from, from + length);
  const nonceOffset = sizes.version + sizes.id;
  const matchesKey = blob[0] === version && slice(sizes.version, sizes.id).toString() === key.id;
  if (!matchesKey || blob.length < headerBytes) throw invalidCiphertext();
  try {
    const nonce = slice(nonceOffset, sizes.nonce);
    const cipher = createDecipheriv("aes-256-gcm", key.bytes, nonce)
      .setAAD(canonicalContext(context))
      .setAuthTag(slice(nonceOffset + sizes.nonce, sizes.tag));
    return Buffer.concat([cipher.update(blob.subarray(headerBytes)), cipher.final()]);
  } catch {
    throw invalidCiphertext();
  }
}

/** KMS ignores the order of context entries. */
const canonicalContext = (context: Context) =>
  Buffer.from(JSON.stringify(Object.entries(context).sort(([a], [b]) => (a < b ? -1 : 1))));

const invalidCiphertext = () =>
  new ServiceError("InvalidCiphertextException", "The ciphertext or its encryption context is not right.");
