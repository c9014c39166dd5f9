import { seatRules } from "../../../schemas/catalogue/seat-rules.ts";
import { catalogue } from "../../platform/messages/catalogue.ts";

/** Words of the pages on which provincial alliances become one. */
export const mergeWords = catalogue({
  vi: {
    title: "Sáp nhập liên minh",
    hint: "Hai hay nhiều liên minh tỉnh thành một, từ một ngày: hợp tác xã, hồ sơ, vai trò và cụm đi theo.",
    lead: "Từ ngày đã định, liên minh mới thay các liên minh cũ. Hợp tác xã, hồ sơ đang xét, vai trò và chỗ trong cụm chuyển sang đó; khen thưởng cũ giữ tên cũ. Ông/bà xem trước mọi thay đổi ở bước sau.",
    members: "Các liên minh sáp nhập",
    leader: "Ai bỏ phiếu trong cụm cho liên minh mới",
    leaderHint:
      "Liên minh mới có một phiếu. Người bỏ phiếu của liên minh được chọn tiếp tục; của các liên minh khác thì thôi. Người thẩm định của tất cả đều tiếp tục.",
    choose: "",
    name: "Tên liên minh mới",
    nameHint:
      "Ví dụ: Liên minh HTX tỉnh Gia Lai. Dùng lại tên của một liên minh sáp nhập cũng được.",
    province: "Tỉnh, thành phố",
    provinceHint: "Tên tỉnh mới, ví dụ: Gia Lai.",
    from: "Ngày đầu tiên của liên minh mới",
    fromHint: "Ví dụ: 01/07/2025. Các liên minh cũ hoạt động đến hết ngày hôm trước.",
    reason: "Lý do",
    reasonHint: "Ví dụ: Nghị quyết 202/2025/QH15. Người được hỏi ý kiến đọc lý do này.",
    look: "Xem trước",
    back: "Về danh bạ",
    planned: "Đã định, chưa đến ngày",
    undo: {
      title: "Hủy việc sáp nhập",
      lead: "Việc sáp nhập này đã được đồng ý và chưa đến ngày. Ông/bà hủy được cho đến hết ngày hôm trước; các liên minh cũ khi đó tiếp tục như chưa có gì.",
      reasonHint: "Ví dụ: hoãn theo công văn 15/LMHTXVN. Lý do được ghi vào nhật ký.",
      act: "Hủy sáp nhập",
      propose: "Gửi đề nghị hủy",
      reasonWrong: "Ghi lý do, từ 5 đến 500 ký tự",
    },
    preview: {
      title: "Xem lại trước khi sáp nhập",
      lead: "Chưa có gì thay đổi. Đây là những gì đi theo, đếm theo sổ lúc này.",
      before: "Liên minh cũ",
      after: "Liên minh mới",
      from: "Từ ngày",
      cooperatives: "Hợp tác xã, đơn vị chuyển theo",
      nominations: "Hồ sơ đang xét",
      seats: "Ai giữ vai trò sau khi sáp nhập",
      noSeats: "Chưa có ai giữ vai trò tại các liên minh này.",
      role: "Vai trò",
      person: "Người đang giữ",
      then: "Từ ngày sáp nhập",
      goesOn: "Tiếp tục tại liên minh mới",
      ends: (next: string) => `Thôi giữ; ${next} bỏ phiếu`,
      clusters: "Cụm thi đua",
      cluster: (name: string, members: string) => `${name}: liên minh mới thay ${members}.`,
      leads: "Liên minh mới giữ vai trò cụm trưởng hoặc cụm phó.",
      twoClusters:
        "Các liên minh này thuộc nhiều cụm. Liên minh mới ở cả các cụm đó cho đến khi ông/bà chia lại cụm trong danh bạ.",
      sessions: "Phiên bỏ phiếu đang mở",
      session: (title: string, closes: string) => `${title}, đóng lúc ${closes}.`,
      sessionsStay:
        "Phiên đã bắt đầu kết thúc với đúng những người đã được mời. Ghế bỏ phiếu và cụm chuyển sau khi phiên xong.",
      then1:
        "Ngay sau 0 giờ ngày sáp nhập, mọi việc tự chuyển trong vòng một giờ. Ai giữ vai trò được báo qua thư.",
      second:
        "Vì việc này thay đổi ghế bỏ phiếu, cần một người thứ hai đồng ý qua đường dẫn trong thư. Trước đó không có gì thay đổi.",
      propose: "Gửi đề nghị sáp nhập",
      merge: "Sáp nhập",
      edit: "Sửa lại",
      alone: "Không còn ai có thể đồng ý",
      aloneNext: `Cần một quản trị khác, Chủ tịch hoặc Chủ tịch Hội đồng. Người do ông/bà ghi vào vai trò thì sau ${seatRules.daysOfBeingNew} ngày mới trả lời được; khi đó xin gửi lại. Chưa có gì thay đổi.`,
    },
    errors: {
      members: () => "Chọn ít nhất hai liên minh",
      circle: (names: string) =>
        `Không thể sáp nhập một liên minh với liên minh đã thay nó: ${names}`,
      merged: (names: string) => `Đã sáp nhập hoặc đã có ngày kết thúc: ${names}`,
      lead: () => "Chọn một trong các liên minh sáp nhập",
      name: () => "Ghi tên liên minh mới, từ 2 đến 200 ký tự",
      taken: () => "Đã có liên minh khác mang tên này",
      province: () => "Ghi tên tỉnh, thành phố, từ 2 đến 40 ký tự",
      provinceTaken: () =>
        "Tỉnh này đã có liên minh khác; nếu cũng sáp nhập, hãy chọn cả liên minh đó",
      from: () =>
        "Ghi ngày đúng dạng, sau ngày thành lập của các liên minh cũ và trong vòng một năm tới",
      contradicted: (_names: string, day: string) =>
        `Đến ngày ${day} liên minh cũ vẫn còn nhận người giữ vai trò hoặc bỏ phiếu; hãy chọn một ngày sau đó`,
      reason: () => "Ghi lý do, từ 5 đến 500 ký tự",
    },
  },
  en: {
    title: "Merge alliances",
    hint: "Two or more provincial alliances become one from a day on: cooperatives, nominations, roles and clusters follow.",
    lead: "From that day the new alliance takes the place of the old ones. Cooperatives, nominations under way, roles and places in clusters go there; earlier awards keep the old name. You see all of it before anything changes.",
    members: "Alliances that merge",
    leader: "Who votes in the cluster for the new alliance",
    leaderHint:
      "It has one vote. The voter of the alliance chosen here goes on, those of the others do not. All reviewers go on.",
    choose: "",
    name: "Name of the new alliance",
    nameHint:
      "For example: Liên minh HTX tỉnh Gia Lai. The name of one that merges may be used again.",
    province: "Province",
    provinceHint: "The new province, for example: Gia Lai.",
    from: "First day of the new alliance",
    fromHint: "For example: 01/07/2025. The old ones end on the day before.",
    reason: "Reason",
    reasonHint: "For example: Nghị quyết 202/2025/QH15. Whoever is asked to agree reads it.",
    look: "See what follows",
    back: "Back to the registry",
    planned: "Agreed, and still to come",
    undo: {
      title: "Take a merger back",
      lead: "This merger was agreed to, and its day has not come. It can be taken back until the day before; then the old alliances go on as if there had been none.",
      reasonHint: "For example: postponed by letter 15/LMHTXVN. It goes into the log.",
      act: "Take the merger back",
      propose: "Propose to take it back",
      reasonWrong: "Give the reason, 5 to 500 characters",
    },
    preview: {
      title: "Before the alliances merge",
      lead: "Nothing has changed yet. This is what follows, as the registry stands now.",
      before: "Old alliances",
      after: "New alliance",
      from: "From",
      cooperatives: "Cooperatives and units that follow",
      nominations: "Nominations under way",
      seats: "Who holds which role afterwards",
      noSeats: "Nobody holds a role at these alliances yet.",
      role: "Role",
      person: "Held by",
      then: "From the day of the merger",
      goesOn: "Goes on at the new alliance",
      ends: (next: string) => `Ends; ${next} votes`,
      clusters: "Clusters",
      cluster: (name: string, members: string) =>
        `${name}: the new alliance takes the place of ${members}.`,
      leads: "The new alliance leads the cluster, or is its deputy.",
      twoClusters:
        "These alliances are in several clusters. The new one is in all of them until you divide the clusters anew.",
      sessions: "Open sessions",
      session: (title: string, closes: string) => `${title}, closes at ${closes}.`,
      sessionsStay:
        "A vote that has begun ends with those who were invited. Voting seats and clusters follow when it is over.",
      then1:
        "Everything moves by itself within an hour after midnight of that day. Whoever holds a role is told by mail.",
      second:
        "Because voting seats change, a second person has to agree by a mailed link. Nothing changes before.",
      propose: "Propose the merger",
      merge: "Merge the alliances",
      edit: "Change something",
      alone: "Nobody is left who could agree",
      aloneNext: `It takes another administrator, the chairman or the chair of the council. Whom you brought into a role may answer after ${seatRules.daysOfBeingNew} days; send it again then. Nothing has changed.`,
    },
    errors: {
      members: () => "Choose at least two alliances",
      circle: (names: string) =>
        `An alliance cannot merge with the one that took its place: ${names}`,
      merged: (names: string) => `Merged or ended already: ${names}`,
      lead: () => "Choose one of the alliances that merge",
      name: () => "Name the new alliance, 2 to 200 characters",
      taken: () => "Another alliance has this name",
      province: () => "Name the province, 2 to 40 characters",
      provinceTaken: () =>
        "This province has another alliance; if that merges too, choose it as well",
      from: () => "Give a day after the old alliances began, at most a year ahead",
      contradicted: (_names: string, day: string) =>
        `Until ${day} somebody got a role at the old alliances, or they voted; choose a later day`,
      reason: () => "Give the reason, 5 to 500 characters",
    },
  },
});
