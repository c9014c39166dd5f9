import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for a member who needs a new ballot link. */
export const ownBallotMessages = defineMessages({
  vi: {
    title: "Phiếu của ông/bà",
    lead: "Ông/bà bỏ phiếu tại đây, hoặc bằng đường dẫn trong thư mời. Nếu đã bỏ phiếu, mở lá phiếu để xem đã được ghi nhận chưa.",
    open: "Mở lá phiếu",
    actHint: "Khi thư mới được gửi, đường dẫn cũ không dùng được nữa.",
    act: "Gửi lại đường dẫn bỏ phiếu cho tôi",
    sent: (email: string) => `Đường dẫn bỏ phiếu được gửi tới ${email}, mỗi giờ nhiều nhất một thư.`,
    others: {
      title: "Các phiên khác đang mở của ông/bà",
      lead: "Mỗi phiên có thư mời riêng. Đường dẫn trong thư cho biết phiếu đã được ghi nhận chưa.",
      closes: (time: string) => `Bỏ phiếu đến ${time}`,
      resend: "Gửi lại thư mời cho tôi",
      signedIn: "Mở bằng tài khoản",
      sent: "Xin xem hộp thư. Thư mời của mỗi phiên được gửi lại nhiều nhất một lần mỗi giờ",
    },
    repeat: {
      title: "Đang bỏ phiếu lại",
      lead: "Đường dẫn này không mở được lá phiếu mới. Xin dùng đường dẫn trong thư mời của phiên dưới đây.",
      forDeputy: "Ông/bà chỉ bỏ phiếu thay được khi thành viên cử ông/bà một lần nữa, bằng thư mời của phiên dưới đây.",
    },
  },
  en: {
    title: "Your ballot",
    lead: "Vote here, or through the link in your invitation. If you have voted, open your ballot to see whether it is recorded.",
    open: "Open my ballot",
    actHint: "The old link stops working once the new one is sent.",
    act: "Email me my ballot link again",
    sent: (email: string) => `Your ballot link goes to ${email}, at most once an hour.`,
    others: {
      title: "Your other open votes",
      lead: "Each vote has its own invitation. Its link shows whether your ballot is recorded.",
      closes: (time) => `Voting until ${time}`,
      resend: "Email me the invitation again",
      signedIn: "Open with my account",
      sent: "Please check your inbox. Each vote’s invitation is sent again at most once an hour",
    },
    repeat: {
      title: "The vote is being repeated",
      lead: "This link does not open the new ballot. Use the link in the invitation to the vote below.",
      forDeputy: "You can vote only if the member names you again, through the invitation to the vote below.",
    },
  },
});
