import * as z from "zod";
import { ProducedDocument } from "../../documents/produced-document.ts";
import { isProvincialDecisionCode } from "../../submissions/issuer-code.rules.ts";

/** The fields that tell the data of the system's PDFs apart, in every release. */
const DocumentData = z.object({
  issuer: z.array(z.string()),
  code: z.string().optional(),
  number: z.unknown().optional(),
  date: z.string().nullish(),
  kind: z.string().optional(),
  award: z.unknown().optional(),
  articles: z.array(z.unknown()).optional(),
  holders: z.array(z.unknown()).optional(),
  paragraphs: z.array(z.unknown()).optional(),
  rounds: z.array(z.unknown()).optional(),
});

const letterKinds = [
  ["BÁO CÁO", "report"],
  ["TỜ TRÌNH", "submission"],
  ["THÔNG BÁO", "notice"],
] as const;

/**
 * Describes a PDF from the data that it is rendered from, which it also embeds. Returns undefined for data of another
 * origin.
 */
export function describeDocumentData(content: unknown): ProducedDocument | undefined {
  const { data } = DocumentData.safeParse(content);
  if (!data) return undefined;
  const { number, date, kind, award, articles, holders, rounds } = data;
  if (rounds) return { kind: "minutes" };
  if (data.paragraphs) return { kind: "submission" };
  // Its number would otherwise be looked up among the national decisions.
  if (isProvincialDecisionCode(data.code)) return { kind: "letter" };
  if (!articles && !holders) return { kind: letterKinds.find(([title]) => kind?.startsWith(title))?.[1] ?? "letter" };
  if (articles && number === null) return { kind: "draft" };
  const numbered = { number, year: Number(date?.slice(0, 4)), award, holders };
  return ProducedDocument.safeParse({ ...numbered, kind: holders ? "certificates" : "decision" }).data;
}

const ListData = z.object({
  code: z.string().optional(),
  articles: z.array(z.unknown()).optional(),
  appendix: z.object({ rows: z.unknown().optional(), sections: z.unknown().optional() }).optional(),
});

/**
 * Extracts whom a decision or a submission names, for what, with which prize, and under which code. That is the same in
 * a blank paper and in its numbered redrawing. Returns undefined for any other document.
 */
export function extractList(content: unknown): object | undefined {
  const { code, articles, appendix } = ListData.safeParse(content).data ?? {};
  return articles || appendix ? { code, articles, ...appendix } : undefined;
}
