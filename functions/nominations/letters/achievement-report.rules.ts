import { formatFigure } from "#functions/platform/pure/number-input.ts";
import { getReportOutline } from "#schemas/catalogue/documents/outlines.ts";
import type { LetterDocument, LetterSection } from "#schemas/documents/letter-document.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { formatFigureChange, getReportAnswers, listAnsweredQuestions } from "../achievement-report/report.rules.ts";
import { parseReportedFigures } from "../achievement-report/reported-figures.rules.ts";
import { formatPoints, sumScoreColumn } from "../scores/scores.rules.ts";
import { formatGrantPhrase } from "./grant.rules.ts";
import { letterMessages } from "./letter.messages.ts";
import {
  buildSignatureFields,
  formatNomineeLine,
  getLetterTemplate,
  type SubmissionDocumentInput,
  toLetterParagraphs,
  wordNomineeLine,
} from "./submission-letter.rules.ts";

const messages = letterMessages.report;

export const outlineFor = ({ nomination, owner }: Pick<SubmissionDocumentInput, "nomination" | "owner">) =>
  getReportOutline(nomination.award, nomination.nominee.kind, owner.kind);

/**
 * Builds the achievement report as the State's forms arrange it: parts I to III, and the submitting level's
 * confirmation with the unit's signature.
 */
export function buildAchievementReport(facts: SubmissionDocumentInput): LetterDocument {
  const { nomination, season, owner, day } = facts;
  const answered = listAnsweredQuestions(outlineFor(facts), getReportAnswers(nomination, season.year));
  const toSection = ({ question, text }: (typeof answered)[number]): LetterSection => ({
    heading: question.heading,
    paragraphs: toLetterParagraphs(text),
  });
  const about = answered.filter(({ question }) => question.key === "about");
  const achievements = answered.filter((answer) => !about.includes(answer));

  const form = getLetterTemplate(facts);
  const isPerson = nomination.nominee.kind === "individual";
  return {
    issuer: [owner.name.toLocaleUpperCase("vi")],
    place: nomination.province,
    kind: messages.kind,
    subject: messages.subject(formatGrantPhrase({ award: nomination.award, year: season.year, day }, season.kind)),
    bases: [],
    parts: [
      ...(isPerson ? buildBiography : buildSituation)(facts, about.map(toSection)),
      ...buildPart(messages.parts.achievements, [
        ...achievements.map(toSection),
        ...figuresSection(facts),
        ...selfScoreSection(nomination),
      ]),
      { heading: messages.parts.earlier, paragraphs: toLetterParagraphs(nomination.earlierAwards) },
    ],
    recipients: [],
    endorsement: messages.endorsement,
    ...(isPerson && facts.isSignedByHand && { reporter: { ...messages.reporter, name: wordNomineeLine(facts).name } }),
    ...buildSignatureFields({ ...form, code: form.code.replace("TTr", "BC") }, facts.confirmed),
  };
}

const buildSituation = (facts: SubmissionDocumentInput, about: readonly LetterSection[]): LetterSection[] =>
  buildPart(messages.parts.situation, [
    { heading: messages.nominee, paragraphs: [formatNomineeLine(facts)] },
    ...about,
  ]);

/** The system stores no more about a person than this. Only on paper can she fill in the rest. */
function buildBiography(facts: SubmissionDocumentInput, career: readonly LetterSection[]): LetterSection[] {
  const { name, about } = wordNomineeLine(facts);
  const { biography } = messages;
  const blanks = facts.isSignedByHand ? biography.blanks : [];
  return [
    { heading: messages.parts.biography, paragraphs: [biography.name(name), ...blanks, biography.post(about)] },
    ...career,
  ];
}

/** Numbers a part's sections. A single one stands directly under the part's heading. */
const buildPart = (heading: string, sections: readonly LetterSection[]): LetterSection[] =>
  sections.length > 1
    ? [
        { heading, paragraphs: [] },
        ...sections.map((section, index) => ({
          ...section,
          heading: `${index + 1}. ${section.heading ?? ""}`,
        })),
      ]
    : [{ paragraphs: [], ...sections[0], heading }];

function figuresSection(facts: SubmissionDocumentInput): readonly LetterSection[] {
  const rows = figureRows(facts);
  const table = { columns: messages.columns(facts.season.year), rows };
  return rows.length === 0 ? [] : [{ heading: messages.figures, paragraphs: [], table }];
}

/** Builds the section with the unit's self-scores, once every criterion has points. */
function selfScoreSection(nomination: Nomination): readonly LetterSection[] {
  const lines = nomination.scoreSheet?.lines ?? [];
  const total = sumScoreColumn(lines, "self");
  if (total === undefined) return [];
  const maxPoints = lines.reduce((sum, { criterion }) => sum + criterion.most, 0);
  return [
    {
      heading: messages.points(isProvincial(nomination)),
      paragraphs: [messages.total(formatPoints(total, "vi"), maxPoints)],
      table: {
        columns: [...messages.pointColumns],
        rows: lines.map(({ criterion, self }) => [
          criterion.name,
          self.reached || "–",
          String(criterion.most),
          formatPoints(self.points, "vi"),
        ]),
      },
    },
  ];
}

export const figureRows = (facts: SubmissionDocumentInput): string[][] =>
  parseReportedFigures(outlineFor(facts), getReportAnswers(facts.nomination, facts.season.year).figures).flatMap(
    ({ figure, now, before, change }) =>
      now === undefined
        ? []
        : [
            [
              `${figure.label.vi} (${figure.unit.vi})`,
              before === undefined ? "–" : formatFigure(before, "vi"),
              formatFigure(now, "vi"),
              formatFigureChange({ change }) || "–",
            ],
          ],
  );
