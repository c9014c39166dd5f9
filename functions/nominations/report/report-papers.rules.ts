import { submissionForms } from "../../../schemas/catalogue/letter-forms.ts";
import { outlineOf } from "../../../schemas/catalogue/outlines.ts";
import { type DrawnSlot, drawnSlots, slots } from "../../../schemas/catalogue/slots.ts";
import type { AcceptedFile, DossierFile } from "../../../schemas/dossier.ts";
import type { Actor, NominationEvent } from "../../../schemas/event.ts";
import type { LetterPaper, LetterPart } from "../../../schemas/papers/letter-paper.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";
import {
  answeredIn,
  answersOf,
  changeInWords,
  type MissingAnswer,
  missingAnswers,
} from "../describe/report.rules.ts";
import { figureText } from "../../platform/pure/typed-numbers.ts";
import { reportedFigures } from "../describe/reported-figures.rules.ts";
import { dossierWords } from "../dossier.messages.ts";
import { granted } from "../letter/grant.rules.ts";
import { letterWords } from "../letter/letter.messages.ts";
import {
  linesOf,
  nomineeLine,
  signedBy,
  submissionLetter,
  type SubmissionFacts,
} from "../letter/submission-letter.rules.ts";
import type { FilesChanged } from "../papers/files.rules.ts";
import { totalOf } from "../scores/scores.rules.ts";

const words = letterWords.report;

const outlineFor = ({ nomination, owner }: Pick<SubmissionFacts, "nomination" | "owner">) =>
  outlineOf(nomination.award, nomination.nominee.kind, owner.kind);

/** What the report still lacks. */
export const missingInReport = (
  facts: Pick<SubmissionFacts, "nomination" | "owner" | "season">,
): readonly MissingAnswer[] => {
  const { nomination, season } = facts;
  const { kind, position = "" } = nomination.nominee;
  return [
    ...(kind === "individual" && position === ""
      ? [{ part: "awards", key: "position", label: positionLabel } as const]
      : []),
    ...missingAnswers(outlineFor(facts), answersOf(nomination, season.year)),
  ];
};

const positionLabel = {
  vi: dossierWords.vi.fields.position,
  en: dossierWords.en.fields.position,
};

/** The achievement report: who it is, the answers under their headings, figures and own points, earlier awards. */
export const achievementReport = (facts: SubmissionFacts): LetterPaper => {
  const { nomination, season, owner } = facts;
  const outline = outlineFor(facts);
  const answers = answersOf(nomination, season.year);
  const figures = figureRows(facts);
  const parts: readonly LetterPart[] = [
    { heading: words.nominee, paragraphs: [nomineeLine(facts)] },
    ...answeredIn(outline, answers).map(({ question, text }) => ({
      heading: question.heading,
      paragraphs: linesOf(text),
    })),
    ...(figures.length > 0
      ? [
          {
            heading: words.figures,
            paragraphs: [],
            table: { columns: words.columns(season.year), rows: figures },
          },
        ]
      : []),
    ...ownPoints(nomination.scoreSheet),
    { heading: words.earlier, paragraphs: linesOf(nomination.earlierAwards) },
  ];
  const form = submissionForms[owner.kind];
  return {
    mode: facts.mode ?? "configured",
    issuer: [owner.name.toLocaleUpperCase("vi")],
    place: nomination.province,
    kind: words.kind,
    subject: words.subject(granted({ award: nomination.award, year: season.year }, season.kind)),
    bases: [],
    parts: parts.map((part, index) => ({
      ...part,
      heading: `${index + 1}. ${part.heading ?? ""}`,
    })),
    recipients: [letterWords.file],
    ...signedBy({ ...form, code: form.code.replace("TTr", "BC") }, facts.confirmed),
  };
};

/** The score sheet of a unit: its own points by its cluster's scale, as soon as all are given. */
const ownPoints = (sheet: Nomination["scoreSheet"]): readonly LetterPart[] => {
  const lines = sheet?.lines ?? [];
  const total = totalOf(lines, "self");
  if (total === undefined) return [];
  const most = lines.reduce((sum, { criterion }) => sum + criterion.most, 0);
  return [
    {
      heading: words.points,
      paragraphs: [words.total(total, most)],
      table: {
        columns: [...words.pointColumns],
        rows: lines.map(({ criterion, self }) => [
          criterion.name,
          self.reached || "–",
          String(criterion.most),
          String(self.points),
        ]),
      },
    },
  ];
};

const figureRows = (facts: SubmissionFacts): string[][] =>
  reportedFigures(
    outlineFor(facts),
    answersOf(facts.nomination, facts.season.year).figures,
  ).flatMap(({ figure, now, before, change }) =>
    now === undefined
      ? []
      : [
          [
            `${figure.label.vi} (${figure.unit.vi})`,
            before === undefined ? "–" : figureText(before, "vi"),
            figureText(now, "vi"),
            changeInWords({ change }) || "–",
          ],
        ],
  );

/** Both papers, as they stand in a dossier. */
export const papersOf = (facts: SubmissionFacts): Readonly<Record<DrawnSlot, LetterPaper>> => ({
  "achievement-report": achievementReport(facts),
  "submission-letter": submissionLetter(facts),
});

/** What both papers say, as one digest: whoever confirms them confirms this. */
export const textOf = (
  { award, nominee, achievements, earlierAwards, scoreSheet }: Nomination,
  sha256: (text: string) => string,
): string =>
  sha256(
    canonical([
      award,
      nominee.name,
      nominee.position ?? "",
      achievements,
      earlierAwards,
      ...(scoreSheet?.lines ?? []).map(({ criterion, self }) => [criterion, self]),
    ]),
  );

/** The papers of a dossier that its head has confirmed. */
export const confirmedPapers = (files: readonly DossierFile[]): readonly AcceptedFile[] =>
  files.flatMap((file) =>
    file.state === "accepted" && file.confirmed && !file.removed ? [file] : [],
  );

/** The slots that wait for a paper; where a unit has sent in its own, the system makes none. */
export const openSlots = (files: readonly DossierFile[]): readonly DrawnSlot[] =>
  drawnSlots.filter(
    (slot) =>
      !files.some((file) => file.slot === slot && file.state === "accepted" && !file.removed),
  );

/** Whether papers were confirmed, and are open again because the text was changed. */
export const isReopened = (files: readonly DossierFile[]): boolean =>
  openSlots(files).some((slot) =>
    files.some((file) => file.slot === slot && file.state === "accepted" && file.confirmed),
  );

/** Whether the last mail that asked the head of a unit came back. */
export const cameBack = (events: readonly Pick<NominationEvent, "facts" | "kind">[]): boolean =>
  events.findLast(
    ({ kind, facts }) =>
      kind === "report-asked" || (kind === "mail-bounced" && facts["kind"] === "report-asked"),
  )?.kind === "mail-bounced";

/** Takes papers out of a dossier whose text no longer says what was confirmed. */
export const withoutPapers = (
  changed: Omit<FilesChanged, "files">,
  papers: readonly AcceptedFile[],
  { actor, at }: { readonly actor: Actor; readonly at: Instant },
): FilesChanged => ({
  after: changed.after,
  files: papers.map((file) => ({ ...file, removed: true })),
  events: [
    ...papers.map(({ id, slot, name }) => ({
      kind: "file-removed" as const,
      at,
      actor,
      facts: { slot, name, file: id },
    })),
    ...changed.events,
  ],
});

/** What a paper is called in the dossier. */
export const paperName = (slot: DrawnSlot): string => `${slots[slot].vi}.pdf`;
