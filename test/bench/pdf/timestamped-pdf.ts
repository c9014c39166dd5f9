import { generateKeyPairSync } from "node:crypto";
import { drawDecision } from "#functions/adapters/pdf/draw-decision.ts";
import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import { createTimeAuthorityClient } from "#functions/adapters/signature/time-authority.ts";
import type { DecisionDocument } from "#schemas/documents/document.ts";
import { aCertificate, anRsaKey } from "#test/support/a-certificate.ts";
import { fakeTimestampResponder, startTimestampServer, timestampCertificates } from "#test/support/a-time-authority.ts";
import { keyPairSigner } from "#test/support/key-pair-signer.ts";
import type { Figure } from "../support/figure.ts";

/**
 * Measures the size of a decision signed as in production: a chain of three certificates and a
 * timestamp.
 */
export const measureTimestampedPdf = async (what: string, paper: DecisionDocument): Promise<Figure> => {
  const largeKey = () => generateKeyPairSync("rsa", { modulusLength: 4096 });
  const authority = { authority: true, key: largeKey() };
  const root = aCertificate({ name: "Cơ quan chứng thực số quốc gia (thử)", ...authority });
  const middle = aCertificate({
    name: "Tổ chức cung cấp dịch vụ chứng thực chữ ký số (thử)",
    by: root,
    authority: true,
    key: largeKey(),
  });
  const own = aCertificate({ name: "Liên minh (thử)", by: middle, key: anRsaKey() });

  const time = timestampCertificates();
  const served = await startTimestampServer(fakeTimestampResponder(time));
  try {
    const signed = await signPdf({
      pdf: await drawDecision(paper),
      signer: keyPairSigner(own, [own, middle, root]),
      time: createTimeAuthorityClient({ url: served.url, roots: [time.root.der] }),
      whenSilent: "wait",
      at: new Date().toISOString(),
      reason: "Ban hành Quyết định",
      name: "Liên minh Hợp tác xã Việt Nam",
    });
    return {
      subject: "decisions on paper",
      unit: "KB",
      aim: 120,
      figure: `${what}: signed by a chain of three, with a time stamp`,
      value: signed.length / 1000,
    };
  } finally {
    await served.close();
  }
};
