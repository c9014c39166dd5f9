import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const sectionMessages = defineMessages({
  vi: {
    groups: { often: "Thường dùng", yearly: "Mỗi năm một lần", rarely: "Ít khi cần" },
    titles: {
      roles: "Người giữ vai trò",
      clusters: "Cụm thi đua",
      regulations: "Cách bỏ phiếu",
      mergers: "Sáp nhập liên minh",
    },
    states: {
      proposals: (count: number) => `${count} đề nghị`,
      roles: (held: number, vacant: number) =>
        `${held} vai trò có người, ${vacant === 0 ? "không còn chỗ trống" : `${vacant} còn trống`}`,
      openSeasons: (count: number, closes: string) =>
        `${count} đợt đang nhận hồ sơ, ${count === 1 ? "đến" : "hạn gần nhất"} ${closes}`,
      nextSeason: (opens: string) => `Đợt tới nhận hồ sơ từ ${opens}`,
      noSeasons: "Không có đợt nào đang nhận hồ sơ",
      clusters: (year: number, count: number, members: number) =>
        `Năm ${year}: ${count === 0 ? "chưa có cụm nào" : `${count} cụm, ${members} liên minh`}`,
      campaigns: (count: number, inForce: number) => `${count} phong trào, ${inForce} đang có hiệu lực`,
      noCampaigns: "Chưa có phong trào nào có đợt xét hoặc được phát động",
      regulations: (inForce: number) =>
        inForce === 0 ? "Ghi khi quy chế thay đổi" : `${inForce} quy định đã ghi đang có hiệu lực`,
      law: (toConfirm: number) =>
        toConfirm === 0 ? "Căn cứ và tiền thưởng đã đối chiếu đủ" : `${toConfirm} nội dung chưa đối chiếu`,
      log: "Ai đã đổi gì, vào lúc nào",
      daysOff: "Ghi lịch nghỉ lễ, Tết để tính đúng hạn",
      mergers: (count: number, from: string) => `${count} việc sáp nhập đang chờ, sớm nhất từ ${from}`,
      noMergers: "Không có việc sáp nhập nào đang chờ",
    },
    links: {
      log: "Nhật ký thay đổi",
      power: "Việc nào cần người thứ hai đồng ý",
      personalData: "Yêu cầu về dữ liệu cá nhân",
      province: "Dùng cho một tỉnh",
      webhooks: "Báo cho phần mềm khác",
      newSeason: "Mở đợt xét mới",
      pledges: "Phát động và đăng ký thi đua",
    },
    search: {
      label: "Tìm người, đơn vị hoặc vai trò",
      hint: "Gõ không dấu cũng được, ví dụ: kon tum",
      submit: "Tìm",
      title: "Tìm trong danh bạ",
      units: "Đơn vị",
      noUnits: "Không có đơn vị nào có tên như vậy.",
      noUnitsByEnd: "Không có đơn vị nào có tên kết thúc bằng các chữ này.",
      moreUnits: "Còn đơn vị khác chưa hiện ở đây. Hãy gõ tên đầy đủ hơn.",
      unitsOf: (province: string) => `Các đơn vị ở ${province}`,
      anywhere: "Tìm cả đơn vị có các chữ này ở đầu hoặc giữa tên",
      byProvince: "Tìm theo một phần của tên, trong từng tỉnh",
    },
    vacancies: (count: number) => `${count} vai trò còn trống`,
    allianceCount: (count: number) => `${count} liên minh`,
    seasonsOf: (year: number) => `Đợt xét năm ${year}`,
    mergers: { alliance: "Liên minh mới", members: "Hợp từ", none: "Chưa có việc sáp nhập nào." },
  },
  en: {
    groups: { often: "Often", yearly: "Once a year", rarely: "Rarely" },
    titles: {
      roles: "Role holders",
      clusters: "Clusters",
      regulations: "Voting rules",
      mergers: "Mergers of alliances",
    },
    states: {
      proposals: (count: number) => withCount(count, "proposal"),
      roles: (held: number, vacant: number) =>
        `${withCount(held, "role")} held, ${vacant === 0 ? "none" : vacant} vacant`,
      openSeasons: (count: number, closes: string) =>
        `${withCount(count, "season")} open, ${count === 1 ? "until" : "the first closing on"} ${closes}`,
      nextSeason: (opens: string) => `The next season opens on ${opens}`,
      noSeasons: "No season is open",
      clusters: (year: number, count: number, members: number) =>
        `${year}: ${count === 0 ? "no cluster yet" : `${withCount(count, "cluster")}, ${withCount(members, "alliance")}`}`,
      campaigns: (count: number, inForce: number) => `${withCount(count, "campaign")}, ${inForce} in force`,
      noCampaigns: "No campaign has a season or has been launched",
      regulations: (inForce: number) =>
        inForce === 0 ? "For when the rules change" : `${withCount(inForce, "entered regulation")} in force`,
      law: (toConfirm: number) =>
        toConfirm === 0 ? "Legal bases and prizes are confirmed" : `${toConfirm} unconfirmed`,
      log: "Who changed what, and when",
      daysOff: "Public holidays, which move deadlines",
      mergers: (count: number, from: string) => `${withCount(count, "merger")} pending, the first from ${from}`,
      noMergers: "No merger is pending",
    },
    links: {
      log: "Log of changes",
      power: "Who can do what alone",
      personalData: "Requests about personal data",
      province: "Serving one province",
      webhooks: "Notify other systems",
      newSeason: "Open a new season",
      pledges: "Launches and pledges",
    },
    search: {
      label: "Find a person, unit or role",
      hint: "Accents are optional, for example: kon tum",
      submit: "Search",
      title: "Search the registry",
      units: "Units",
      noUnits: "No unit has such a name.",
      noUnitsByEnd: "No unit's name ends with these words.",
      moreUnits: "More units match than are listed here. Type more of the name.",
      unitsOf: (province: string) => `Units in ${province}`,
      anywhere: "Also find units with these words elsewhere in their name",
      byProvince: "Search one province by any part of a name",
    },
    vacancies: (count: number) => `${withCount(count, "role")} vacant`,
    allianceCount: (count: number) => withCount(count, "alliance"),
    seasonsOf: (year: number) => `Seasons of ${year}`,
    mergers: { alliance: "New alliance", members: "Formed from", none: "There are no mergers." },
  },
});
