/** Email addresses of the demo's users, by role. See `data/registry.json`. */
export const demoUsers = {
  desk: "tccb@lmhtxvn.example",
  administrator: "quantri@lmhtxvn.example",
  chairman: "chutich@lmhtxvn.example",
  council: Array.from({ length: 11 }, (_, index) => `hoidong${String(index + 1).padStart(2, "0")}@lmhtxvn.example`),
  reviewerIn: {
    "Kon Tum": "tham-dinh@lmhtx-kon-tum.example",
    "Gia Lai": "tham-dinh@lmhtx-gia-lai.example",
    "Đắk Lắk": "tham-dinh@lmhtx-dak-lak.example",
    "Đắk Nông": "tham-dinh@lmhtx-dak-nong.example",
    "Lâm Đồng": "tham-dinh@lmhtx-lam-dong.example",
  },
  /** Each alliance's voter in the cluster. Gia Lai leads the cluster in the demo. */
  voters: {
    "Gia Lai": "lanh-dao@lmhtx-gia-lai.example",
    "Kon Tum": "lanh-dao@lmhtx-kon-tum.example",
    "Đắk Lắk": "lanh-dao@lmhtx-dak-lak.example",
    "Đắk Nông": "lanh-dao@lmhtx-dak-nong.example",
    "Lâm Đồng": "lanh-dao@lmhtx-lam-dong.example",
  },
} as const;

/** Whom the tour's visitor plays. Gia Lai does not vote on its own cooperative, so Kon Tum's voter does. */
export const tourActors = {
  submit: "vanthu@htx-dienhong.example",
  "province-review": demoUsers.reviewerIn["Gia Lai"],
  "cluster-vote": demoUsers.voters["Kon Tum"],
  appraisal: demoUsers.desk,
  "council-vote": "hoidong02@lmhtxvn.example",
  decision: demoUsers.chairman,
} as const;

export function demoReviewerFor(province: string): string {
  const found = Object.entries(demoUsers.reviewerIn).find(([name]) => name === province);
  if (!found) throw new Error(`The demo has no reviewer for ${province}`);
  return found[1];
}
