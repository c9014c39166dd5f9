import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for the page that opens a campaign's registration for a year. */
export const launchMessages = defineMessages({
  vi: {
    title: "Mở đăng ký thi đua",
    lead: "Các ô đã điền sẵn. Xin xem lại rồi mở; trước khi bấm nút chưa có gì được gửi đi.",
    year: "Năm thi đua",
    until: "Đăng ký đến hết ngày",
    untilHint: "Đến hết ngày này, đơn vị sửa lại được điều đã đăng ký; sau đó thì giữ nguyên.",
    pledge: "Giao ước thi đua",
    pledgeHint: "Các đơn vị giao ước theo đúng nội dung này.",
    text: "Đơn vị chúng tôi hưởng ứng phong trào thi đua và cam kết:\n- Phấn đấu đạt các chỉ tiêu đã đăng ký.\n- Tự chấm điểm công khai, báo cáo kết quả đúng sự thật.\n- Chấp hành pháp luật, làm tròn nghĩa vụ với Nhà nước, với thành viên và người lao động.",
    then: "Mỗi Liên minh HTX tỉnh trong các cụm thi đua của năm nhận một thư có đường dẫn để đăng ký. Hợp tác xã thấy lời mời ở trang của mình khi đăng nhập. Đợt xét của phong trào trong năm này chỉ nhận đề nghị cờ và danh hiệu thi đua của đơn vị đã ký giao ước, trừ khi đợt xét được đặt là không bắt buộc.",
    thenInProvince:
      "Cán bộ của mỗi đơn vị trong tỉnh nhận một thư có địa chỉ trang đăng ký. Đợt xét của tỉnh vẫn nhận hồ sơ của đơn vị chưa ký giao ước.",
    act: "Mở đăng ký và gửi thư",
    back: "Về danh sách đăng ký",
    errors: {
      until: "Ghi ngày cuối cùng để đăng ký, từ hôm nay đến hết năm thi đua",
      pledge: "Ghi lời giao ước, tối đa 3000 ký tự",
      expired: "Phong trào này không còn hiệu lực vào ngày cuối cùng để đăng ký; chọn phong trào khác",
      earlier: "Phong trào này đã mở đăng ký cho năm đó đến ngày muộn hơn. Chỉ gia hạn được, không rút ngắn được",
      signed: "Đã có đơn vị ký lời giao ước đang dùng, nên không sửa được nữa. Chỉ gia hạn được",
      "no-clusters": "Năm này chưa có cụm thi đua nào, nên chưa biết mời ai. Hãy lập cụm trước, rồi mở đăng ký",
    },
    clusters: (year: string) => `Lập cụm thi đua năm ${year}`,
  },
  en: {
    title: "Open registration for a campaign",
    lead: "The fields are prefilled. Check them, then open registration; nothing is sent until you press the button.",
    year: "Year",
    until: "Units register until the end of",
    untilHint: "Until then, units can change their registration; after that it is final.",
    pledge: "The pledge",
    pledgeHint: "Each unit signs this exact text.",
    text: "Our unit joins the campaign and pledges:\n- to strive for the targets that we registered,\n- to score ourselves openly and to report what is true,\n- to obey the law and to do our duty to the State, our members and workers.",
    then: "Each provincial alliance in that year’s clusters receives one email with a link to register. Cooperatives see the invitation on their own page when they sign in. In that year’s seasons of the campaign, only units that have signed can be nominated for the flag and for emulation titles, unless the season waives the pledge.",
    thenInProvince:
      "Each officer of the province’s units gets one email with the page’s address. The province’s seasons also accept units that have not signed.",
    act: "Open registration and send the emails",
    back: "Back to registrations",
    errors: {
      until: "Enter a deadline between today and the end of that year",
      pledge: "Enter the pledge, in at most 3000 characters",
      expired: "This campaign is not running on the deadline; choose another one",
      earlier: "Registration for this campaign and year is already open until a later day. It can only be extended",
      signed: "A unit has signed the present pledge, so its text can no longer change",
      "no-clusters":
        "That year has no clusters, so no alliance would be invited. Set up the clusters first, then open registration",
    },
    clusters: (year: string) => `Set up the clusters for ${year}`,
  },
});
