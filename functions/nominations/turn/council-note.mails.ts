import type { Mail } from "#schemas/messaging/mail.ts";
import type { CouncilOutlook } from "#schemas/values/council-outlook.ts";
import { describeCouncilDays } from "./council-day.messages.ts";

/**
 * Builds an email that names the council's day, with another body for the case that it leaves too late. `build` gets
 * the sentence that names the days.
 */
export function withCouncilNote(council: CouncilOutlook | undefined, build: (note?: string) => Mail): Mail {
  const plain = build();
  if (!council) return plain;

  const { seasonId, meets, lastDay } = council;
  const councilNotes = { days: [{ seasonId, meets, lastDay }], bodyWithout: { text: plain.text, html: plain.html } };
  return { ...build(describeCouncilDays(council, "vi")), councilNotes };
}
