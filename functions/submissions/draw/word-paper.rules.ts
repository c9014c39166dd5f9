import type { DecisionDocument } from "#schemas/documents/document.ts";
import type { SubmissionDocument } from "#schemas/documents/submission-document.ts";
import type { WordDocument, WordParagraph, WordTable } from "#schemas/documents/word-document.ts";
import {
  buildAppendixTable,
  buildSubmissionRows,
  closeBody,
  formatAppendixReference,
  formatArticles,
  formatDocumentNumber,
  punctuateList,
  submissionColumns,
} from "#schemas/rules/paper-wording.rules.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";

/** Words a drawn submission or decision exactly as its PDF does. */
export function buildWordPaper(
  { number, date }: Pick<ProvinceSubmission, "date" | "number">,
  content: DecisionDocument | SubmissionDocument,
): WordDocument {
  const { issuer, code, place, subject, recipients, signature } = content;
  const bases = punctuateList(content.bases).map((text): WordParagraph => ({ text, as: "italic" }));
  return {
    issuer,
    code,
    place,
    year: Number(date.slice(0, 4)),
    ...(number !== undefined && { number: formatDocumentNumber(number), date }),
    subject: [subject],
    recipients,
    signature: [signature.above, signature.instead, signature.title].filter((line) => line !== undefined),
    signer: signature.name,
    ...("articles" in content ? wordDecision(content, bases) : wordSubmission(content, bases)),
  };
}

type OwnParts = Pick<WordDocument, "appendix" | "appendixHeading" | "body" | "kind">;

function wordDecision(content: DecisionDocument, bases: readonly WordParagraph[]): OwnParts {
  const { authority, articles, appendix } = content;
  const table = appendix && buildAppendixTable(appendix);
  return {
    kind: "QUYẾT ĐỊNH",
    body: [
      { text: authority, as: "title" },
      ...bases,
      { text: "QUYẾT ĐỊNH:", as: "title" },
      ...formatArticles(articles).map((one): WordParagraph => ({ ...one, as: "text" })),
    ],
    appendix: table ? [{ caption: "", ...splitColumns(table.columns), rows: table.rows }] : [],
    ...(appendix && { appendixHeading: buildHeading(appendix.title, formatAppendixReference(content, appendix)) }),
  };
}

const wordSubmission = (
  { address, paragraphs, appendix }: SubmissionDocument,
  bases: readonly WordParagraph[],
): OwnParts => ({
  kind: "TỜ TRÌNH",
  body: [
    { text: address, as: "centred" },
    ...bases,
    ...closeBody(paragraphs).map((text): WordParagraph => ({ text, as: "text" })),
  ],
  appendixHeading: buildHeading(appendix.title, appendix.reference),
  appendix: appendix.sections.map(({ heading, rows }) => ({
    caption: heading,
    ...splitColumns(submissionColumns),
    rows: buildSubmissionRows(rows),
  })),
});

const buildHeading = (title: string, reference: string) => ({ title: title.toLocaleUpperCase("vi"), reference });

const splitColumns = (
  columns: readonly { readonly title: string; readonly share: number }[],
): Pick<WordTable, "columns" | "shares"> => ({
  columns: columns.map(({ title }) => title),
  shares: columns.map(({ share }) => share),
});
