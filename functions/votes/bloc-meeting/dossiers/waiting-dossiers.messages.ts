import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const waitingDossierMessages = defineMessages({
  vi: {
    title: "Hồ sơ chờ bình xét",
    link: "Đọc hồ sơ chờ bình xét",
    lead: "Thành viên đọc được từng hồ sơ cho đến khi hồ sơ có kết quả bình xét.",
    namesOnly:
      "Đơn vị của ông/bà còn nộp hoặc sửa được hồ sơ trong đợt này, nên ông/bà chỉ thấy tên. Điểm và hồ sơ sẽ mở khi hồ sơ của đơn vị cũng chờ bình xét, hoặc khi đơn vị không còn nộp được nữa.",
    empty: "Không có hồ sơ nào đang chờ bình xét.",
    cut: "Danh sách này chỉ có những hồ sơ chờ lâu nhất, đủ cho một lần bình xét.",
    back: "Về danh sách hồ sơ chờ bình xét",
  },
  en: {
    title: "Dossiers awaiting the vote",
    link: "Read the dossiers that await the vote",
    lead: "Members can read each dossier until the vote has decided on it.",
    namesOnly:
      "Your unit can still submit or revise a dossier in this season, so you see only the names. The scores and dossiers open once your unit’s own dossier awaits the vote, or it can no longer submit one.",
    empty: "No dossiers are awaiting the vote.",
    cut: "This list has only the dossiers that have waited longest, as many as one vote can list.",
    back: "Back to the dossiers that await the vote",
  },
});
