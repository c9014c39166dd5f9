import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const noApproverMessages = defineMessages({
  vi: {
    askOperator:
      "Nếu chỉ còn ông/bà giữ vai trò quyết định, hãy nhờ người vận hành hệ thống nạp tệp danh bạ có thêm một quản trị",
  },
  en: {
    askOperator:
      "If only you hold a decision-making role, ask the system operator to load a registry file with another administrator",
  },
});
