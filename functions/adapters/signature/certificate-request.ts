import { createHash } from "node:crypto";
import {
  BitString,
  Constructed,
  fromBER,
  Integer,
  Null,
  ObjectIdentifier,
  PrintableString,
  Sequence,
  Set,
  Utf8String,
} from "asn1js";
import { oid } from "./certificates.ts";
import type { DigestSigner } from "./kms-signer.ts";

/** Encodes the name of a Vietnamese organisation's certificate, with one attribute in each RDN. */
export function encodeSubject(organisation: string, commonName: string): Sequence {
  const part = (type: string, value: Utf8String | PrintableString) =>
    new Set({ value: [new Sequence({ value: [new ObjectIdentifier({ value: type }), value] })] });
  return new Sequence({
    value: [
      part(oid.country, new PrintableString({ value: "VN" })),
      part(oid.organisation, new Utf8String({ value: organisation })),
      part(oid.commonName, new Utf8String({ value: commonName })),
    ],
  });
}

/** Returns a PKCS #10 request (RFC 2986) for the signer's key, in PEM. */
export async function createCertificateRequest(signer: DigestSigner, organisation: string): Promise<string> {
  const info = new Sequence({
    value: [
      new Integer({ value: 0 }),
      encodeSubject(organisation, organisation),
      fromBER(Uint8Array.from(await signer.publicKey())).result,
      // The attributes, `[0]`, are required even if there are none.
      new Constructed({ idBlock: { tagClass: 3, tagNumber: 0 }, value: [] }),
    ],
  });
  const signature = await signer.sign(createHash("sha256").update(new Uint8Array(info.toBER())).digest());
  const request = new Sequence({
    value: [
      info,
      new Sequence({ value: [new ObjectIdentifier({ value: oid.sha256WithRsa }), new Null()] }),
      new BitString({ valueHex: Uint8Array.from(signature).buffer }),
    ],
  });
  const lines = Buffer.from(request.toBER())
    .toString("base64")
    .replaceAll(/.{1,64}/gu, "$&\n");
  return `-----BEGIN CERTIFICATE REQUEST-----\n${lines}-----END CERTIFICATE REQUEST-----\n`;
}
