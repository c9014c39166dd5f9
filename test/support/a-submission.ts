import { signPdf } from "#functions/adapters/signature/kms-decision-signer.ts";
import {
  buildSubmissionDocument,
  type SubmissionFacts,
} from "#functions/submissions/draw/submission-document.rules.ts";
import { aCertificate, anRsaKey } from "./a-certificate.ts";
import { keyPairSigner } from "./key-pair-signer.ts";

/** Builds a province's submission of a cooperative and its director, for two awards. */
export const aSubmissionDocument = (overrides: Partial<SubmissionFacts> = {}) =>
  buildSubmissionDocument({
    number: 7,
    date: "2026-02-05",
    signer: { name: "Trần Thị Bình", signsAs: "deputy" },
    alliance: { name: "Liên minh HTX tỉnh Bình Sơn", province: "Bình Sơn" },
    season: { kind: "annual", year: 2025 },
    organisations: [{ id: "huong-sen", name: "HTX Nông nghiệp Hương Sen", place: "xã An Lạc, tỉnh Bình Sơn" }],
    nominations: [
      {
        award: "FLAG_VCA",
        nominee: {
          kind: "collective",
          name: "HTX Nông nghiệp Hương Sen",
          organisationId: "huong-sen",
        },
        merit: "Dẫn đầu phong trào thi đua Khối hợp tác xã năm 2025",
      },
      {
        award: "MERIT_CHAIR",
        nominee: {
          kind: "individual",
          name: "Lê Văn An",
          position: "Giám đốc",
          organisationId: "huong-sen",
        },
      },
    ],
    earlier: [],
    ...overrides,
  });

const authority = aCertificate({ name: "CA Thử nghiệm", authority: true });
const key = anRsaKey();

/** Signs a PDF as a province would, with a certificate of an unknown authority. */
export const signAsProvince = (
  pdf: Uint8Array,
  options: Partial<Parameters<typeof aCertificate>[0]> = {},
): Promise<Uint8Array> => {
  const certificate = aCertificate({ name: "Trần Thị Bình", by: authority, key, ...options });
  const signer = keyPairSigner(key, [certificate]);
  return signPdf({ pdf, signer, at: "2022-10-03T02:00:00.000Z", reason: "", name: "" });
};
