import * as z from "zod";
import { DecisionNumber, Digest, StoredLine, LocalDate } from "../primitives.ts";

/** A printed paragraph. */
export const longLine = StoredLine.pipe(z.string().min(1).max(4_000));
/** A printed name, title or label. */
export const shortLine = StoredLine.pipe(z.string().min(1).max(300));

/**
 * How a document is sealed. `draft` has no number, date or signature; `mock` shows a labelled sample seal; `configured`
 * shows the organisation's real seal; `external` leaves room for it.
 */
export const DocumentMode = z.enum(["draft", "mock", "configured", "external"]);
export type DocumentMode = z.infer<typeof DocumentMode>;

/** The fields shared by the Alliance's documents: the header, the mode and the verification details. */
export const Letterhead = z.object({
  mode: DocumentMode,
  /** The parent body, printed above the issuer in regular capitals. */
  parent: z.array(shortLine).max(2).optional(),
  /** The issuing body, one entry per printed line: `["LIÊN MINH", "HỢP TÁC XÃ VIỆT NAM"]`. */
  issuer: z.array(shortLine).min(1).max(3),
  /** The serial number. Null until the document is issued. */
  number: DecisionNumber.nullable(),
  /** The code after the number: `QĐ-LMHTXVN`. */
  code: shortLine,
  place: shortLine,
  date: LocalDate.nullable(),
  /** The subject line: `Về việc tặng Cờ thi đua năm 2022`. */
  subject: longLine,
  /** The verification URL, printed as a QR code and as text. */
  verifyUrl: z.url().max(300).optional(),
  /** Digests of the records, embedded in the file and shown on the verification page. */
  audit: z.object({ tally: Digest.optional(), chain: Digest.optional() }).optional(),
});

/** The signature block of an official document: `TM. BAN CHẤP HÀNH`, `CHỦ TỊCH`, `Nguyễn Văn A`. */
export const SignatureBlock = z.object({
  /** `TM. BAN CHẤP HÀNH`, if the signer acts for a body. */
  above: shortLine.optional(),
  /** `KT. CHỦ TỊCH`, if the signer acts for another person. Printed below `above`. */
  instead: shortLine.optional(),
  title: shortLine,
  name: shortLine,
});
export type SignatureBlock = z.infer<typeof SignatureBlock>;

export const PrintedAwardee = z.object({
  name: shortLine,
  /** Position or kind: `Giám đốc`, `Hợp tác xã`. */
  kind: shortLine.optional(),
  /** Unit, place or province. */
  place: shortLine.optional(),
  merit: shortLine.optional(),
  note: shortLine.optional(),
});
export type PrintedAwardee = z.infer<typeof PrintedAwardee>;

/** One article (`Điều`) of a decision: its paragraphs, then a numbered list if there are few awardees. */
export const Article = z.object({
  paragraphs: z.array(longLine).min(1),
  awardees: z.array(PrintedAwardee).optional(),
});
export type Article = z.infer<typeof Article>;

/** A decision's appendix: the list of awardees, on separately numbered pages. */
export const Appendix = z.object({
  /** For example `Danh sách cá nhân được tặng Kỷ niệm chương …`. */
  title: longLine,
  /** The deciding authority, as written after `của`: `Chủ tịch Liên minh Hợp tác xã Việt Nam`. */
  decidedBy: shortLine,
  /** Overrides the default column headers. A post is printed in the column of `place`, so `kind` heads none. */
  columns: z
    .object({
      name: shortLine.optional(),
      kind: shortLine.optional(),
      place: shortLine.optional(),
      merit: shortLine.optional(),
      note: shortLine.optional(),
    })
    .optional(),
  rows: z.array(PrintedAwardee).min(1),
});
export type Appendix = z.infer<typeof Appendix>;

/** The complete input for rendering a decision's PDF. */
export const DecisionDocument = Letterhead.extend({
  /** The deciding authority, in capitals: `CHỦ TỊCH LIÊN MINH HỢP TÁC XÃ VIỆT NAM`. */
  authority: shortLine,
  /** The legal bases (`Căn cứ …`, `Theo đề nghị …`), without final punctuation. */
  bases: z.array(longLine).min(1),
  articles: z.array(Article).min(1),
  /** The distribution list (`Nơi nhận`), without hyphens or final punctuation. */
  recipients: z.array(longLine).min(1),
  signature: SignatureBlock,
  appendix: Appendix.optional(),
});
export type DecisionDocument = z.infer<typeof DecisionDocument>;

/** A QR code as horizontal runs of dark modules in a `size` by `size` grid. */
export type QrCodeShape = {
  readonly size: number;
  readonly bars: readonly {
    readonly column: number;
    readonly row: number;
    readonly length: number;
  }[];
};
