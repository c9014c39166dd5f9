import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const rewordMessages = defineMessages({
  vi: {
    title: "Viết lại chức vụ, đơn vị",
    link: "Sửa chức vụ, đơn vị",
    lead: (line: string) =>
      `Dự thảo đang in: “${line}”. Người ký thấy cả hai cách viết; hồ sơ vẫn giữ cách viết của đơn vị.`,
    position: "Chức vụ in trong quyết định",
    positionHint: (position: string) =>
      `Hồ sơ ghi: “${position}”. Được bớt chữ, viết đầy đủ chữ viết tắt, dùng chữ trong tên đơn vị hoặc sửa lỗi gõ. Tên và địa chỉ đơn vị sửa trong danh bạ.`,
    omitsAlliance: (alliance: string) => `Không in “${alliance}” ở dòng này`,
    omitsAllianceHint: "Chỉ chọn khi Liên minh đề nghị cho người hoặc tập thể của cơ quan, đơn vị khác.",
    nothingToReword: "Dòng này không có chức vụ để sửa. Tên và địa chỉ đơn vị sửa trong danh bạ.",
    refusals: {
      closed:
        "Dự thảo không còn chờ ký, hoặc hồ sơ đã kết thúc. Quyết định đã ký chỉ sửa được bằng quyết định đính chính.",
      newWord: "Cách viết này có chữ hoặc số không có trong hồ sơ, hoặc đổi thứ tự các chữ.",
      rank: "Không được bỏ hoặc chuyển chỗ các chữ như “Phó”, “Nguyên”, “Quyền”, “Trợ lý”, vì sẽ thành chức vụ khác.",
      namesake:
        "Đơn vị có người khác cùng họ tên, và chỉ chức vụ phân biệt được hai người, nên dòng này phải in theo hồ sơ.",
      ownStaff: "Hồ sơ ghi đây là chức vụ ở chính Liên minh, nên dòng này phải có tên Liên minh.",
      signer: "Với cách sửa này, không ai được ký: chính người ký đang sửa, hoặc người ký có liên quan đến hồ sơ.",
    },
  },
  en: {
    title: "Reword the post and unit",
    link: "Reword the post or unit",
    lead: (line) => `The draft prints “${line}”. The signer sees both wordings, and the dossier retains the unit’s.`,
    position: "Post that the decision prints",
    positionHint: (position) =>
      `The dossier says “${position}”. You can remove words, spell out initials, use words of the unit’s name or correct a typo. A unit’s name and address are corrected in the registry.`,
    omitsAlliance: (alliance) => `Leave “${alliance}” out of this line`,
    omitsAllianceHint: "Choose this only if the alliance nominated a person or a collective from elsewhere.",
    nothingToReword: "This line has no post to reword. A unit’s name and address are corrected in the registry.",
    refusals: {
      closed:
        "The draft no longer awaits a signature, or the dossier has ended. Only a further decision corrects a signed one.",
      newWord: "This wording has a word or number that the dossier lacks, or changes the order of the words.",
      rank: "A word such as “Phó”, “Nguyên”, “Quyền” or “Trợ lý” cannot be removed or moved, because that makes another post.",
      namesake:
        "The unit has another person of this name, and only their posts tell them apart, so this line is printed as submitted.",
      ownStaff: "The dossier says that this post is at the alliance itself, so the line must name the alliance.",
      signer: "Nobody could sign this: the signer is making the change, or is connected with the dossier.",
    },
  },
});
