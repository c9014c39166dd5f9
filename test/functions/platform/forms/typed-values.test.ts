import { describe, expect, it } from "vitest";
import { readDate, readEmail, readPhone } from "#functions/platform/forms/typed-values.rules.ts";

describe.each([
  {
    kind: "a date",
    read: readDate,
    value: "2022-03-05",
    spellings: [
      "5/3/2022",
      "05-03-2022",
      "5.3.2022",
      " 5 / 3 / 2022 ",
      "05032022",
      "2022-03-05",
      "2022/3/5",
      "Ngày 05 tháng 3 năm 2022",
      "thứ Bảy, 05/03/2022",
      "5 March 2022",
      "Mar 5, 2022",
      "5th March 2022",
      "5 thg 3, 2022",
      "Gia Lai, ngày 05 tháng 3 năm 2022",
      "05/03/2022 00:00",
      "５/３/２０２２",
    ],
    queried: { "5/3/22": ["05/03/2022"], "3/25/2022": ["25/03/2022"] },
    invalid: ["30/2/2022", "3/2022", "5/3", "5/3/202", "5 foo 2022", "mai", "44625"],
  },
  {
    kind: "an email address",
    read: readEmail,
    value: "y.hoa@htx.vn",
    spellings: [
      " Y.Hoa@HTX.vn ",
      "Y Hoa <y.hoa@htx.vn>",
      "mailto:y.hoa@htx.vn",
      "y. hoa @htx. vn",
      "y.hoa@htx.vn.",
      "y.hoa@htx,vn",
      "y.hoa@htx.vn;",
      "y.hoa\u200b@htx.vn",
    ],
    queried: {
      "a@htx.vn; b@htx.vn": ["a@htx.vn", "b@htx.vn"],
      "hoa@gmail.con": ["hoa@gmail.com"],
      "hoa@gmial.com": ["hoa@gmail.com"],
      "1. hoa@htx.vn": ["hoa@htx.vn"],
      "Ms. hoa@htx.com. vn": ["hoa@htx.com.vn"],
      "hoa@htx.vn. Thanks": ["hoa@htx.vn"],
      "nguyen hoa@htx.vn": ["hoa@htx.vn"],
    },
    invalid: ["hoa", "hoà@htx.vn", "hoa@htx", "@htx.vn", "hoa@vacated.invalid", "Hoa@Erased.invalid"],
  },
  {
    kind: "a phone number",
    read: readPhone,
    value: "0912345678",
    spellings: [
      "0912 345 678",
      "0912.345.678",
      "DĐ: 0912 345 678",
      "+84 912 345 678",
      "(+84) 0912-345-678",
      "0084912345678",
      "84912345678",
      "912345678",
      "SĐT: 0912345678",
    ],
    queried: { "0912345678 / 0260 3862 123": ["0912345678", "02603862123"] },
    invalid: ["091234567", "09123456789", "3862123", "không có"],
  },
])("$kind", ({ read, value, spellings, queried, invalid }) => {
  it.each(spellings)("is read from %j", (text) => {
    expect(read(text)).toEqual({ kind: "value", value });
  });

  it.each(Object.entries(queried))("is queried for %j", (text, readings) => {
    expect(read(text)).toEqual({ kind: "ambiguous", readings });
  });

  it.each(invalid)("is not read from %j", (text) => {
    expect(read(text)).toEqual({ kind: "invalid" });
  });
});
