import { aCertificate, anRsaKey, type TestCertificate } from "./a-certificate.ts";

let count = 0;

/**
 * Builds a certificate chain of root, intermediate and organisation. The default name includes
 * diacritics and special characters.
 */
export const aCertificateChain = (
  name = "LIÊN MINH HỢP TÁC XÃ VIỆT NAM, “Đoàn kết” + Đổi mới",
): {
  readonly root: TestCertificate;
  readonly middle: TestCertificate;
  readonly own: TestCertificate;
} => {
  count += 1; // Verifiers find issuers by name, so every root needs a unique one.
  const root = aCertificate({ name: `Chứng thực số quốc gia (thử ${count})`, authority: true });
  const middle = aCertificate({
    name: `Chứng thực chuyên dùng (thử ${count})`,
    authority: true,
    by: root,
  });
  return { root, middle, own: aCertificate({ name, by: middle, key: anRsaKey() }) };
};
