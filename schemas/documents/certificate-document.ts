import * as z from "zod";
import { DecisionNumber, StoredLine, LocalDate } from "../primitives.ts";
import { SignatureBlock } from "./document.ts";

const line = StoredLine.pipe(z.string().min(1).max(400));

export const CertificateHolder = z.object({
  /** A person's starts with a form of address. */
  name: StoredLine.pipe(z.string().min(1).max(210)),
  /** Position, unit and place, as the decision names them. */
  about: StoredLine.pipe(z.string().min(1).max(700)).optional(),
  /** The holder's own merit line, printed instead of the shared citation. */
  merit: line.optional(),
  /** The entry number in the roll of honour: `05.02/2023`. */
  rollNumber: line,
});
export type CertificateHolder = z.infer<typeof CertificateHolder>;

/** The complete input for rendering a decision's certificates, one page per holder. */
export const CertificatesDocument = z.object({
  /** `mock` prints the sample seal. `configured` leaves space to sign and seal by hand. */
  mode: z.enum(["mock", "configured"]),
  /** The Alliance's name as it appears on its seal. */
  issuer: z.array(line).min(1).max(3),
  /** The awarding authority, in capitals: `CHỦ TỊCH LIÊN MINH HỢP TÁC XÃ VIỆT NAM`. */
  authority: line,
  /** The conferring verb: `TẶNG` or `TẶNG DANH HIỆU`. */
  act: line,
  /** The award, in large letters: `BẰNG KHEN`. */
  award: line,
  /** The line below the award: `“Vì sự nghiệp phát triển hợp tác xã”`. */
  inscription: line.optional(),
  /** The citation: `Đã có thành tích xuất sắc trong phong trào thi đua năm 2022`. */
  merit: line,
  number: DecisionNumber,
  code: line,
  date: LocalDate,
  place: line,
  signature: SignatureBlock,
  verifyUrl: z.url().max(300),
  /** The document's title and the fixed labels printed on each page. */
  words: z.object({
    title: line,
    decision: line,
    roll: line,
    sample: line,
  }),
  holders: z.array(CertificateHolder).min(1),
});
export type CertificatesDocument = z.infer<typeof CertificatesDocument>;

/** A province's certificates have no page that verifies them, and so no QR code. They are blank while their decision is. */
export type PrintedCertificates = Omit<CertificatesDocument, "date" | "number" | "verifyUrl"> & {
  readonly number: DecisionNumber | null;
  readonly date: LocalDate | null;
  readonly verifyUrl?: string;
  /** For paper that is bought with a border. The text stays where it is. */
  readonly isBorderless?: true;
};
