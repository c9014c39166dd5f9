import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import type { Language } from "#schemas/primitives.ts";
import { findPause, isClockStopped, type Pause, type PauseFields } from "#schemas/rules/pauses.rules.ts";

export const pauseMessages = defineMessages({
  vi: {
    hold: "Tạm dừng xét",
    duplicate: "Bị trùng, chờ xử lý",
    score: "Tạm dừng, chờ xác nhận điểm",
    "unit-ended": "Đơn vị đã ngừng hoạt động",
    "no-place": "Đã hết suất",
    "vote-obstacle": "Chưa mở được phiên bỏ phiếu",
  } satisfies Record<Pause, string>,
  en: {
    hold: "On hold",
    duplicate: "Duplicate, to be resolved",
    score: "On hold until a score is confirmed",
    "unit-ended": "The unit has ended",
    "no-place": "No place left",
    "vote-obstacle": "The vote cannot be opened",
  },
});

/** What a list says in place of a paused nomination's stage. Undefined if it has no pause. */
export function formatPause(nomination: PauseFields, language: Language): string | undefined {
  const pause = findPause(nomination);
  return pause && pauseMessages[language][pause];
}

/** What a list says in place of a deadline. Undefined while the clock runs. */
export const formatStoppedClock = (nomination: PauseFields, language: Language): string | undefined =>
  isClockStopped(nomination) ? formatPause(nomination, language) : undefined;
