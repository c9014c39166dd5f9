import { defineMessages } from "#functions/platform/messages/catalogue.ts";

export const noApproverMessages = defineMessages({
  vi: {
    askOperator:
      "Nếu chỉ còn ông/bà giữ vai trò quyết định, hãy nhờ người vận hành hệ thống nạp tệp danh bạ có thêm một quản trị",
    nameDeputy:
      "Để không lỡ một phiên bỏ phiếu, thành viên sắp nghỉ mở đường dẫn trong thư mời và cử người thay; việc đó không cần ai đồng ý. Sau phiên, ông/bà bàn giao vai trò khi đã có người thứ hai.",
  },
  en: {
    askOperator:
      "If only you hold a decision-making role, ask the system operator to load a registry file with another administrator",
    nameDeputy:
      "So that no vote is missed, the member who is leaving can name a deputy from the link in her invitation, which needs no approval. Hand the role over after the vote, once a second person can agree.",
  },
});
