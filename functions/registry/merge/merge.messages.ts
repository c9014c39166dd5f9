import { seatRules } from "../../../schemas/catalogue/seat-rules.ts";
import { defineMessages } from "../../platform/messages/catalogue.ts";

export const mergeMessages = defineMessages({
  vi: {
    title: "Sáp nhập liên minh",
    hint: "Hai hay nhiều liên minh tỉnh thành một, từ một ngày: hợp tác xã, hồ sơ, vai trò và cụm đi theo.",
    lead: "Từ ngày đã định, liên minh mới thay các liên minh cũ. Hợp tác xã, hồ sơ đang xét, vai trò và tư cách thành viên cụm chuyển sang đó; khen thưởng cũ giữ tên cũ. Ông/bà xem trước mọi thay đổi ở bước sau.",
    members: "Các liên minh sáp nhập",
    leader: "Ai bỏ phiếu trong cụm cho liên minh mới",
    leaderHint:
      "Liên minh mới có một phiếu. Người bỏ phiếu của liên minh được chọn tiếp tục; của các liên minh khác thì thôi. Người thẩm định của tất cả đều tiếp tục.",
    name: "Tên liên minh mới",
    nameHint:
      "Ví dụ: Liên minh HTX tỉnh Gia Lai. Dùng lại tên của một liên minh sáp nhập cũng được.",
    province: "Tỉnh, thành phố",
    provinceHint: "Tên tỉnh mới, ví dụ: Gia Lai.",
    from: "Ngày đầu tiên của liên minh mới",
    fromHint: "Ví dụ: 01/07/2025. Các liên minh cũ hoạt động đến hết ngày hôm trước.",
    reason: "Lý do",
    reasonHint: "Ví dụ: Nghị quyết 202/2025/QH15. Người được hỏi ý kiến đọc lý do này.",
    previewButton: "Xem trước",
    back: "Về danh bạ",
    planned: "Đã định, chưa đến ngày",
    undo: {
      title: "Hủy việc sáp nhập",
      lead: "Việc sáp nhập này đã được đồng ý và chưa đến ngày. Ông/bà hủy được cho đến hết ngày hôm trước; các liên minh cũ khi đó tiếp tục như chưa có gì.",
      reasonHint: "Ví dụ: hoãn theo công văn 15/LMHTXVN. Lý do được ghi vào nhật ký.",
      act: "Hủy sáp nhập",
      propose: "Gửi đề nghị hủy",
      reasonError: "Ghi lý do, từ 5 đến 500 ký tự",
    },
    preview: {
      title: "Xem lại trước khi sáp nhập",
      lead: "Chưa có gì thay đổi. Dưới đây là những nội dung được chuyển giao, theo số liệu hiện có.",
      before: "Liên minh cũ",
      after: "Liên minh mới",
      from: "Từ ngày",
      cooperatives: "Hợp tác xã, đơn vị chuyển theo",
      nominations: "Hồ sơ đang xét",
      seats: "Ai giữ vai trò sau khi sáp nhập",
      noSeats: "Chưa có ai giữ vai trò tại các liên minh này.",
      role: "Vai trò",
      person: "Người đang giữ",
      afterMerger: "Từ ngày sáp nhập",
      continues: "Tiếp tục tại liên minh mới",
      ends: (next: string) => `Thôi giữ; ${next} bỏ phiếu`,
      pledgeUnsigned: (year: number) =>
        `Giao ước thi đua năm ${year}: chưa liên minh nào ký. Nếu đến ngày sáp nhập vẫn vậy, đường dẫn cũ hết hiệu lực và liên minh mới nhận thư mời mới.`,
      pledgeSigned: (year: number, names: string) =>
        `Giao ước thi đua năm ${year}: ${names} đã ký. Giao ước đó được tính cho liên minh mới; không ai phải ký thêm.`,
      clusters: "Cụm thi đua",
      cluster: (name: string, members: string) => `${name}: liên minh mới thay ${members}.`,
      leads: "Liên minh mới giữ vai trò cụm trưởng hoặc cụm phó.",
      tooSmall:
        "Cụm sẽ không còn đủ thành viên để bỏ phiếu kín: hồ sơ chờ cho đến khi ông/bà chia lại cụm.",
      twoClusters:
        "Các liên minh này thuộc nhiều cụm. Liên minh mới ở cả các cụm đó cho đến khi ông/bà chia lại cụm trong danh bạ.",
      sessions: "Phiên bỏ phiếu đang mở",
      session: (title: string, closes: string) => `${title}, đóng lúc ${closes}.`,
      sessionsStay:
        "Phiên đã bắt đầu kết thúc với đúng những người đã được mời. Quyền bỏ phiếu và cụm chuyển sau khi phiên xong.",
      consequence:
        "Ngay sau 0 giờ ngày sáp nhập, mọi việc tự chuyển trong vòng một giờ. Ai giữ vai trò được báo qua thư.",
      approvalNote:
        "Vì việc này thay đổi quyền bỏ phiếu, cần một người thứ hai đồng ý qua đường dẫn trong thư. Trước đó không có gì thay đổi.",
      propose: "Gửi đề nghị sáp nhập",
      merge: "Sáp nhập",
      edit: "Sửa lại",
      alone: "Không còn ai có thể đồng ý",
      aloneNext: `Cần một quản trị khác, Chủ tịch hoặc Chủ tịch Hội đồng. Người do ông/bà ghi vào vai trò thì sau ${seatRules.coolingOffDays} ngày mới trả lời được; khi đó xin gửi lại. Chưa có gì thay đổi.`,
    },
    errors: {
      members: "Chọn ít nhất hai liên minh",
      circle: (names: string) =>
        `Không thể sáp nhập một liên minh với liên minh đã thay nó: ${names}`,
      merged: (names: string) => `Đã sáp nhập hoặc đã có ngày kết thúc: ${names}`,
      lead: "Chọn một trong các liên minh sáp nhập",
      name: "Ghi tên liên minh mới, từ 2 đến 200 ký tự",
      taken: "Đã có liên minh khác mang tên này",
      province: "Ghi tên tỉnh, thành phố, từ 2 đến 40 ký tự",
      provinceTaken: "Tỉnh này đã có liên minh khác; nếu cũng sáp nhập, hãy chọn cả liên minh đó",
      from: "Ghi ngày đúng dạng, sau ngày thành lập của các liên minh cũ và trong vòng một năm tới",
      contradicted: (day: string) =>
        `Đến ngày ${day} liên minh cũ vẫn còn nhận người giữ vai trò hoặc bỏ phiếu; hãy chọn một ngày sau đó`,
      reason: "Ghi lý do, từ 5 đến 500 ký tự",
    },
  },
  en: {
    title: "Merge alliances",
    hint: "Merge two or more provincial alliances from a given day: their cooperatives, nominations, roles and clusters move to the new alliance.",
    lead: "From that day, the new alliance replaces the old ones. It takes over their cooperatives, nominations in progress, roles and cluster memberships; earlier awards keep the old name. You can preview everything before it changes.",
    members: "Alliances to merge",
    leader: "Who votes in the cluster for the new alliance",
    leaderHint:
      "The new alliance has one vote. The voter of the alliance chosen here keeps the role; the other voters lose it. All reviewers keep their roles.",
    name: "Name of the new alliance",
    nameHint:
      "For example: Liên minh HTX tỉnh Gia Lai. You may reuse the name of one of the merging alliances.",
    province: "Province",
    provinceHint: "The new province, for example: Gia Lai.",
    from: "First day of the new alliance",
    fromHint: "For example: 01/07/2025. The old ones end on the day before.",
    reason: "Reason",
    reasonHint: "For example: Nghị quyết 202/2025/QH15. The people asked to agree will read it.",
    previewButton: "Preview the merger",
    back: "Back to the registry",
    planned: "Agreed but not yet in effect",
    undo: {
      title: "Cancel a merger",
      lead: "This merger has been agreed but has not taken effect. It can be cancelled until the day before it does; the old alliances then continue unchanged.",
      reasonHint: "For example: postponed by letter 15/LMHTXVN. This is recorded in the log.",
      act: "Cancel the merger",
      propose: "Propose cancelling it",
      reasonError: "Enter a reason of 5 to 500 characters",
    },
    preview: {
      title: "Before the alliances merge",
      lead: "Nothing has changed yet. This is what will happen, based on the current registry.",
      before: "Old alliances",
      after: "New alliance",
      from: "From",
      cooperatives: "Cooperatives and units that move",
      nominations: "Nominations in progress",
      seats: "Who holds which role afterwards",
      noSeats: "No one holds a role at these alliances yet.",
      role: "Role",
      person: "Held by",
      afterMerger: "From the day of the merger",
      continues: "Continues at the new alliance",
      ends: (next: string) => `Ends; ${next} votes`,
      pledgeUnsigned: (year: number) =>
        `Pledge of ${year}: none of these alliances has signed. Unless one does before the merger, the old links stop working and the new alliance is invited again.`,
      pledgeSigned: (year: number, names: string) =>
        `Pledge of ${year}: signed by ${names}. It counts for the new alliance, so no one else has to sign.`,
      clusters: "Clusters",
      cluster: (name: string, members: string) => `${name}: the new alliance replaces ${members}.`,
      leads: "The new alliance leads the cluster, or is its deputy.",
      tooSmall:
        "The cluster will be too small for a secret ballot: its dossiers wait until you reorganise the clusters.",
      twoClusters:
        "These alliances are in several clusters. The new alliance belongs to all of them until you reorganise the clusters.",
      sessions: "Open sessions",
      session: (title: string, closes: string) => `${title}, closes at ${closes}.`,
      sessionsStay:
        "A vote that has begun finishes with the voters who were invited. Voting seats and clusters move once it is over.",
      consequence:
        "Everything moves automatically within an hour after midnight on that day. Role holders are notified by email.",
      approvalNote:
        "Because voting seats change, a second person must agree using an emailed link. Nothing changes until then.",
      propose: "Propose the merger",
      merge: "Merge the alliances",
      edit: "Change something",
      alone: "No one is available to agree",
      aloneNext: `Another administrator, the chairman or the chair of the council must agree. People whom you appointed may answer after ${seatRules.coolingOffDays} days; send the proposal again then. Nothing has changed.`,
    },
    errors: {
      members: "Choose at least two alliances",
      circle: (names: string) => `An alliance cannot merge with its own successor: ${names}`,
      merged: (names: string) => `Already merged or ended: ${names}`,
      lead: "Choose one of the merging alliances",
      name: "Enter a name of 2 to 200 characters for the new alliance",
      taken: "Another alliance has this name",
      province: "Enter a province of 2 to 40 characters",
      provinceTaken: "This province has another alliance; if it is also merging, select it too",
      from: "Enter a date after the old alliances began and at most a year from now",
      contradicted: (day: string) =>
        `The old alliances assigned roles or voted as late as ${day}; choose a later date`,
      reason: "Enter a reason of 5 to 500 characters",
    },
  },
});
