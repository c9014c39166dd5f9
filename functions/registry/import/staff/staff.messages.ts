import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { registryMessages } from "../../registry.messages.ts";

/** A checked list is stored in one table item, which holds 400 KB. */
export const maxStaffRows = 400;

const roleList = [...Object.values(registryMessages.vi.roleNames), "Cụm trưởng", "Cụm phó"].join("; ");

export const staffSheetText = {
  fileName: "mau-danh-sach-can-bo.xlsx",
  notes: [
    "Ghi vào trang “Danh sách”, mỗi hàng một người. Thêm hàng nếu cần; hàng không có họ tên và thư điện tử thì không giao vai trò cho ai.",
    `Vai trò: ${roleList}.`,
    "Một người nhiều vai trò: cách nhau bằng dấu chấm phẩy. Mỗi Liên minh tỉnh chỉ có một thành viên bình xét.",
    "Có thể ghi tên Liên minh ở một hàng riêng: các hàng bên dưới để trống cột Liên minh thì thuộc Liên minh đó.",
    "Cụm: ghi ở một hàng của mỗi Liên minh tỉnh. Ở Liên minh làm cụm trưởng, thêm “Cụm trưởng” vào cột Vai trò.",
    "Điện thoại và Cụm không bắt buộc. Xóa một hàng không làm ai thôi vai trò.",
    "Ví dụ:",
  ],
  example: [
    "Nguyễn Thị Lan",
    "Gia Lai",
    "Thành viên bình xét của cụm; Cụm trưởng",
    "lan@gialai.example",
    "0912 345 678",
    "Cụm thi đua số 4",
  ],
};

export const staffMessages = defineMessages({
  vi: {
    title: "Danh sách cán bộ",
    lead: "Cán bộ của các Liên minh, Hội đồng và các cụm cũng ghi được bằng một bảng. Mẫu có sẵn tên các Liên minh; điền xong, gửi ở mục 2.",
    template: "Tải mẫu danh sách cán bộ",
    onlyAdministrator:
      "Đây là danh sách cán bộ. Chỉ người quản trị danh bạ giao được các vai trò này; hãy chuyển tệp cho người đó",
    unread: {
      "too-large": "Tệp quá lớn: tối đa 4 MB",
      "too-many": `Danh sách cán bộ có hơn ${maxStaffRows} hàng. Chia thành nhiều tệp`,
      empty: "Dưới hàng tiêu đề không có người nào",
    },
    appointed: "Vai trò có hiệu lực ngay",
    proposed: "Vai trò cần người thứ hai đồng ý",
    clusters: (year: number) => `Cụm năm ${year} lập mới hoặc thay đổi`,
    doneNext: "Từng vai trò và từng cụm được ghi vào nhật ký.",
    proposalsSent: "Đã gửi các đề nghị cho người thứ hai",
    seeProposals: "Xem các đề nghị đang chờ",
    back: "Về trang Thiết lập",
    staleNext: "Hãy gửi lại tệp để xem còn gì cần ghi. Hàng nào đã ghi sẽ không bị ghi lần nữa.",
    unfinished: "Danh sách chưa ghi xong",
    remaining: (count: number) => `Còn ${count} thay đổi chưa ghi. Bấm “Ghi tiếp” để ghi phần còn lại.`,
    continue: "Ghi tiếp",
    surnames: { label: "Ai mang họ Ông?", hint: "Chỉ đánh dấu người có họ là Ông; tên người đó được giữ nguyên." },
    errors: {
      alliance:
        "Không có Liên minh nào đang hoạt động mang tên này. Ghi tên tỉnh, thành phố hiện nay như trong mẫu, hoặc “Liên minh HTX Việt Nam”",
      allianceHeading: (row: number) =>
        `Không có Liên minh nào đang hoạt động mang tên của đề mục ở hàng ${row}. Sửa đề mục đó, hoặc ghi vào ô này tên tỉnh, thành phố hiện nay hay “Liên minh HTX Việt Nam”`,
      nameOnly: "Hàng này chỉ có tên. Nếu là một người, ghi vai trò và thư điện tử; nếu là đề mục, xóa hàng",
      allianceAbove:
        "Ô này trống mà hàng trên ghi một tỉnh, nên chưa rõ người này thuộc đâu. Ghi tên tỉnh, hoặc “Liên minh HTX Việt Nam”",
      role: `Ghi một hoặc nhiều vai trò sau, cách nhau bằng dấu chấm phẩy: ${roleList}`,
      national: "Vai trò này chỉ có ở Liên minh HTX Việt Nam; sửa vai trò hoặc cột Liên minh",
      provincial: "Chỉ ghi được cho Liên minh tỉnh, thành phố; sửa ô này hoặc cột Liên minh",
      twoVoters: "Mỗi Liên minh có một phiếu trong cụm, và một hàng trên đã ghi người bình xét",
      clusterName: "Ghi tên cụm, tối đa 200 ký tự, ví dụ: Cụm thi đua số 1",
      twoClusters: "Một hàng trên đã ghi Liên minh này vào cụm khác; mỗi Liên minh thuộc một cụm",
      partTwice: "Mỗi cụm có một cụm trưởng và một cụm phó, là hai Liên minh khác nhau",
      noCluster: "Liên minh này chưa thuộc cụm nào trong năm; ghi tên cụm ở cột Cụm",
      leader: "Cụm này thiếu cụm trưởng. Thêm “Cụm trưởng” vào cột Vai trò của một Liên minh trong cụm",
      members: "Cụm này sẽ có dưới hai Liên minh. Xem lại tên cụm, hoặc ghi cụm cho các Liên minh còn lại",
    },
  },
  en: {
    title: "Staff list",
    lead: "One sheet can also enter the alliances’ staff, the council and the clusters. The template names every alliance; fill it in and upload it in step 2.",
    template: "Download the staff template",
    onlyAdministrator: "This is a staff list. Only an administrator can assign these roles; pass the file on to one",
    unread: {
      "too-large": "The file is too large: the limit is 4 MB",
      "too-many": `The staff list has more than ${maxStaffRows} rows. Upload several files`,
      empty: "There is nobody below the headings",
    },
    appointed: "Roles that take effect at once",
    proposed: "Roles that need a second approval",
    clusters: (year) => `New or changed clusters of ${year}`,
    doneNext: "Each role and cluster is recorded in the log.",
    proposalsSent: "The proposals were sent for approval",
    seeProposals: "See the pending proposals",
    back: "Back to the settings",
    staleNext: "Upload the file again to see what remains. No row is saved twice.",
    unfinished: "The list is only partly saved",
    remaining: (count) => `Changes still to save: ${count}. Press “Continue” to save them.`,
    continue: "Continue",
    surnames: { label: "Whose surname is Ông?", hint: "Tick only those people. Their names keep the word." },
    errors: {
      alliance:
        "No active alliance has this name. Enter today’s province as in the template, or “Liên minh HTX Việt Nam”",
      allianceHeading: (row) =>
        `The heading in row ${row} names no active alliance. Correct it, or enter today’s province or “Liên minh HTX Việt Nam” in this cell`,
      nameOnly: "This row has only a name. For a person, add the role and email; for a heading, delete the row",
      allianceAbove:
        "This cell is empty below a province, so the alliance is unclear. Enter the province, or “Liên minh HTX Việt Nam”",
      role: `Enter one or more of these roles, separated by semicolons: ${roleList}`,
      national: "Only the national alliance has this role; correct the role or the alliance",
      provincial: "This applies only to a provincial alliance; correct this cell or the alliance",
      twoVoters: "An alliance has one vote in its cluster, and a row above names its voter",
      clusterName: "Enter a name of at most 200 characters, for example Cụm thi đua số 1",
      twoClusters: "A row above puts this alliance in another cluster; it can be in only one",
      partTwice: "A cluster has one leader and one deputy, which are different alliances",
      noCluster: "This alliance is in no cluster of the year; name one in the column Cụm",
      leader: "This cluster lacks a leader. Add “Cụm trưởng” to the roles at one of its alliances",
      members:
        "This cluster would have fewer than two alliances. Check its name, or name a cluster for the other alliances",
    },
  },
});
