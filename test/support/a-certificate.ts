import { generateKeyPairSync, randomBytes, sign, type KeyObject } from "node:crypto";
import {
  BitString,
  Integer,
  Null,
  ObjectIdentifier,
  PrintableString,
  Sequence,
  Set,
  Utf8String,
  fromBER,
} from "asn1js";
import {
  AlgorithmIdentifier,
  BasicConstraints,
  Certificate,
  ExtKeyUsage,
  Extension,
  PublicKeyInfo,
  RelativeDistinguishedNames,
  Time,
} from "pkijs";

export type KeyPair = { readonly publicKey: KeyObject; readonly privateKey: KeyObject };

/** A test X.509 certificate with its key pair. */
export type TestCertificate = KeyPair & {
  readonly der: Uint8Array;
  readonly name: string;
};

type CertificateOptions = {
  readonly name: string;
  /** The issuer. If omitted, the certificate is self-signed. */
  readonly by?: TestCertificate;
  readonly authority?: boolean;
  readonly key?: KeyPair;
  readonly from?: string;
  readonly to?: string;
  /** The extended key usage, as an OID. */
  readonly purpose?: string;
  /** The first byte of the key usage bits. */
  readonly use?: number;
};

/** Generates a P-256 key pair, which is fast. */
export const aKey = () => generateKeyPairSync("ec", { namedCurve: "P-256" });

/** Generates an RSA key pair like the organisation's KMS signing key. */
export const anRsaKey = () => generateKeyPairSync("rsa", { modulusLength: 2048 });

/** Builds a test X.509 certificate. */
export const aCertificate = (options: CertificateOptions): TestCertificate => {
  const { name, by, authority = false, from = "2020-01-01", to = "2040-01-01", purpose } = options;
  const { publicKey, privateKey } = options.key ?? aKey();
  const certificate = new Certificate();
  certificate.version = 2;
  const serial = Uint8Array.from(randomBytes(12));
  serial[0] = 0x51;
  certificate.serialNumber = new Integer({ valueHex: serial.buffer });
  certificate.issuer = distinguishedName(by?.name ?? name);
  certificate.subject = distinguishedName(name);
  certificate.notBefore = new Time({ value: new Date(from) });
  certificate.notAfter = new Time({ value: new Date(to) });
  const spki = Uint8Array.from(publicKey.export({ type: "spki", format: "der" }));
  certificate.subjectPublicKeyInfo = new PublicKeyInfo({ schema: fromBER(spki).result });
  certificate.extensions = [
    extension("2.5.29.19", new BasicConstraints({ cA: authority }).toSchema().toBER()),
    extension("2.5.29.15", keyUsageBits(options.use ?? (authority ? 0x06 : 0xc0))),
    ...(purpose === undefined
      ? []
      : [extension("2.5.29.37", new ExtKeyUsage({ keyPurposes: [purpose] }).toSchema().toBER())]),
  ];
  const signing = by?.privateKey ?? privateKey;
  const algorithm = () =>
    new AlgorithmIdentifier({
      ...(signing.asymmetricKeyType === "ec"
        ? { algorithmId: ecdsaOid }
        : { algorithmId: rsaOid, algorithmParams: new Null() }),
    });
  certificate.signature = algorithm();
  certificate.signatureAlgorithm = algorithm();
  const signature = sign("sha256", new Uint8Array(certificate.encodeTBS().toBER()), signing);
  certificate.signatureValue = new BitString({ valueHex: Uint8Array.from(signature).buffer });
  return { name, publicKey, privateKey, der: new Uint8Array(certificate.toSchema(true).toBER()) };
};

/** Encodes DER certificates as PEM. */
export const certificatesToPem = (...ders: readonly Uint8Array[]) =>
  ders
    .map((der) =>
      Buffer.from(der)
        .toString("base64")
        .replace(/.{64}(?=.)/gu, "$&\n"),
    )
    .map((text) => `-----BEGIN CERTIFICATE-----\n${text}\n-----END CERTIFICATE-----\n`)
    .join("");

/** Encodes a private key as PKCS #8 PEM. */
export const privateKeyToPem = (key: KeyObject) => key.export({ type: "pkcs8", format: "pem" });

const ecdsaOid = "1.2.840.10045.4.3.2";
const rsaOid = "1.2.840.113549.1.1.11";

const extension = (extnID: string, extnValue: ArrayBuffer) => new Extension({ extnID, critical: true, extnValue });

const keyUsageBits = (first: number) => {
  const unusedBits = Math.clz32(first & -first) === 32 ? 0 : 31 - Math.clz32(first & -first);
  return new BitString({ valueHex: new Uint8Array([first]).buffer, unusedBits }).toBER();
};

const distinguishedName = (commonName: string) => {
  const part = (type: string, value: Utf8String | PrintableString) =>
    new Set({ value: [new Sequence({ value: [new ObjectIdentifier({ value: type }), value] })] });
  const name = new Sequence({
    value: [
      part("2.5.4.6", new PrintableString({ value: "VN" })),
      part("2.5.4.7", new Utf8String({ value: "Hà Nội" })),
      part("2.5.4.10", new Utf8String({ value: "LIÊN MINH HỢP TÁC XÃ VIỆT NAM" })),
      part("2.5.4.3", new Utf8String({ value: commonName })),
    ],
  });
  return new RelativeDistinguishedNames({ schema: fromBER(name.toBER()).result });
};
