import { defineMessages } from "#functions/platform/messages/catalogue.ts";

/** Messages for the page that sets up a cluster for a year. */
export const clusterMessages = defineMessages({
  vi: {
    title: (year: number) => `Cụm thi đua năm ${year}`,
    lead: "Các liên minh tỉnh cùng cụm bình xét và bỏ phiếu với nhau trong năm. Phiên đã mở giữ nguyên thành viên của mình.",
    name: "Tên cụm",
    nameHint: "Ví dụ: Cụm thi đua 5 tỉnh Tây Nguyên.",
    members: "Thành viên",
    membersHint: (members: number, taken: number) =>
      `${members > 0 ? `${members} thành viên đứng trước, rồi đến` : "Dưới đây là"} các tỉnh chưa thuộc cụm nào.${taken > 0 ? ` ${taken} tỉnh khác đã có cụm; muốn chuyển sang đây, hãy đưa ra khỏi cụm cũ trước.` : ""}`,
    leader: "Cụm trưởng",
    deputy: "Cụm phó",
    act: "Lưu cụm thi đua",
    back: "Về các cụm",
    errors: {
      name: "Ghi tên cụm, tối đa 200 ký tự",
      taken: "Trong năm này đã có cụm tên như vậy",
      members: "Chọn ít nhất hai thành viên",
      voted:
        "Cụm đã mở phiên bình xét trong năm này, nên thành viên, cụm trưởng và cụm phó giữ nguyên đến hết năm. Tên cụm thì vẫn sửa được. Nếu không đủ người bỏ phiếu kín, cụm trưởng ghi kết quả cuộc họp thay cho bỏ phiếu",
      elsewhere: (names: string) => `Đã thuộc cụm khác trong năm này: ${names}`,
      leader: "Chọn cụm trưởng trong số các thành viên",
      deputy: "Cụm phó phải là một thành viên khác cụm trưởng",
    },
  },
  en: {
    title: (year: number) => `Cluster of ${year}`,
    lead: "The provincial alliances of a cluster vote together in that year. A session that is open keeps its members.",
    name: "Name",
    nameHint: "For example: Cụm thi đua 5 tỉnh Tây Nguyên.",
    members: "Members",
    membersHint: (members, taken) =>
      `${members > 0 ? "The members come first, then" : "These are"} the provinces without a cluster.${taken > 0 ? ` To move one of the other ${taken} here, first remove it from its cluster.` : ""}`,
    leader: "Leader",
    deputy: "Deputy",
    act: "Save the cluster",
    back: "Back to the clusters",
    errors: {
      name: "Enter a cluster name of at most 200 characters",
      taken: "A cluster with this name already exists in that year",
      members: "Choose at least two members",
      voted:
        "The cluster has opened a vote this year, so its members, leader and deputy cannot change until the year is over. Its name can still be corrected. If too few may vote in secret, its leader records a meeting instead",
      elsewhere: (names: string) => `Already in another cluster that year: ${names}`,
      leader: "Choose one of the members as the leader",
      deputy: "The deputy must be a member other than the leader",
    },
  },
});
