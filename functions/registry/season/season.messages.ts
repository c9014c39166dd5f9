import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page that opens a season. */
export const seasonWords = catalogue({
  vi: {
    title: "Mở đợt xét mới",
    lead: (like: string) =>
      `Các ô đã điền theo đợt “${like}”, dời sang một năm. Xin xem lại rồi mở; trước khi bấm nút chưa có gì thay đổi.`,
    first:
      "Đây là đợt xét đầu tiên, các ô đã điền sẵn. Xin xem lại tên, các ngày và phong trào rồi mở; trước khi bấm nút chưa có gì thay đổi.",
    usual: {
      name: (year: string) => `Thi đua thường xuyên năm ${year}`,
      campaignName: (year: string) => `Phong trào thi đua năm ${year}`,
    },
    kind: "Loại đợt xét",
    name: "Tên đợt xét",
    nameHint: "Tên này đứng trên trang của hợp tác xã.",
    year: "Năm công tác được xét",
    opens: "Nhận hồ sơ từ ngày",
    closes: "Đến hết ngày",
    awards: "Hình thức khen thưởng của đợt",
    flags: "Số cờ thi đua mỗi cụm được đề nghị",
    published: "Số ngày làm việc công khai danh sách trước khi Hội đồng bỏ phiếu",
    publishedHint:
      "Trong thời gian đó ai cũng gửi ý kiến được. Với khen thưởng cấp nhà nước là ít nhất 10 ngày. Để trống thì không công khai.",
    then: "Từ ngày nhận hồ sơ, mọi cán bộ lập hồ sơ thấy đợt này trên trang của mình.",
    act: "Mở đợt xét",
    back: "Về danh bạ",
    days: {
      title: "Đổi ngày của đợt xét",
      lead: "Hồ sơ đã có được giữ nguyên. Phong trào của đợt tự kéo dài theo.",
      reason: "Lý do",
      reasonHint: "Ví dụ: gia hạn theo đề nghị của các tỉnh. Lý do được ghi vào nhật ký.",
      act: "Lưu ngày mới",
      errors: {
        past: "Chọn ngày từ hôm nay trở đi",
        reason: "Ghi lý do, từ 5 đến 500 ký tự",
      },
    },
    errors: {
      kind: "Chọn loại đợt xét",
      name: "Ghi tên đợt xét, tối đa 200 ký tự",
      year: "Ghi năm bằng bốn chữ số, ví dụ: 2027",
      opens: "Ghi ngày bắt đầu nhận hồ sơ",
      closes: "Ghi ngày cuối cùng nhận hồ sơ",
      early: "Không nhận hồ sơ trước khi năm công tác được xét bắt đầu; xin xem lại ngày và năm",
      order: "Ngày cuối cùng phải sau ngày bắt đầu nhận hồ sơ",
      expired:
        "Phong trào phải có hiệu lực đến hết ngày cuối cùng nhận hồ sơ; hãy kéo dài phong trào mới, hoặc chọn phong trào khác",
      awards: "Chọn ít nhất một hình thức khen thưởng",
      flags: "Ghi số cờ, từ 1 đến 50",
      published: "Ghi số ngày, từ 1 đến 30, hoặc để trống",
      taken: "Đã có đợt xét tên này; hãy đặt tên khác",
    },
  },
  en: {
    title: "Open a new season",
    lead: (like: string) =>
      `Filled in like “${like}”, a year later. Look it over and open it; nothing changes before you press the button.`,
    first:
      "This is the first season, and the fields are filled in. Look over the name, the days and the campaign, then open it; nothing changes before you press the button.",
    usual: {
      name: (year: string) => `Emulation in ${year}`,
      campaignName: (year: string) => `Campaign of ${year}`,
    },
    kind: "Kind",
    name: "Name",
    nameHint: "Cooperatives see this name.",
    year: "Year of work that is looked at",
    opens: "Takes nominations from",
    closes: "Until the end of",
    awards: "Awards of the season",
    flags: "Flags that each cluster may put forward",
    published: "Working days for which nominees are published before the council votes",
    publishedHint:
      "Meanwhile anybody may object. For awards of the State it is 10 at least. Left empty, they are not published.",
    then: "From its first day, everybody who nominates sees the season on the own page.",
    act: "Open the season",
    back: "Back to the registry",
    days: {
      title: "Change the days of a season",
      lead: "Dossiers that exist are kept. The campaign of the season goes on as long.",
      reason: "Reason",
      reasonHint: "For example: more time, as the provinces asked. It goes into the log.",
      act: "Save the new days",
      errors: {
        past: "Choose today or a later day",
        reason: "Give a reason of 5 to 500 characters",
      },
    },
    errors: {
      kind: "Choose the kind",
      name: "Give the name, at most 200 characters",
      year: "Give the year in four digits, for example 2027",
      opens: "Give the first day for nominations",
      closes: "Give the last day for nominations",
      early:
        "Nominations cannot come before the year that they are about; look at the day and the year again",
      order: "The last day has to come after the first",
      expired:
        "The campaign has to be in force until the last day for nominations; let a new one run longer, or choose another",
      awards: "Choose at least one award",
      flags: "Give the number of flags, 1 to 50",
      published: "Give the number of days, 1 to 30, or leave it empty",
      taken: "There is a season of this name; choose another one",
    },
  },
});
