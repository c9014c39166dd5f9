/**
 * How documents cite a text, in the order of citation. Any number of `amending-law` and `guidance` texts may be in
 * force together; of the others, one.
 */
export const citationRoles = ["charter", "law", "amending-law", "decree", "guidance", "statute"] as const;

/** A legal text and its period of validity. */
export type Regulation = {
  readonly id: string;
  readonly title: string;
  readonly number?: string | undefined;
  readonly issuer: string;
  readonly date: string;
  readonly from: string;
  readonly until?: string | undefined;
  readonly replacedBy?: string | undefined;
  readonly note?: string | undefined;
  /** Set if documents cite it as a legal basis while it is in force. */
  readonly citedAs?: (typeof citationRoles)[number] | undefined;
  /** Not compared with the official text: flagged to the administrator and never printed. */
  readonly unconfirmed?: true | undefined;
};

const gazetteNote = "Tên gọi và nội dung mới biết qua bản tóm tắt; cần đối chiếu với Công báo.";

/**
 * The register of regulations that nominations and decisions cite. 429/QĐ-LMHTXVN is dated both 18/11/2019 and
 * 18/5/2019 in one report of 2019; that it replaces 466 is inferred.
 */
export const regulations: readonly Regulation[] = [
  {
    id: "luat-tdkt-2003",
    citedAs: "law",
    title: "Luật Thi đua, khen thưởng",
    issuer: "Quốc hội",
    date: "2003-11-26",
    from: "2004-07-01",
    until: "2023-12-31",
    replacedBy: "luat-tdkt-2022",
  },
  {
    id: "nd-91-2017",
    citedAs: "decree",
    title: "Nghị định quy định chi tiết thi hành một số điều của Luật Thi đua, khen thưởng",
    number: "91/2017/NĐ-CP",
    issuer: "Chính phủ",
    date: "2017-07-31",
    from: "2017-10-01",
    until: "2023-12-31",
    replacedBy: "nd-98-2023",
  },
  {
    id: "luat-tdkt-2022",
    citedAs: "law",
    title: "Luật Thi đua, khen thưởng",
    number: "06/2022/QH15",
    issuer: "Quốc hội",
    date: "2022-06-15",
    from: "2024-01-01",
  },
  {
    id: "nd-98-2023",
    citedAs: "decree",
    title: "Nghị định quy định chi tiết thi hành một số điều của Luật Thi đua, khen thưởng",
    number: "98/2023/NĐ-CP",
    issuer: "Chính phủ",
    date: "2023-12-31",
    from: "2024-01-01",
    until: "2025-06-30",
    replacedBy: "nd-152-2025",
  },
  {
    id: "nd-152-2025",
    citedAs: "decree",
    title:
      "Nghị định quy định về phân cấp, phân quyền trong lĩnh vực thi đua, khen thưởng; quy định chi tiết và hướng dẫn thi hành một số điều của Luật Thi đua, khen thưởng",
    number: "152/2025/NĐ-CP",
    issuer: "Chính phủ",
    date: "2025-06-14",
    from: "2025-07-01",
    note: "Cần đối chiếu hiệu lực và mức tiền thưởng với Nghị định 368/2026/NĐ-CP.",
  },
  {
    id: "luat-06-2026",
    citedAs: "amending-law",
    unconfirmed: true,
    title: "Luật sửa đổi, bổ sung Luật Thi đua, khen thưởng",
    number: "06/2026/QH16",
    issuer: "Quốc hội",
    date: "2026-04-23",
    from: "2026-10-01",
    note: gazetteNote,
  },
  {
    id: "nd-368-2026",
    citedAs: "decree",
    unconfirmed: true,
    title: "Nghị định về thi đua, khen thưởng",
    number: "368/2026/NĐ-CP",
    issuer: "Chính phủ",
    date: "2026-09-25",
    from: "2026-10-01",
    note: gazetteNote,
  },
  {
    id: "dieu-le-2017",
    citedAs: "charter",
    title: "Điều lệ Liên minh Hợp tác xã Việt Nam",
    number: "105/QĐ-TTg",
    issuer: "Thủ tướng Chính phủ",
    date: "2017-01-24",
    from: "2017-01-24",
    until: "2021-07-22",
    replacedBy: "dieu-le-2021",
  },
  {
    id: "dieu-le-2021",
    citedAs: "charter",
    title: "Điều lệ Liên minh Hợp tác xã Việt Nam",
    number: "1328/QĐ-TTg",
    issuer: "Thủ tướng Chính phủ",
    date: "2021-07-23",
    from: "2021-07-23",
    note: "Cần kiểm tra nhiệm kỳ 2025–2030 đã có Điều lệ mới hay chưa.",
  },
  {
    id: "qc-466-2018",
    citedAs: "statute",
    title: "Quy chế thi đua, khen thưởng của hệ thống Liên minh Hợp tác xã Việt Nam",
    number: "466/QĐ-LMHTXVN",
    issuer: "Liên minh Hợp tác xã Việt Nam",
    date: "2018-05-11",
    from: "2018-05-11",
    until: "2019-11-17",
    replacedBy: "qc-429-2019",
    note: "Việc thay thế bởi Quyết định 429 là suy luận.",
  },
  {
    id: "qc-429-2019",
    citedAs: "statute",
    title: "Quy chế Thi đua, Khen thưởng của hệ thống Liên minh Hợp tác xã Việt Nam",
    number: "429/QĐ-LMHTXVN",
    issuer: "Liên minh Hợp tác xã Việt Nam",
    date: "2019-11-18",
    from: "2019-11-18",
    note: "Một báo cáo năm 2019 ghi cả ngày 18/5/2019.",
  },
  {
    id: "vb-172-2021",
    title: "Văn bản phân chia lại các Cụm, Khối thi đua",
    number: "172/LMHTXVN-TCCB",
    issuer: "Liên minh Hợp tác xã Việt Nam",
    date: "2021-03-29",
    from: "2021-03-29",
    until: "2025-06-30",
    note: "Ngày hết hiệu lực là suy luận: văn bản chia cụm cho 63 tỉnh, thành phố trước sáp nhập.",
  },
  {
    id: "nd-30-2020",
    title: "Nghị định về công tác văn thư",
    number: "30/2020/NĐ-CP",
    issuer: "Chính phủ",
    date: "2020-03-05",
    from: "2020-03-05",
  },
];
