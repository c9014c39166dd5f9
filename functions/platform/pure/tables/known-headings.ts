// The headings of columns that several kinds of table have. See `Headings` for what each list means.

export const personHeadings = {
  aliases: [
    "Họ và tên",
    "Họ và tên cá nhân",
    "Tên cá nhân",
    "Họ, chữ đệm và tên",
    "Họ và tên người được đề nghị",
    "Họ và tên cá nhân được đề nghị",
    "Người được đề nghị",
    "Tên cán bộ",
    "Họ tên cán bộ",
    "Name",
  ],
  first: [
    "Họ",
    "Họ đệm",
    "Họ lót",
    "Họ và tên đệm",
    "Họ và tên lót",
    "Họ và chữ lót",
    "Họ và chữ đệm",
    "Tên đệm",
    "Tên lót",
    "Chữ đệm",
    "Đệm",
  ],
  last: ["Tên"],
  fallbacks: ["Cán bộ"],
} as const;

/** Lists every heading that takes one wording from each part, in their order. Punctuation is ignored. */
export const combineHeadings = (...parts: readonly (readonly string[])[]): string[] =>
  parts.reduce<string[]>((starts, ends) => starts.flatMap((start) => ends.map((end) => `${start} ${end}`)), [""]);

const awarded = ["được khen", "được khen thưởng", "khen thưởng"];
const awardeeKinds = ["tập thể", "cá nhân", "tập thể, cá nhân", "cá nhân, tập thể", "đơn vị, cá nhân", "HTX, cá nhân"];

/** The column that names both collectives and people. */
export const awardeeHeadings = {
  ...personHeadings,
  aliases: [
    ...personHeadings.aliases,
    ...combineHeadings(["", "Tên"], awardeeKinds, ["", "hộ gia đình"], ["", ...awarded]),
    ...combineHeadings(["", "Tên"], ["tập thể, hộ gia đình, cá nhân"], ["", ...awarded]),
    ...combineHeadings(["Đối tượng", "Tên đối tượng", "Người"], awarded),
    "Họ và tên / Tên tập thể",
    "Họ và tên / Tên đơn vị",
    "Tên tập thể, họ và tên cá nhân",
  ],
  fallbacks: ["Đối tượng", "Tên đối tượng"],
} as const;

export const positionHeadings = {
  aliases: ["Chức vụ", "Chức danh"],
  fallbacks: ["Chức vụ, đơn vị công tác", "Chức vụ, đơn vị", "Chức vụ, nơi công tác"],
} as const;

export const workplaceHeadings = ["Đơn vị công tác", "Đơn vị", "Nơi công tác"] as const;

/** The heading of the names may list the kinds of unit, as in "Tên HTX/Quỹ TDND". Punctuation is ignored. */
export const cooperativeHeadings = ["Tên HTX", "Tên hợp tác xã"].flatMap((start) =>
  ["", "LHHTX", "liên hiệp", "liên hiệp HTX", "liên hiệp hợp tác xã"].flatMap((union) =>
    ["", "quỹ", "QTD", "QTDND", "quỹ TDND", "quỹ tín dụng", "quỹ tín dụng nhân dân"].map(
      (fund) => `${start} ${union} ${fund}`,
    ),
  ),
);

export const unitHeadings = ["Tên đơn vị", "Tên đơn vị/tập thể", "Hợp tác xã", "HTX", ...cooperativeHeadings];

export const employerHeadings = [...workplaceHeadings, "Cơ quan", ...unitHeadings];

export const emailHeadings = [
  "Thư điện tử",
  "Email",
  "Email của cán bộ",
  "Địa chỉ email",
  "Địa chỉ thư điện tử",
  "Thư điện tử của cán bộ",
] as const;

export const phoneHeadings = ["Số điện thoại", "SĐT", "ĐT", "Số ĐT", "Điện thoại liên hệ", "Phone"] as const;
