import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import type { Page } from "#functions/ports/paging.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { isPaperAward } from "#schemas/catalogue/awards.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { proposedAward } from "#schemas/rules/registry/cluster.rules.ts";
import { maxSubmissionEntries, type ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { canBeSubmitted, type UnsubmittedNomination } from "#schemas/submissions/unsubmitted.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { compareNominees } from "#schemas/values/name-order.ts";
import { nameCharacters } from "#schemas/values/printable.ts";
import { letterMessages } from "../letters/letter.messages.ts";
import { drawAndStore, type DrawDeps } from "./draw/draw-and-store.ts";
import { findRepeatedProposal } from "./draw/find-repeated.ts";
import { getDefaultAddressee } from "./draw/submission-document.rules.ts";
import { type AwaitingGroup, SubmissionsPage } from "./prepare-submission.page.tsx";
import { getSubmissionKind } from "./province-submission.rules.ts";
import { listOwnSubmissions, type SenderRequest } from "./sender.ts";
import { findLatestStatute, prepareForm } from "./submission-forms.rules.ts";
import { getSubmissionMessages } from "./submission.messages.ts";

/**
 * Lists a sender's submissions with the form for the dossiers that have none, and on POST draws one. `?alliance=`,
 * `?season=`, `?kind=` and `?to=` choose the dossiers if there are several groups, and `?after=` the page of a longer
 * list.
 */
export async function prepareSubmission(deps: DrawDeps, request: SenderRequest): Promise<Reply> {
  const { pageContext, query, backUrl } = request;
  const { language } = pageContext;
  const overview = await loadOverview(deps, request);
  const { groups, submissions } = overview;
  const isPost = request.method === "POST";
  // A draft that was drawn before a merger links here with its own alliance.
  const isAsked = ({ alliance, season, kind, drafts }: AwaitingGroup) =>
    (alliance.id === query.get("alliance") || drafts.some(({ id }) => id === query.get("draft"))) &&
    season.id === query.get("season") &&
    (kind === (query.get("kind") ?? undefined) || (!isPost && !query.has("kind")));
  const asked = groups.filter(isAsked);
  const group =
    asked.find(({ drafts }) => drafts.some(({ id }) => id === query.get("draft"))) ??
    asked.find(({ isNational }) => isNational === (query.get("to") === "national")) ??
    (isPost ? undefined : (asked[0] ?? groups.find(isUndrawn)));
  const props = { ...overview, backUrl };
  if (!group) return isPost ? seeOther(pagePathname(pageContext)) : htmlReply(pageContext, SubmissionsPage, props);

  const { alliance, season, kind, awaiting, drafts } = group;
  const today = toLocalDate(deps.clock.now());
  const statute = findLatestStatute(group.existing, alliance.id);
  const paper = { kind, allianceId: alliance.id, earliestDate: season.opens, statute };
  const definition = prepareForm(language, awaiting, today, paper, await loadNamesakesUnits(deps, awaiting));
  const draft =
    drafts.find(({ id }) => id === query.get("draft")) ??
    (kind === "proposal" ? undefined : drafts.find((one) => one.allianceId === alliance.id));
  const signer = (draft ?? submissions[0])?.signer;
  const isInOtherDraft = (id: string) =>
    drafts.some((one) => one !== draft && one.entries.some((entry) => entry.nominationId === id));
  return serveForm(request, {
    form: definition,
    defaults: {
      addressee:
        draft?.addressee ?? (group.isNational ? letterMessages.submission.national : getDefaultAddressee(alliance)),
      number: draft && String(draft.number),
      date: today,
      signer: signer?.name,
      signsAs: signer?.signsAs ?? "own",
      statute,
      listed: awaiting
        .map(({ id }) => id)
        .filter((id) => !isInOtherDraft(id))
        .slice(0, maxSubmissionEntries),
    },
    render: (form) => SubmissionsPage({ ...props, preparing: { group, form } }),
    save: async ({ signer, signsAs, listed, ...head }) => {
      const messages = getSubmissionMessages(language, kind).prepare;
      const chosen = awaiting.filter(({ id }) => listed.includes(id));
      const repeated = await findRepeatedProposal(deps, chosen, group.existing);
      if (repeated) return { errors: { listed: messages.repeated(repeated.nominee.name) } };
      const result = await drawAndStore(deps, {
        ...head,
        alliance,
        season,
        kind,
        signer: { name: signer, signsAs },
        listed: chosen,
        existing: group.existing,
      });
      if (result.outcome === "drawn") return `${pagePathname(pageContext)}/${result.id}`;
      return {
        errors:
          result.outcome === "number-taken"
            ? { number: messages.numberTaken }
            : { listed: messages.unprintableText(nameCharacters(result.characters), result.text) },
      };
    },
  });
}

/** Reads only the units that tell people apart, because a page may hold hundreds of dossiers. */
function loadNamesakesUnits({ registry }: DrawDeps, awaiting: readonly UnsubmittedNomination[]) {
  const namesakes = [...Map.groupBy(awaiting, ({ nominee }) => nominee.name).values()].filter(
    ({ length }) => length > 1,
  );
  return registry.findOrganisations(namesakes.flat().map(({ nominee }) => nominee.organisationId));
}

const isUndrawn = ({ drafts }: AwaitingGroup): boolean => drafts.length === 0;

/** The form for a list is offered for this many of a province's latest seasons. */
const maxListSeasons = 3;

async function loadOverview(deps: DrawDeps, request: SenderRequest) {
  const ids = [...new Set(request.seats.map(({ organisationId }) => organisationId))];
  const alliances = await deps.registry.findOrganisations(ids);
  const overviews = await Promise.all(
    alliances.map(async (alliance) => {
      const [{ items, next }, submissions, ownSeasons] = await Promise.all([
        loadUnsubmitted(deps, alliance.id, request),
        listOwnSubmissions(deps, alliance),
        alliance.id === nationalAllianceId ? [] : deps.registry.listSeasons(alliance.id),
      ]);
      // The national seasons of all years would take a full page of dossiers past the read limit.
      const seasonIds = [...new Set(items.map(({ seasonId }) => seasonId))];
      const nationalSeasons = (await Promise.all(seasonIds.map((id) => deps.registry.findSeason(id))))
        .flatMap((season) => (season && season.allianceId === undefined ? [season] : []))
        .toSorted((a, b) => (`${a.closes}#${a.id}` < `${b.closes}#${b.id}` ? 1 : -1));
      const groups = [...nationalSeasons, ...ownSeasons].flatMap((season) =>
        groupByKind(alliance, season, items, submissions),
      );
      const listSeasons = ownSeasons.filter(({ awards }) => awards.includes("COMMENDATION"));
      return { submissions, next, groups, listSeasons: listSeasons.slice(0, maxListSeasons) };
    }),
  );
  return {
    groups: overviews.flatMap(({ groups }) => groups),
    submissions: overviews.flatMap(({ submissions }) => submissions),
    listSeasons: overviews.flatMap(({ listSeasons }) => listSeasons),
    next: overviews.find(({ next }) => next !== undefined)?.next,
  };
}

/** A submission is drawn from the nominations themselves, because the list may lag behind them. */
async function loadUnsubmitted(
  { nominations, submissions }: DrawDeps,
  allianceId: string,
  { method, query, form }: SenderRequest,
): Promise<Page<UnsubmittedNomination>> {
  const page = await submissions.listUnsubmitted(allianceId, query.get("after") ?? undefined);
  if (method !== "POST") return page;
  const listed = form.getAll("listed").slice(0, maxSubmissionEntries + 1);
  const ids = new Set([...page.items.map(({ id }) => id), ...listed]);
  const items = (await nominations.findMany([...ids]))
    .filter((nomination) => nomination.allianceId === allianceId && canBeSubmitted(nomination))
    .toSorted((a, b) => (`${a.createdAt} ${a.id}` < `${b.createdAt} ${b.id}` ? -1 : 1));
  return { ...page, items };
}

/** One answer has one issuer, so national awards never share a submission with the Committee's. */
const paperSorts: readonly Pick<AwaitingGroup, "isNational" | "kind">[] = [
  { kind: undefined, isNational: false },
  { kind: "proposal", isNational: false },
  { kind: "proposal", isNational: true },
  { kind: "decision", isNational: false },
];

const groupByKind = (
  alliance: Organisation,
  season: Season,
  unsubmitted: readonly UnsubmittedNomination[],
  submissions: readonly ProvinceSubmission[],
): AwaitingGroup[] =>
  paperSorts.flatMap(({ kind, isNational }) => {
    const awaiting = unsubmitted
      .filter(({ seasonId, award }) => seasonId === season.id && getSubmissionKind(award) === kind)
      .filter(({ award }) => isPaperAward(award) === isNational)
      .map((nomination) => ({ ...nomination, award: proposedAward(nomination) }))
      .toSorted((a, b) => compareNominees(a.nominee, b.nominee));
    const alike = submissions
      .filter((one) => one.seasonId === season.id && one.kind === kind && !one.listSource)
      .filter(({ entries }) => entries.some(({ award = "" }) => isPaperAward(award)) === isNational);
    const drafts = alike.filter(({ state }) => state === "drawn");
    const isSupplement = alike.some((one) => one.issue && one.allianceId === alliance.id);
    const group = { alliance, season, kind, isNational, awaiting, drafts, isSupplement, existing: submissions };
    return awaiting.length === 0 ? [] : group;
  });
