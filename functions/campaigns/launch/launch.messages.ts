import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the page that opens the registration of a campaign for a year. */
export const launchWords = catalogue({
  vi: {
    title: "Mở đăng ký thi đua",
    lead: "Các ô đã điền sẵn. Xin xem lại rồi mở; trước khi bấm nút chưa có gì được gửi đi.",
    year: "Năm thi đua",
    until: "Đăng ký đến hết ngày",
    untilHint: "Đến hết ngày này, đơn vị sửa lại được điều đã đăng ký; sau đó thì giữ nguyên.",
    pledge: "Giao ước thi đua",
    pledgeHint: "Mỗi đơn vị ký vào đúng những lời này.",
    text: "Đơn vị chúng tôi hưởng ứng phong trào thi đua và cam kết:\n- Phấn đấu đạt các chỉ tiêu đã đăng ký.\n- Tự chấm điểm công khai, báo cáo kết quả đúng sự thật.\n- Chấp hành pháp luật, làm tròn nghĩa vụ với Nhà nước, với thành viên và người lao động.",
    then: "Mỗi Liên minh HTX tỉnh trong các cụm thi đua của năm nhận một thư có đường dẫn để đăng ký. Hợp tác xã thấy lời mời ở trang của mình khi đăng nhập. Đợt xét của phong trào trong năm này chỉ nhận đề nghị cờ và danh hiệu thi đua của đơn vị đã ký giao ước.",
    act: "Mở đăng ký và gửi thư",
    back: "Về danh sách đăng ký",
    errors: {
      year: "Ghi năm bằng bốn chữ số, ví dụ: 2027",
      until: "Ghi ngày cuối cùng để đăng ký, từ hôm nay đến hết năm thi đua",
      pledge: "Ghi lời giao ước, tối đa 3000 ký tự",
      expired:
        "Phong trào này không còn hiệu lực vào ngày cuối cùng để đăng ký; chọn phong trào khác",
      taken:
        "Phong trào này đã mở đăng ký cho năm đó. Chỉ gia hạn được: giữ nguyên lời giao ước và ghi ngày muộn hơn",
      "no-clusters":
        "Năm này chưa có cụm thi đua nào, nên chưa biết mời ai. Hãy lập cụm trước, rồi mở đăng ký",
    },
    clusters: (year: string) => `Lập cụm thi đua năm ${year}`,
  },
  en: {
    title: "Open the registration for a campaign",
    lead: "The fields are filled in. Look them over and open it; nothing is sent before you press the button.",
    year: "Year",
    until: "Units register until the end of",
    untilHint: "Until then they can change what they registered; afterwards it stands.",
    pledge: "The pledge",
    pledgeHint: "Each unit signs these very words.",
    text: "Our unit joins the campaign and pledges:\n- to strive for the targets that we registered,\n- to score ourselves openly and to report what is true,\n- to obey the law and to do our duty to the State, our members and workers.",
    then: "Each provincial alliance in the clusters of the year gets one mail with a link to register. Cooperatives find the invitation on their own page when they sign in. Seasons of the campaign in this year take nominations for the flag and for emulation titles only from units that have signed.",
    act: "Open it and send the mails",
    back: "Back to who has registered",
    errors: {
      year: "Give the year in four digits, for example 2027",
      until: "Give the last day, between today and the end of that year",
      pledge: "Write the pledge, at most 3000 characters",
      expired: "This campaign is not in force on the last day; choose another one",
      taken:
        "This campaign is open for that year. It can only be prolonged: keep the pledge as it is and give a later day",
      "no-clusters":
        "There is no cluster in that year, so nobody would be asked. Set clusters up first, then open it",
    },
    clusters: (year: string) => `Set up the clusters of ${year}`,
  },
});
