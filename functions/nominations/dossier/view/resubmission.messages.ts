import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { withCount } from "#schemas/values/plural.ts";

export const resubmissionMessages = defineMessages({
  vi: {
    title: (changed: number) =>
      changed === 0 ? "Hồ sơ nộp lại mà không sửa gì" : `Hồ sơ đã sửa ${changed} mục và nộp lại`,
    returnedAt: (stage: string) => `Trả lại ở bước: ${stage}`,
    asked: (part: string) => `Yêu cầu · ${part}`,
    reply: { unit: "Đơn vị trả lời", writer: "Người lập hồ sơ trả lời thay đơn vị" },
    notAsked: "Không có yêu cầu về phần này",
    unchanged: "Phần này không thay đổi",
    nothingElse: "Các mục khác của hồ sơ không thay đổi.",
    fields: {
      nomineeName: "Đã sửa tên",
      position: "Đã sửa chức vụ",
      merit: "Đã sửa câu ghi thành tích",
      achievements: "Đã sửa thành tích",
      earlierAwards: "Đã sửa khen thưởng đã khai",
      scores: "Đã sửa điểm tự chấm",
    },
    files: {
      replaced: "Đã thay tệp",
      added: "Đã thêm tệp",
      removed: "Đã bỏ tệp",
      reordered: "Đã đổi thứ tự",
      turned: "Đã xoay ảnh",
    },
    was: "Trước:",
    now: "Nay:",
  },
  en: {
    title: (changed: number) =>
      changed === 0 ? "Resubmitted without a change" : `Resubmitted with ${withCount(changed, "part")} changed`,
    returnedAt: (stage: string) => `Returned at: ${stage}`,
    asked: (part: string) => `Requested · ${part}`,
    reply: { unit: "The unit’s reply", writer: "The writer’s reply for the unit" },
    notAsked: "Nothing was requested here",
    unchanged: "This part did not change",
    nothingElse: "No other part of the dossier changed.",
    fields: {
      nomineeName: "Name changed",
      position: "Position changed",
      merit: "Merit line changed",
      achievements: "Achievements changed",
      earlierAwards: "Declared awards changed",
      scores: "Self-assessment changed",
    },
    files: {
      replaced: "File replaced",
      added: "File added",
      removed: "File removed",
      reordered: "Order changed",
      turned: "Photo turned",
    },
    was: "Was:",
    now: "Now:",
  },
});
