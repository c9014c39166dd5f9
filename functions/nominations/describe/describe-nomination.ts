import { type Outline, outlineOf } from "../../../schemas/catalogue/outlines.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { numberWords } from "../../platform/messages/numbers.messages.ts";
import type { World } from "../../ports/deps.ts";
import { changeDraft } from "../change-draft.ts";
import { detailsOf, editableFields, mayEdit } from "../editing.rules.ts";
import { findEditable } from "../find-nomination.ts";
import { pastAwardsOf } from "../past-awards.ts";
import { confirmedPapers, textOf, withoutPapers } from "../report/report-papers.rules.ts";
import { pastAwardLines } from "../start/new-nomination.rules.ts";
import { DescribeNominationPage } from "./describe-nomination.page.tsx";
import { describeWords, detailErrorSentence } from "./describe.messages.ts";
import { describe, readDetails } from "./details.rules.ts";
import { doubtsIn } from "./doubts.rules.ts";
import { partNamed, partsOf, writtenOn } from "./parts.rules.ts";
import {
  achievementsIn,
  answersOf,
  isCarried,
  lastReport,
  readAnswers,
  readEarlierAwards,
  withLastReport,
} from "./report.rules.ts";
import { figuresAsked, unreadableFigures, withoutAmbiguous } from "./reported-figures.rules.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.nominations,
  providers.registry,
];

type Describing = DepsFrom<typeof dependencies>;

/** What a nomination is asked, and for which year. */
type Asked = { readonly outline: Outline; readonly year: number };

/** The report on a nominee, a part a page; what is unfinished is kept, what cannot be kept says why. */
export const describeNomination =
  (world: Describing) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { nomination, seat } = await findEditable(world)(visit.viewer, visit.params["id"]);
    if (!mayEdit(nomination)) return seeOther(`/nominations/${nomination.id}?said=sealed`);
    const asked = await askedOf(world, nomination);
    return visit.method === "POST"
      ? keep(world, visit, { nomination, seat, asked })
      : showForm(world, visit, { nomination, asked });
  };

const askedOf = async (
  { clock, registry }: Pick<World, "clock" | "registry">,
  { award, nominee, ownerId, seasonId }: Nomination,
): Promise<Asked> => {
  const [season, owner] = await Promise.all([
    registry.season(seasonId),
    registry.organisation(ownerId),
  ]);
  if (!season || !owner) throw new NotFound("season");
  const outline = outlineOf(award, nominee.kind, owner.kind);
  const figures = figuresAsked(outline, award, dayOf(clock.now()));
  return { outline: { ...outline, figures }, year: season.year };
};

type Kept = { readonly nomination: Nomination; readonly seat: PersonRole; readonly asked: Asked };

const keep = async (
  world: Describing,
  visit: SignedInVisit,
  { nomination, seat, asked }: Kept,
): Promise<Reply> => {
  const { outline, year } = asked;
  const { digester } = world;
  const { form } = visit;
  const answers = readAnswers(form, outline, answersOf(nomination, year));
  const report = withoutAmbiguous(outline, answers, answersOf(nomination, year));
  const composed = new URLSearchParams([...form]);
  composed.set("achievements", achievementsIn(outline, report));
  const earlier = readEarlierAwards(form);
  if (earlier !== undefined) composed.set("earlierAwards", earlier);
  const { typed, errors } = readDetails(composed, detailsOf(nomination));
  const parts = partsOf(outline);
  const part = partNamed(form.get("part"), parts);
  const stands = writtenOn(part, answersOf(nomination, year), detailsOf(nomination));
  const seen = form.get("seen");
  if (seen !== null && seen !== digester(stands) && stands !== writtenOn(part, answers, typed))
    return showForm(world, visit, { nomination, asked, typed, answers, elsewhere: true });
  const by = { actor: actorIn(seat), at: world.clock.now() };
  const tooLong = errors.filter(({ kind }) => kind === "too-long").map(({ field }) => field);
  const kept = {
    ...typed,
    ...Object.fromEntries(tooLong.map((field) => [field, detailsOf(nomination)[field]])),
    ...(!tooLong.includes("achievements") && { report }),
  };
  const changed = await changeDraft(world)(nomination.id, async (now) => {
    const change = describe(now, kept, by);
    if (!change || textOf(now, digester) === textOf(change.after, digester)) return change;
    const papers = confirmedPapers(await world.nominations.files(now.id));
    return withoutPapers(change, papers, by);
  });
  const there = `/nominations/${nomination.id}`;
  if (changed.outcome === "sealed") return seeOther(`${there}?said=sealed`);
  const hasFigureProblem = unreadable(asked, answers).some(
    ({ field, ambiguous }) => part === "figures" || (ambiguous !== undefined && form.has(field)),
  );
  if (errors.length > 0 || hasFigureProblem) {
    return showForm(world, visit, {
      nomination: changed.nomination,
      asked,
      typed,
      errors,
      answers,
    });
  }
  if (form.has("later")) return seeOther(`${there}?said=saved`);
  const next = isNewDoubt(world, nomination, changed.nomination, outline)
    ? part
    : parts[parts.indexOf(part) + 1];
  return seeOther(next === undefined ? `${there}/report` : `${there}/details?part=${next}`);
};

const unreadable = ({ outline }: Asked, { figures }: ReturnType<typeof answersOf>) =>
  unreadableFigures(outline, figures);

/** Whoever has just typed something doubtful sees the place again, once. */
const isNewDoubt = (
  { clock }: Pick<World, "clock">,
  before: Nomination,
  after: Nomination,
  outline: Outline,
): boolean => {
  const day = dayOf(clock.now());
  const known = new Set(doubtsIn(before, day, outline).map((doubt) => JSON.stringify(doubt)));
  return doubtsIn(after, day, outline).some((doubt) => !known.has(JSON.stringify(doubt)));
};

type Shown = Omit<Kept, "seat"> &
  Partial<ReturnType<typeof readDetails>> & {
    readonly answers?: ReturnType<typeof answersOf>;
    /** Somebody else has kept another text since this one was begun. */
    readonly elsewhere?: boolean;
  };

const showForm = async (
  world: Describing,
  { frame, form, query, method }: SignedInVisit,
  { nomination, asked, typed = detailsOf(nomination), errors = [], answers, elsewhere }: Shown,
) => {
  const { outline, year } = asked;
  const parts = partsOf(outline);
  const part = partNamed((method === "POST" ? form : query).get("part"), parts);
  const shown = answers ?? (await suggested(world, nomination, year));
  const words = describeWords[frame.language];
  const wrong = unreadable(asked, shown).filter(
    ({ field }) => part === "figures" || form.has(field),
  );
  return show(
    DescribeNominationPage({
      frame,
      nomination,
      typed,
      outline,
      part,
      parts,
      answers: shown,
      carried: answers === undefined && isCarried(part, answersOf(nomination, year), shown),
      elsewhere: elsewhere ?? false,
      seen: world.digester(writtenOn(part, answersOf(nomination, year), detailsOf(nomination))),
      editable: editableFields(nomination),
      errors: [
        ...errors.map((error) => ({
          field: error.field,
          message: detailErrorSentence(error, frame.language),
        })),
        ...wrong.map(({ field, text, ambiguous }) => ({
          field,
          message: ambiguous
            ? numberWords[frame.language][ambiguous.doubt](text, ambiguous.spellings)
            : words.notNumber,
        })),
      ],
      doubts: doubtsIn({ ...typed, report: shown }, dayOf(world.clock.now()), outline),
      known: part === "awards" ? await knownAwards(world, nomination) : [],
    }),
    method === "POST" ? 422 : 200,
  );
};

/** What was answered, and what the last report of the same nominee answers by itself. */
const suggested = async (
  { nominations }: Pick<World, "nominations">,
  nomination: Nomination,
  year: number,
) => {
  const { items } = await nominations.ofOwner(nomination.ownerId);
  return withLastReport(answersOf(nomination, year), lastReport(nomination, year, items));
};

const knownAwards = async (
  world: Pick<World, "registry">,
  { nominee }: Nomination,
): Promise<readonly string[]> =>
  pastAwardLines(await pastAwardsOf(world)(nominee))
    .split("\n")
    .filter((line) => line !== "");

export const handler = page({
  name: "describe-nomination",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, describeNomination),
});
