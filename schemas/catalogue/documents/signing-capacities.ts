/**
 * The capacities in which a decision can be signed, printed as Nghị định 30/2020/NĐ-CP (phụ lục I, phần II, mục I.7.a)
 * requires. `line` appears above the title when signing on another's behalf. `label` follows the signer's name on
 * pages.
 */
export const signingCapacities = {
  /** The chairman in person. */
  own: { line: undefined, title: "CHỦ TỊCH", said: undefined },
  /** The acting chairman, while the office is vacant. */
  acting: { line: undefined, title: "Q. CHỦ TỊCH", said: "Quyền Chủ tịch" },
  /** A vice chairman who signs for the chairman or has been put in charge. */
  deputy: {
    line: "KT. CHỦ TỊCH",
    title: "PHÓ CHỦ TỊCH",
    said: "Phó Chủ tịch, ký thay Chủ tịch",
  },
  /** A head of department, by the chairman's order. */
  "by-order": {
    line: "TL. CHỦ TỊCH",
    title: "TRƯỞNG BAN TỔ CHỨC CÁN BỘ",
    said: "Trưởng Ban Tổ chức cán bộ, ký thừa lệnh Chủ tịch",
  },
  /** A head of department with temporary written authorisation. */
  authorised: {
    line: "TUQ. CHỦ TỊCH",
    title: "TRƯỞNG BAN TỔ CHỨC CÁN BỘ",
    said: "Trưởng Ban Tổ chức cán bộ, ký thừa ủy quyền Chủ tịch",
  },
} as const;

/** The capacity in which a person signs, such as chairman or vice chairman. */
export type SigningCapacity = keyof typeof signingCapacities;

/** The capacities that may sign award decisions. The others are assumed to be for lesser documents only. */
export const decisionSigningCapacities = ["own", "deputy", "acting"] as const satisfies readonly SigningCapacity[];

const standingBoard = { body: "Thường trực", above: "TM. THƯỜNG TRỰC" } as const;
const chairman = { body: "Chủ tịch", above: undefined } as const;

/** The capacities in which an alliance's own papers are signed. `body` is who decides. */
export const paperCapacities = {
  own: { ...signingCapacities.own, ...chairman },
  deputy: { ...signingCapacities.deputy, ...chairman },
  acting: { ...signingCapacities.acting, ...chairman },
  board: { ...signingCapacities.own, ...standingBoard },
  "board-deputy": { ...signingCapacities.deputy, ...standingBoard },
} as const;

/**
 * The bodies in whose name awards are decided, with the wording above the text, after `của` and above the signature.
 */
export const signingBodies = {
  "executive-committee": {
    authority: "BAN CHẤP HÀNH LIÊN MINH HỢP TÁC XÃ VIỆT NAM",
    decidedBy: "Ban Chấp hành Liên minh Hợp tác xã Việt Nam",
    above: "TM. BAN CHẤP HÀNH",
  },
  chairman: {
    authority: "CHỦ TỊCH LIÊN MINH HỢP TÁC XÃ VIỆT NAM",
    decidedBy: "Chủ tịch Liên minh Hợp tác xã Việt Nam",
    above: undefined,
  },
} as const;
