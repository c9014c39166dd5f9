import type { Instant, Language, LocalDate } from "../primitives.ts";

// Do not use `Temporal`, here or elsewhere: Homebrew's and conda-forge's builds of Node 26 lack it.

const vietnamOffsetMs = 7 * 3_600_000;
const weekdayNames = {
  vi: ["Chủ Nhật", "thứ Hai", "thứ Ba", "thứ Tư", "thứ Năm", "thứ Sáu", "thứ Bảy"],
  en: ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"],
} as const;

const padTwoDigits = (value: number) => String(value).padStart(2, "0");

/** Returns the calendar date in Vietnam (UTC+7 all year) of a timestamp. */
export const toLocalDate = (instant: Instant): LocalDate =>
  new Date(Date.parse(instant) + vietnamOffsetMs).toISOString().slice(0, 10);

export const addDays = (day: LocalDate, days: number): LocalDate =>
  new Date(Date.parse(`${day}T00:00:00Z`) + days * 86_400_000).toISOString().slice(0, 10);

export const dayBefore = (day: LocalDate): LocalDate => addDays(day, -1);

/** Formats a date as `12/10/2026`. */
export const formatShortDate = (day: LocalDate): string => day.split("-").reverse().join("/");

/** Formats a date with its weekday: `thứ Hai, 12/10/2026`. */
export const formatLongDate = (day: LocalDate, language: Language): string =>
  `${weekdayNames[language][new Date(`${day}T00:00:00Z`).getUTCDay()] ?? ""}, ${formatShortDate(day)}`;

/** Formats the time of day in Vietnam: `14:05`. */
export function formatTimeOfDay(instant: Instant): string {
  const local = new Date(Date.parse(instant) + vietnamOffsetMs);
  return `${padTwoDigits(local.getUTCHours())}:${padTwoDigits(local.getUTCMinutes())}`;
}

/** Formats a timestamp in Vietnam time: `14:05, thứ Hai, 12/10/2026`. */
export const formatDateTime = (instant: Instant, language: Language): string =>
  `${formatTimeOfDay(instant)}, ${formatLongDate(toLocalDate(instant), language)}`;

/** Returns the last millisecond of a date in Vietnam. */
export const endOfDay = (day: LocalDate): Instant =>
  new Date(Date.parse(`${day}T23:59:59.999Z`) - vietnamOffsetMs).toISOString();

export const addSeconds = (instant: Instant, seconds: number): Instant =>
  new Date(Date.parse(instant) + seconds * 1000).toISOString();

/** Returns the seconds between two timestamps, rounded up and at least 1. */
export const secondsBetween = (from: Instant, to: Instant): number =>
  Math.max(1, Math.ceil((Date.parse(to) - Date.parse(from)) / 1000));

/** Whether a date is within a validity period. Both bounds are inclusive, and a missing bound is open. */
export const isInForce = (
  validity: { readonly from?: string | undefined; readonly until?: string | undefined },
  day: LocalDate,
): boolean =>
  (validity.from === undefined || validity.from <= day) && (validity.until === undefined || day <= validity.until);

/** Excludes a term that was cancelled before it began, whose last day precedes its first. */
export const isCurrentOrFuture = (
  { from, until }: { readonly from: string; readonly until?: string | undefined },
  day: LocalDate,
): boolean => until === undefined || (until >= day && until >= from);

/**
 * Formats a date for official documents: `ngày 08 tháng 5 năm 2019`. Days are zero-padded; of the months, only January
 * and February are.
 */
export function formatOfficialDate(day: LocalDate): string {
  const [year = "", month = "", date = ""] = day.split("-");
  return `ngày ${date} tháng ${Number(month) <= 2 ? month : String(Number(month))} năm ${year}`;
}

/** Formats a timestamp for official documents, in Vietnam time: `17 giờ 00, ngày 16 tháng 10 năm 2022`. */
export function formatOfficialDateTime(instant: Instant): string {
  const [hour = "", minute = ""] = formatTimeOfDay(instant).split(":");
  return `${hour} giờ ${minute}, ${formatOfficialDate(toLocalDate(instant))}`;
}

export const startOfDay = (day: LocalDate): Instant => new Date(Date.parse(endOfDay(dayBefore(day))) + 1).toISOString();
