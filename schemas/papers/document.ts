import * as z from "zod";
import { Digest, StoredLine, LocalDate } from "../primitives.ts";

const longLine = StoredLine.pipe(z.string().min(1).max(4_000));
const shortLine = StoredLine.pipe(z.string().min(1).max(300));

/**
 * How a document is sealed. `draft` has no number, date or signature; `mock` shows a labelled
 * sample seal; `configured` shows the organisation's real seal.
 */
export const DocumentMode = z.enum(["draft", "mock", "configured"]);
export type DocumentMode = z.infer<typeof DocumentMode>;

/**
 * The fields shared by the Alliance's documents: the header, the mode and the verification details.
 */
const Letterhead = z.object({
  mode: DocumentMode,
  /** The parent body, printed above the issuer in regular capitals. */
  parent: z.array(shortLine).max(2).optional(),
  /** The issuing body, one entry per printed line: `["LIÊN MINH", "HỢP TÁC XÃ VIỆT NAM"]`. */
  issuer: z.array(shortLine).min(1).max(3),
  /** The serial number. Null until the document is issued. */
  number: z.int().positive().nullable(),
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

/** One awardee as printed in a decision's list. */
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

/**
 * One article (`Điều`) of a decision: its paragraphs, then a numbered list if there are few
 * awardees.
 */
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
  /** Overrides the default column headers. */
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

/** A voter as listed in the minutes, with how they took part in the first round. */
export const MinutesMember = z.object({
  name: shortLine,
  role: shortLine,
  /** The member's organisation. */
  unit: shortLine.optional(),
  /** How the member attended the meeting, if that was entered. */
  attended: z.enum(["inPerson", "remote"]).optional(),
  /**
   * How the ballot was cast. `silent`: attended but did not vote. `recused`: may not vote on any
   * nominee, and does not count as absent.
   */
  presence: z.enum(["link", "written", "deputy", "silent", "absent", "recused"]),
  /** Whose seat the member took over while the session was open, and when. */
  instead: longLine.optional(),
  /** The member's deputy, whether or not the deputy voted. */
  deputy: longLine.optional(),
  /** Who transcribed the written opinion. */
  enteredBy: shortLine.optional(),
  /** Who made the second, matching transcription. */
  comparedBy: shortLine.optional(),
  /** Names of the nominees from whom the member is recused. */
  recusedFrom: z.array(shortLine).optional(),
});
export type MinutesMember = z.infer<typeof MinutesMember>;

/** One nominee's vote counts in the minutes, with the threshold that was applied. */
export const MinutesNominee = z.object({
  name: shortLine,
  place: shortLine.optional(),
  /** The four counts are absent where they would reveal a ballot. */
  agree: z.int().nonnegative().optional(),
  disagree: z.int().nonnegative().optional(),
  return: z.int().nonnegative().optional(),
  abstain: z.int().nonnegative().optional(),
  /** Eligible members who did not vote on the nominee. */
  absent: z.int().nonnegative(),
  /** The number of members from which the threshold was calculated. */
  basis: z.int().nonnegative(),
  /** The number of votes in favour needed to pass. */
  needed: z.int().nonnegative(),
  /** The printed result: `Được chọn`, `Trả lại để bổ sung` or `Không đạt`. */
  outcome: shortLine,
});
export type MinutesNominee = z.infer<typeof MinutesNominee>;

/** The minutes' ranking of the nominees who passed, for an award with a quota. */
export const MinutesRanking = z.object({
  /** Introduces the ranking criteria and the quota. */
  lead: longLine,
  rows: z
    .array(
      z.object({
        rank: z.int().positive(),
        name: shortLine,
        agree: z.int().nonnegative(),
        score: z.int().optional(),
        standing: shortLine,
      }),
    )
    .min(1),
});
export type MinutesRanking = z.infer<typeof MinutesRanking>;

/** One voting round in the minutes. */
export const MinutesRound = z.object({
  /** `Vòng 1`. Absent if there was only one round. */
  title: shortLine.optional(),
  /** The quorum and the actual turnout, as sentences. */
  turnout: z.array(longLine).min(1),
  /** The nominees, grouped by award. */
  lists: z.array(z.object({ award: longLine, nominees: z.array(MinutesNominee).min(1) })),
  ranking: MinutesRanking.optional(),
});
export type MinutesRound = z.infer<typeof MinutesRound>;

/** The complete input for rendering the minutes of a ballot session. */
export const MinutesDocument = Letterhead.omit({ place: true }).extend({
  /** The legal bases (`Căn cứ …`), without final punctuation. */
  bases: z.array(longLine),
  /** The time, the venue and any schedule changes, as sentences. */
  opening: z.array(longLine).min(1),
  /** The chair and the secretary, as sentences. */
  officers: z.array(longLine).min(1),
  /** The number of members and how they took part. */
  attendance: z.array(longLine).min(1),
  members: z.array(MinutesMember).min(1),
  agenda: z.array(longLine).min(1).optional(),
  /** The note shown to members before they voted. */
  note: z.array(longLine).min(1).optional(),
  /** The threshold in words and numbers, with its source. */
  threshold: z.array(longLine).min(1),
  rounds: z.array(MinutesRound).min(1),
  /** How the chair broke a tie that remained after the last round. */
  chairDecision: z.array(longLine).min(1).optional(),
  /** The statement required when a unanimous result reveals the votes. */
  unanimous: longLine.optional(),
  /** The reasons for returning nominees, anonymous and unordered. */
  returned: z.array(z.object({ name: shortLine, reasons: z.array(longLine).min(1) })).optional(),
  /** Which nominees were chosen, returned or not chosen. */
  result: z.array(longLine).min(1),
  closing: z.array(longLine),
  /** The secretary on the left and the chair on the right. Signed later. */
  signatures: z.array(SignatureBlock).length(2),
  /** Members who co-sign the minutes. */
  coSigners: z
    .array(z.object({ name: shortLine, unit: shortLine.optional() }))
    .min(1)
    .optional(),
  recipients: z.array(longLine).min(1),
});
export type MinutesDocument = z.infer<typeof MinutesDocument>;

/** A QR code as horizontal runs of dark modules in a `size` by `size` grid. */
export type QrCodeShape = {
  readonly size: number;
  readonly bars: readonly {
    readonly column: number;
    readonly row: number;
    readonly length: number;
  }[];
};
