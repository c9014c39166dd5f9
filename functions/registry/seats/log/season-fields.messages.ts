import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** The log names a changed field as the season's form does. */
export const seasonFieldMessages = defineMessages({
  vi: {
    labels: {
      name: "Tên đợt xét",
      opens: "Nhận hồ sơ từ ngày",
      closes: "Đến hết ngày",
      councilMeets: "Ngày Hội đồng dự kiến họp",
      awards: "Hình thức khen thưởng của đợt",
      flags: "Số cờ thi đua mỗi cụm được đề nghị trong cả năm",
      published: "Số ngày làm việc công khai danh sách trước khi Hội đồng bỏ phiếu",
    },
    provincial: {
      flags: "Số cờ thi đua mỗi khối được đề nghị trong cả năm",
      merits: "Số bằng khen mỗi khối được đề nghị trong cả năm",
    },
    pledge: {
      label: "Giao ước thi đua",
      required: "Đơn vị phải ký giao ước mới được đề nghị",
      optional: "Không bắt buộc",
    },
    campaign: "Phong trào thi đua",
    empty: "để trống",
  },
  en: {
    labels: {
      name: "Name",
      opens: "Accepts nominations from",
      closes: "Until the end of",
      councilMeets: "Day on which the council plans to meet",
      awards: "Awards in this season",
      flags: "Flags that each cluster may put forward in the whole year",
      published: "Working days for which nominees are published before the council votes",
    },
    provincial: {
      flags: "Flags that each bloc may put forward in the whole year",
      merits: "Certificates of merit that each bloc may put forward in the whole year",
    },
    pledge: {
      label: "Emulation pledge",
      required: "A unit must have signed the pledge to be nominated",
      optional: "Not required",
    },
    campaign: "Campaign",
    empty: "empty",
  },
});
