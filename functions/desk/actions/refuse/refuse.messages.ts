import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { seatRules } from "#schemas/catalogue/seat-rules.ts";

export const refuseMessages = defineMessages({
  vi: {
    title: "Không khen thưởng",
    alone: {
      lead: "Hồ sơ kết thúc ngay và không mở lại được. Đơn vị và Liên minh HTX tỉnh nhận thư báo.",
      send: "Kết thúc hồ sơ, không khen thưởng",
    },
    propose: {
      province:
        "Cần một người thứ hai đồng ý, trước hết là người thẩm định của tỉnh. Hồ sơ tạm dừng cho đến khi có trả lời. Nếu được đồng ý, hồ sơ kết thúc và đơn vị nhận thư báo.",
      national:
        "Hồ sơ đã trình Hội đồng, nên cần Chủ tịch, hoặc Chủ tịch Hội đồng, đồng ý. Hồ sơ tạm dừng cho đến khi có trả lời. Nếu được đồng ý, hồ sơ kết thúc; đơn vị, tỉnh và Hội đồng nhận thư báo.",
      send: "Gửi đề nghị không khen thưởng",
    },
    reason: "Lý do",
    reasonHint: "Đơn vị đọc được nội dung này. Không ghi tên người phản ánh.",
    pending: (by: string, until: string) => `${by} đề nghị, hạn trả lời ${until}. Lý do:`,
    asked: (names: string) => `Người được hỏi: ${names}. Nếu đã quá hạn, xin gọi điện nhắc.`,
    unanswerable: {
      national:
        "Hiện không ai trả lời được. Quản trị cần ghi một Chủ tịch, người ký thay hoặc Chủ tịch Hội đồng độc lập với người đề nghị.",
      province:
        "Hiện không ai trả lời được. Quản trị cần ghi thêm một người thẩm định của tỉnh, độc lập với người đề nghị.",
    },
    withdraw: "Rút đề nghị không khen thưởng",
    openDecision: "Mở quyết định",
    obstacles: {
      notOpen: "Hồ sơ này chưa nộp hoặc đã kết thúc.",
      proposed: "Đã có đề nghị không khen thưởng, đang chờ người thứ hai trả lời.",
      recused:
        "Ông/bà đã lập, đã xét ở tỉnh hoặc có liên quan đến hồ sơ này. Xin nhờ đồng nghiệp hoặc quản trị làm thay.",
      approved: "Chủ tịch đã đồng ý ban hành quyết định. Phải hủy quyết định đó trước, hoặc thu hồi sau khi ban hành.",
      moving: "Hồ sơ đang chuyển bước. Xin chờ một phút rồi thử lại.",
      voting: "Hồ sơ đang được bình xét, nên lúc này chỉ tạm dừng được. Xin quay lại khi có kết quả.",
      early: "Hồ sơ đang chờ thẩm định, bổ sung, bình xét hoặc trình khen. Việc chấp thuận hay không thuộc về bước đó.",
      nobody: `Chưa gửi được: Chủ tịch và Chủ tịch Hội đồng đều khuyết, có liên quan đến hồ sơ, hoặc không độc lập với ông/bà. Người do ông/bà đề nghị hoặc đồng ý giao vai trò thì sau ${seatRules.coolingOffDays} ngày mới độc lập.`,
      nobodyInProvince:
        "Chưa gửi được, và hồ sơ không bị tạm dừng: không có người thứ hai độc lập với ông/bà. Quản trị cần ghi thêm một người thẩm định của tỉnh; hoặc xin đề nghị đơn vị rút hồ sơ.",
    },
  },
  en: {
    title: "Refuse the award",
    alone: {
      lead: "The dossier ends at once and cannot be reopened. The unit and its province are told.",
      send: "End the dossier without an award",
    },
    propose: {
      province:
        "A second person must agree, and the province’s reviewers are asked first. The dossier is on hold until there is an answer. If they agree, it ends and the unit is told.",
      national:
        "The dossier has reached the council, so the chairman or the council’s chair must agree. It is on hold until there is an answer. If they agree, it ends, and the unit, its province and the council are told.",
      send: "Propose the refusal",
    },
    reason: "Reason",
    reasonHint: "The unit can read this. Do not name a complainant.",
    pending: (by, until) => `Proposed by ${by}, to be answered by ${until}. Reason:`,
    asked: (names) => `Asked: ${names}. If the date has passed, please phone them.`,
    unanswerable: {
      national:
        "Nobody can answer at present. An administrator must record a chairman, a stand-in or a council’s chair who is independent of the proposer.",
      province:
        "Nobody can answer at present. An administrator must appoint another reviewer of the province, independent of the proposer.",
    },
    withdraw: "Withdraw the proposal",
    openDecision: "Open the decision",
    obstacles: {
      notOpen: "This dossier has not been submitted, or has ended.",
      proposed: "A refusal has been proposed, and awaits its second person.",
      recused:
        "You wrote this dossier, appraised it for its province or are connected with it. Ask a colleague or an administrator.",
      approved: "The chairman has approved its decision. Cancel that first, or revoke the award once it is issued.",
      moving: "The dossier is between two stages. Wait a minute and try again.",
      voting: "A vote lists this dossier, so it can only be put on hold. Come back when the vote has a result.",
      early:
        "The dossier awaits an appraisal, its resubmission, its cluster’s vote or its submission, which decides on it.",
      nobody: `Nothing was sent: the chairman and the council’s chair are missing, connected with the dossier, or not independent of you. Someone whose appointment you proposed or approved becomes independent after ${seatRules.coolingOffDays} days.`,
      nobodyInProvince:
        "Nothing was sent, and the dossier is not on hold: there is no second person who is independent of you. An administrator must appoint another reviewer of the province, or you can ask the unit to withdraw.",
    },
  },
});

export type AwardRefusalObstacle = keyof typeof refuseMessages.vi.obstacles;
