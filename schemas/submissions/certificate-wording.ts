import * as z from "zod";
import { NonEmptyString, Salutation } from "../primitives.ts";

/** What corrections have set for a commendation's certificate. A part that is absent is printed as it was drawn. */
export const CertificateWording = z.object({
  salutation: Salutation.optional(),
  /** Only a wording: a namesake keeps the mark that identifies her. */
  position: NonEmptyString.optional(),
  merit: NonEmptyString.optional(),
});
export type CertificateWording = z.infer<typeof CertificateWording>;

export const pickCertificateWording = ({ salutation, position, merit }: CertificateWording): CertificateWording => ({
  ...(salutation !== undefined && { salutation }),
  ...(position !== undefined && { position }),
  ...(merit !== undefined && { merit }),
});

export const isSameCertificateWording = (a: CertificateWording, b: CertificateWording): boolean =>
  a.salutation === b.salutation && a.position === b.position && a.merit === b.merit;
