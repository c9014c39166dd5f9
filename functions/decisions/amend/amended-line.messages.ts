import { defineMessages } from "#functions/platform/messages/catalogue.ts";
import { type AwardeeLineChange, AwardeeLinePart } from "#schemas/decision.ts";
import type { AmendedLine } from "#schemas/documents/amended-line.ts";
import type { Language } from "#schemas/primitives.ts";
import { amendMessages } from "./amend.messages.ts";

const amendedLineMessages = defineMessages({
  vi: {
    now: (part: string, text: string, citation: string) =>
      `${part} nay ghi là “${text}”, theo Quyết định số ${citation}.`,
    replaced: (part: string, from: string, to: string) => `${part}: sửa “${from}” thành “${to}”.`,
    added: (part: string, to: string) => `${part}: bổ sung “${to}”.`,
  },
  en: {
    now: (part, text, citation) => `${part} now reads “${text}”, by decision ${citation}.`,
    replaced: (part, from, to) => `${part}: “${from}” becomes “${to}”.`,
    added: (part, to) => `${part}: “${to}” is added.`,
  },
});

/** One sentence for each amended part of a line, with the decision that gave its present wording. */
export function describeAmendedLine(line: AmendedLine | undefined, language: Language): string[] {
  return AwardeeLinePart.options.flatMap((part) => {
    const amended = line?.[part];
    const label = amendMessages[language].parts[part];
    return amended ? amendedLineMessages[language].now(label, amended.to, amended.citation) : [];
  });
}

export function describeLineChange({ part, from, to }: AwardeeLineChange, language: Language): string {
  const { added, replaced } = amendedLineMessages[language];
  const label = amendMessages[language].parts[part];
  return from === "" ? added(label, to) : replaced(label, from, to);
}
