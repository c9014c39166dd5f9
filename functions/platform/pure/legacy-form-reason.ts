/**
 * The reason recorded when a request has no reason field at all, as with the first release's form. Current forms always
 * send the field, and an empty one is rejected. In Vietnamese, like the reasons that users enter.
 */
export const legacyFormReason = "Không nêu lý do (gửi bằng biểu mẫu cũ, chưa có ô lý do).";
