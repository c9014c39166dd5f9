import { createHash } from "node:crypto";
import { Null, ObjectIdentifier, OctetString, Sequence, Set, fromBER } from "asn1js";
import {
  AlgorithmIdentifier,
  Attribute,
  Certificate,
  ContentInfo,
  EncapsulatedContentInfo,
  IssuerAndSerialNumber,
  SignedAndUnsignedAttributes,
  SignedData,
  SignerInfo,
} from "pkijs";
import { oid } from "./certificates.ts";
import type { DigestSigner } from "./kms-signer.ts";

/** Obtains an RFC 3161 time stamp token, in DER, for a signature value. */
export type TimeStamper = (signature: Uint8Array) => Promise<Uint8Array>;

/**
 * Creates a builder of detached CMS signatures over a SHA-256 digest: CAdES baseline B, or baseline T with a time
 * stamp. The CMS has no signing time, which PAdES puts in the PDF, so the same input gives the same bytes.
 */
export function createDetachedCmsBuilder(chain: readonly Uint8Array[]) {
  const [leaf] = chain;
  if (!leaf) throw new TypeError("Cannot sign with an empty certificate chain");
  const certificates = chain.map((der) => new Certificate({ schema: parseAsn1(der) }));

  return async (digest: Uint8Array, sign: DigestSigner["sign"], timeStamper?: TimeStamper): Promise<Uint8Array> => {
    const attributes = buildSignedAttributes(digest, leaf);
    const toSign = new Set({ value: attributes.map((attribute) => attribute.toSchema()) }).toBER();
    const signature = await sign(createHash("sha256").update(new Uint8Array(toSign)).digest());
    const token = timeStamper && (await timeStamper(signature));
    const signed = buildSignedData(certificates, attributes, { signature, token });
    const content = new ContentInfo({
      contentType: oid.signedData,
      content: signed.toSchema(true),
    });
    return new Uint8Array(content.toSchema().toBER());
  };
}

function buildSignedData(
  certificates: Certificate[],
  attributes: Attribute[],
  { signature, token }: { readonly signature: Uint8Array; readonly token: Uint8Array | undefined },
): SignedData {
  const sha256 = new AlgorithmIdentifier({ algorithmId: oid.sha256, algorithmParams: new Null() });
  return new SignedData({
    version: 1,
    digestAlgorithms: [sha256],
    encapContentInfo: new EncapsulatedContentInfo({ eContentType: oid.data }),
    certificates,
    signerInfos: [
      new SignerInfo({
        version: 1,
        sid: buildSignerId(certificates),
        digestAlgorithm: sha256,
        signedAttrs: new SignedAndUnsignedAttributes({ type: 0, attributes }),
        signatureAlgorithm: new AlgorithmIdentifier({
          algorithmId: oid.rsa,
          algorithmParams: new Null(),
        }),
        signature: octets(signature),
        // An unsigned attribute, because the time stamp covers the signature itself.
        ...(token && {
          unsignedAttrs: new SignedAndUnsignedAttributes({
            type: 1,
            attributes: [new Attribute({ type: oid.timeStampToken, values: [parseAsn1(token)] })],
          }),
        }),
      }),
    ],
  });
}

const parseAsn1 = (der: Uint8Array) => fromBER(Uint8Array.from(der)).result;

const buildSignerId = ([leaf]: readonly Certificate[]) =>
  leaf && new IssuerAndSerialNumber({ issuer: leaf.issuer, serialNumber: leaf.serialNumber });

/** Builds the signed attributes (content type, document digest and signing certificate) in DER set order. */
function buildSignedAttributes(digest: Uint8Array, certificate: Uint8Array): Attribute[] {
  const certificateHash = createHash("sha256").update(certificate).digest();
  const essCertificate = new Sequence({ value: [octets(certificateHash)] });
  const attributes = [
    new Attribute({ type: oid.contentType, values: [new ObjectIdentifier({ value: oid.data })] }),
    new Attribute({ type: oid.messageDigest, values: [octets(digest)] }),
    new Attribute({
      type: oid.signingCertificateV2,
      values: [new Sequence({ value: [new Sequence({ value: [essCertificate] })] })],
    }),
  ];
  const encoded = (attribute: Attribute) => Buffer.from(attribute.toSchema().toBER());
  return attributes.sort((a, b) => Buffer.compare(encoded(a), encoded(b)));
}

const octets = (bytes: Uint8Array) => new OctetString({ valueHex: Uint8Array.from(bytes).buffer });
