/**
 * Recorded as the reason when a request has no reason field at all, because the first release's
 * form had none. Today's forms always send the field, and an empty one is still refused.
 * In Vietnamese, like the typed reasons that it stands in for.
 */
export const reasonNotAsked = "Không nêu lý do (gửi bằng biểu mẫu cũ, chưa có ô lý do).";
