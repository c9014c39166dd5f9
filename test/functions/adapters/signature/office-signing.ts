import { constants, createHash, privateEncrypt } from "node:crypto";
import { fromBER, Integer, Null, ObjectIdentifier, OctetString, Sequence, Set, UTCTime } from "asn1js";
import { PDFDocument, type PDFDict, type PDFPage, PDFString } from "pdf-lib";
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
import { oid } from "#functions/adapters/signature/certificates.ts";
import { addSignaturePlaceholder } from "#functions/adapters/signature/signature-placeholder.ts";
import { aCertificate, anRsaKey } from "#test/support/a-certificate.ts";
import { editPage } from "../../decisions/external/papers.ts";
import { appendObjects, type PdfObjectBodies } from "../inspection/make-pdf.ts";

const authority = aCertificate({ name: "CA Thử nghiệm", authority: true });
const key = anRsaKey();
const hashOids = { md5: "1.2.840.113549.2.5", sha1: "1.3.14.3.2.26", sha256: oid.sha256 };

type Token = {
  readonly hash?: keyof typeof hashOids;
  /** What stands in place of the NULL in RSA's DigestInfo. */
  readonly parameters?: readonly (Null | OctetString)[];
  /** Signs in the format `adbe.pkcs7.sha1`. */
  readonly carriesHash?: boolean;
  /** The size of a revocation list in the signed attributes, as Acrobat embeds it. */
  readonly revokedEntries?: number;
  readonly certificate?: Partial<Parameters<typeof aCertificate>[0]>;
};

const octets = (bytes: Uint8Array) => new OctetString({ valueHex: Uint8Array.from(bytes).buffer });
const digestOf = (hash: string, bytes: Uint8Array) => createHash(hash).update(bytes).digest();

/** Signs as an office's token does, by default with SHA-1, in the first empty signature field or an invisible one. */
export async function signWithToken(pdf: Uint8Array, token: Token = {}): Promise<Uint8Array> {
  const metadata = { at: "2022-10-03T02:00:00.000Z", reason: "", name: "" };
  const { bytes, contentsRange } = await addSignaturePlaceholder(
    pdf,
    metadata,
    2048 + 50 * (token.revokedEntries ?? 0),
  );
  const content = Buffer.concat([bytes.subarray(0, contentsRange.start), bytes.subarray(contentsRange.end)]);
  bytes.set(Buffer.from(buildCms(content, token).toString("hex")), contentsRange.start + 1);
  return bytes;
}

/** Appends `bodies` and a signature with SHA-256, which is object `number`. */
export function appendSignature(pdf: Buffer, number: number, bodies: PdfObjectBodies = {}): Buffer {
  const [room, slot] = [" ".repeat(30), `<${"0".repeat(4096)}>`];
  const signed = appendObjects(pdf, { ...bodies, [number]: `<< /Type /Sig /ByteRange [${room}] /Contents ${slot} >>` });
  const start = signed.lastIndexOf(slot);
  const end = start + slot.length;
  signed.write(`0 ${start} ${end} ${signed.length - end}`, signed.lastIndexOf(room, start));

  const content = Buffer.concat([signed.subarray(0, start), signed.subarray(end)]);
  signed.write(buildCms(content, { hash: "sha256" }).toString("hex"), start + 1);
  return signed;
}

function buildCms(content: Uint8Array, token: Token): Buffer {
  const { hash = "sha1", parameters = [new Null()], carriesHash = false } = token;
  const { der } = aCertificate({ name: "Văn thư", by: authority, key, ...token.certificate });
  const certificate = new Certificate({ schema: fromBER(Uint8Array.from(der)).result });
  const message = carriesHash ? digestOf("sha1", content) : content;
  const attributes = [new Attribute({ type: oid.messageDigest, values: [octets(digestOf(hash, message))] })];
  if (token.revokedEntries) attributes.push(aRevocationList(token.revokedEntries));

  const toSign = new Uint8Array(new Set({ value: attributes.map((one) => one.toSchema()) }).toBER());
  const algorithm = new Sequence({ value: [new ObjectIdentifier({ value: hashOids[hash] }), ...parameters] });
  const block = new Uint8Array(new Sequence({ value: [algorithm, octets(digestOf(hash, toSign))] }).toBER());

  const digestAlgorithm = new AlgorithmIdentifier({ algorithmId: hashOids[hash] });
  const signer = new SignerInfo({
    version: 1,
    sid: new IssuerAndSerialNumber({ issuer: certificate.issuer, serialNumber: certificate.serialNumber }),
    digestAlgorithm,
    signedAttrs: new SignedAndUnsignedAttributes({ type: 0, attributes }),
    signatureAlgorithm: new AlgorithmIdentifier({ algorithmId: oid.rsa }),
    signature: octets(privateEncrypt({ key: key.privateKey, padding: constants.RSA_PKCS1_PADDING }, block)),
  });
  const signed = new SignedData({
    version: 1,
    digestAlgorithms: [digestAlgorithm],
    encapContentInfo: new EncapsulatedContentInfo({
      eContentType: oid.data,
      ...(carriesHash && { eContent: octets(message) }),
    }),
    certificates: [certificate],
    signerInfos: [signer],
  });
  return Buffer.from(
    new ContentInfo({ contentType: oid.signedData, content: signed.toSchema(true) }).toSchema().toBER(),
  );
}

function aRevocationList(entries: number): Attribute {
  const reason = new Sequence({
    value: [new ObjectIdentifier({ value: "2.5.29.21" }), octets(Uint8Array.of(10, 1, 1))],
  });
  const date = new UTCTime({ valueDate: new Date("2022-01-01") });
  const entry = new Sequence({ value: [new Integer({ value: 2 ** 30 }), date, new Sequence({ value: [reason] })] });
  const list = new Sequence({ value: Array.from({ length: entries }, () => entry) });
  return new Attribute({ type: "1.2.840.113583.1.1.8", values: [list] });
}

/** Registers an appearance that paints its whole field, through `depth` nested forms. */
export function anAppearance({ doc: { context } }: PDFPage, depth = 1) {
  const form = { Subtype: "Form", BBox: [0, 0, 1, 1] };
  let inner = context.register(context.stream("1 g 0 0 1 1 re f", form));
  for (let level = 1; level < depth; level += 1)
    inner = context.register(context.stream("/Inner Do", { ...form, Resources: { XObject: { Inner: inner } } }));
  return context.obj({ N: inner });
}

/** Adds an empty signature field, which the next signature fills. With a `depth` of 0 it shows nothing. */
export const addField = (pdf: Uint8Array, { rect = [90, 395, 250, 415], depth = 1 } = {}) =>
  editPage(pdf, (page) => {
    const { catalog, context } = page.doc;
    const name = PDFString.of(`Field${pdf.length}`);
    const look = depth > 0 && { AP: anAppearance(page, depth) };
    const field = context.register(context.obj({ Subtype: "Widget", FT: "Sig", T: name, Rect: rect, ...look }));
    page.node.addAnnot(field);
    catalog.getOrCreateAcroForm().addField(field);
  });

export const editLastAnnotation = (pdf: Uint8Array, change: (annotation: PDFDict, page: PDFPage) => void) =>
  editPage(pdf, (page) => {
    change(page.doc.context.lookup(page.node.Annots()!.asArray().at(-1)) as PDFDict, page);
  });

/** Appends new metadata, as a document system does when it stores a file. */
export const saveAgain = (pdf: Uint8Array) =>
  editPage(pdf, ({ doc }) => {
    doc.setProducer("Document system");
  });

export function flipByte(pdf: Uint8Array): Uint8Array {
  // The binary comment in the second line, which no reader interprets.
  const changed = Uint8Array.from(pdf);
  changed[11] = changed[11] === 0x81 ? 0x82 : 0x81;
  return changed;
}

/** Rewrites a file with its signatures inside a compressed object stream, as a program that shrinks PDFs does. */
export async function compress(pdf: Uint8Array): Promise<Uint8Array> {
  const document = await PDFDocument.load(pdf);
  // pdf-lib keeps a dictionary of the type `Sig` out of object streams, and the entry is optional.
  for (const [, object] of document.context.enumerateIndirectObjects())
    if (String(object).includes("/ByteRange")) (object as PDFDict).delete(document.context.obj("Type"));
  return document.save({ useObjectStreams: true, updateFieldAppearances: false });
}
