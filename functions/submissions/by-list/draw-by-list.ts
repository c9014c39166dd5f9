import { normaliseMerit } from "#functions/nominations/achievement-report/merit.rules.ts";
import { listOwnSubmissions } from "#functions/nominations/dispatch/own-submissions.ts";
import { loadLineages } from "#functions/nominations/eligibility/load-lineages.ts";
import { field } from "#functions/platform/forms/field.rules.ts";
import { defineForm, withErrors } from "#functions/platform/forms/form.rules.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply, seeOther, xlsxReply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type AwardCode, isAwardCode } from "#schemas/catalogue/awards.ts";
import { maxMeritChars } from "#schemas/nominations/merit.ts";
import { type Language, type LocalDate, Slug } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { nameCharacters } from "#schemas/values/printable.ts";
import { createUnitFinder } from "../awardee-rows/find-units.rules.ts";
import { getDefaultAddressee } from "../draw/addressee.rules.ts";
import { drawAndStore, type DrawDeps } from "../draw/draw-and-store.ts";
import type { JudgeDeps } from "../judge-paper.ts";
import { getSubmissionKind } from "../paper-entries.rules.ts";
import { suggestPrizes } from "../prize-fields.rules.ts";
import { type SenderRequest } from "../sender.ts";
import {
  addresseeField,
  chooseNumberAndCode,
  findLatestStatute,
  headingFields,
  suggestDate,
  suggestIssuerCode,
} from "../submission-forms.rules.ts";
import { getSubmissionMessages } from "../submission.messages.ts";
import { byListMessages, getListMessages, listSheetText } from "./by-list.messages.ts";
import { DrawByListPage, type DrawByListProps } from "./draw-by-list.page.tsx";
import { judgeList } from "./judge-list.ts";
import { applyRemarkAnswers, listRemarkChoices } from "./list-choices.rules.ts";
import { findExcess, formatListLines, parseFootnotes, parseListLines } from "./list-lines.rules.ts";
import { answerListQuestions, askAboutUnits, createMergerFinder, type ListContext } from "./list-questions.rules.ts";
import { buildListTemplate, type SheetList } from "./list-sheet.rules.ts";
import { readListFile } from "./read-list-file.ts";

type ListDeps = DrawDeps & JudgeDeps & Pick<Deps, "makeWorkbook" | "nominations" | "readTable">;

type OwnSeason = Awaited<ReturnType<typeof loadOwnSeason>>;

/**
 * Draws a paper from a list, for the season in `?commend=` and the award in `?award=`. The rows become no nominations,
 * so a long list starts no workflow and fills no shared queue. The commendation, which is the default, gets a decision
 * that also ends its nominees' waiting dossiers. Any other award gets a proposal. `?draft=` replaces that unsigned list.
 */
export async function drawByList(deps: ListDeps, request: SenderRequest): Promise<Reply> {
  const own = await loadOwnSeason(deps, request);

  if (request.method !== "GET") return drawFromList(deps, request, own);
  if (request.query.has("template"))
    return xlsxReply(await deps.makeWorkbook(buildListTemplate()), listSheetText.fileName);
  return showListForm(deps, request, own);
}

/** The form starts from the list that is drawn again, if there is one. */
async function showListForm(deps: ListDeps, { pageContext }: SenderRequest, own: OwnSeason): Promise<Reply> {
  const { alliance, season, award, existing, draft } = own;
  const today = toLocalDate(deps.clock.now());
  const signer = (draft ?? existing[0])?.signer;
  const form = defineListForm(pageContext.language, own, today).blank({
    addressee: draft?.addressee ?? getDefaultAddressee(alliance, award),
    number: draft?.number?.toString(),
    issuerCode: suggestIssuerCode(draft, existing, alliance.id),
    sharedMerit: draft?.sharedMerit,
    ...suggestPrizes(draft),
    date: suggestDate(draft, today),
    signer: signer?.name,
    signsAs: signer?.signsAs ?? "own",
    statute: findLatestStatute(existing, alliance.id),
  });

  const source = draft?.listSource;
  const stored = source && (await deps.files.download(source.key, source.versionId));
  const lines = typeof stored === "object" ? new TextDecoder().decode(stored.bytes) : "";

  return htmlReply(pageContext, DrawByListPage, { season, award, draftId: draft?.id, form, lines });
}

async function drawFromList(deps: ListDeps, request: SenderRequest, own: OwnSeason): Promise<Reply> {
  const { pageContext } = request;
  const { language } = pageContext;
  const { alliance, season, award, kind, existing } = own;
  const messages = getListMessages(language, award);
  const today = toLocalDate(deps.clock.now());
  const props = { season, award, draftId: own.draft?.id };

  const earlierSigners = { signer: existing.map(({ signer }) => signer.name) };
  const form = defineListForm(language, own, today).parse(request.form, undefined, earlierSigners);
  const typed = request.form.get("lines") ?? "";
  const file = await readListFile(deps, request.readUpload, award);
  const { notes } = file;
  const show = (shown: Partial<DrawByListProps>, status = 422) =>
    htmlReply(pageContext, DrawByListPage, { ...props, form, notes, lines: typed, ...shown }, status);
  if (file.outcome !== "read" && file.outcome !== "none") return show({ refusal: file });
  const sizeError = file.outcome === "read" ? undefined : describeExcess(typed, language, award);
  if (sizeError !== undefined) return show({ linesError: sizeError });

  const context = await loadListContext(deps, request, own, today);
  const { rows, lines } =
    file.outcome === "read" ? answerSheet(file, context, language) : answerLines(typed, context, language);
  if (rows.length === 0) return show({ linesError: messages.noList });

  const { listed, problems } = await judgeList(deps, rows, own, context, language);
  const remarkChoices = listRemarkChoices(lines, deps.hasher);
  if (problems.length > 0 || remarkChoices.length > 0) {
    const questions = askAboutUnits(rows, context);
    return show({ lines, problems, remarkChoices, questions, isFromFile: file.outcome === "read" });
  }
  if (!form.values) return show({ lines });
  // A skipped row or column could hold someone's name or merit.
  if (notes.length > 0) return show({ lines }, 200);

  const { number, issuerCode, signer, signsAs, sharedMerit = "", ...head } = form.values;
  const result = await drawAndStore(deps, {
    ...head,
    ...chooseNumberAndCode(number, issuerCode),
    kind,
    alliance,
    season,
    signer: { name: signer, signsAs },
    listed,
    listText: lines,
    redrawnId: request.query.get("draft") ?? undefined,
    sharedMerit: normaliseMerit(sharedMerit) || undefined,
    existing,
  });
  if (result.outcome === "drawn") return seeOther(`${pagePathname(pageContext)}/${result.id}`);

  const { numberTaken, unprintableText } = getSubmissionMessages(language, kind).prepare;
  return result.outcome === "number-taken"
    ? show({ lines, form: withErrors(form, { number: numberTaken }) })
    : show({ lines, linesError: unprintableText(nameCharacters(result.characters), result.text) });
}

async function loadListContext(
  deps: ListDeps,
  { form }: SenderRequest,
  { alliance, award }: OwnSeason,
  today: LocalDate,
) {
  const units = await deps.registry.listOrganisations(alliance.province, today);
  const ended = await loadLineages(deps, [...new Set(units.flatMap(({ predecessors }) => predecessors))]);
  return {
    alliance,
    award,
    units,
    findUnits: createUnitFinder(alliance, units),
    findMergers: createMergerFinder(alliance, units, ended),
    answers: form,
    sha256: deps.hasher,
  };
}

function describeExcess(typed: string, language: Language, award: AwardCode): string | undefined {
  const messages = getListMessages(language, award);
  const excess = findExcess(typed);
  if (!excess) return undefined;
  return excess.limit === "long-line" ? messages.longLine(excess.line) : messages.unread["too-many"];
}

/** A browser forgets the chosen file, so its rows come back as lines. */
function answerSheet(sheet: SheetList, context: ListContext, language: Language) {
  const rows = answerListQuestions(sheet.rows, context, byListMessages[language].line);
  return { rows, lines: formatListLines(rows, context.findUnits, sheet.footnotes) };
}

/** Writes the form's answers into the lines, so that they are not asked for again. */
function answerLines(typed: string, context: ListContext, language: Language) {
  const { findUnits, answers, sha256 } = context;
  const nameLine = byListMessages[language].line;
  const answered = applyRemarkAnswers(typed, answers, sha256);
  const written = parseListLines(answered, findUnits, nameLine);
  const rows = answerListQuestions(written, context, nameLine);
  return { rows, lines: rows === written ? answered : formatListLines(rows, findUnits, parseFootnotes(answered)) };
}

function defineListForm(language: Language, own: OwnSeason, today: LocalDate) {
  const { alliance, season, award, kind, existing, draft } = own;
  const messages = getListMessages(language, award);
  const statute = findLatestStatute(existing, alliance.id);
  const issuerCode = suggestIssuerCode(draft, existing, alliance.id);
  return defineForm(
    language,
    {
      addressee: addresseeField(language, kind),
      sharedMerit: field.optional(
        field.line({ label: messages.sharedMerit, hint: messages.sharedMeritHint, maxChars: maxMeritChars }),
      ),
      ...headingFields(language, today, { kind, issuerCode, statute }),
    },
    ({ number, date = today }) => ({
      date: number !== undefined && date < `${season.year}-01-01` && messages.dateTooEarly(season.year),
    }),
  );
}

async function loadOwnSeason(deps: ListDeps, { query, seats }: SenderRequest) {
  const { registry } = deps;
  const id = Slug.safeParse(query.get("commend")).data;
  const [season, alliances] = await Promise.all([
    id === undefined ? undefined : registry.findSeason(id),
    registry.findOrganisations(seats.map(({ organisationId }) => organisationId)),
  ]);
  const alliance = alliances.find((one) => one.id === season?.allianceId);
  const award = query.get("award") ?? "COMMENDATION";
  const kind = isAwardCode(award) ? getSubmissionKind(award) : undefined;
  if (!alliance || !isAwardCode(award) || !kind || !season?.awards.includes(award) || season.removed)
    throw new NotFound("The sender's alliance has no such season, or the season does not offer the award");

  const existing = await listOwnSubmissions(deps, alliance);
  const draft = existing
    .filter((one) => one.seasonId === season.id && one.listSource && one.entries[0]?.award === award)
    .find((one) => one.id === query.get("draft") && one.state === "drawn");
  return { alliance, season, award, kind, existing, draft };
}
