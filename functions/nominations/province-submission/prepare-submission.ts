import type { SubmissionDocument } from "../../../schemas/documents/submission-document.ts";
import type { Actor } from "../../../schemas/nominations/event.ts";
import {
  lacksSubmission,
  type UnsubmittedNomination,
} from "../../../schemas/submissions/unsubmitted.ts";
import type { Organisation, Seat, Season } from "../../../schemas/registry/registry.ts";
import {
  maxSubmissionEntries,
  type ProvinceSubmission,
} from "../../../schemas/submissions/province-submission.ts";
import { canonicalJson } from "../../../schemas/values/audit-chain.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import { findUnprintableTexts, nameCharacters } from "../../../schemas/values/printable.ts";
import { withErrors } from "../../platform/forms/form.rules.ts";
import type { PageRequest } from "../../platform/page.ts";
import { withoutAcademicTitles } from "../../platform/pure/academic-titles.ts";
import { pagePathname } from "../../platform/pure/page-context.ts";
import { htmlReply, type Reply, seeOther } from "../../platform/reply.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import type { Deps } from "../../ports/deps.ts";
import type { Page } from "../../ports/paging.ts";
import { type AwaitingGroup, SubmissionsPage } from "./prepare-submission.page.tsx";
import { citeSubmission } from "../dossier/province-submission.rules.ts";
import { buildSubmissionDocument, formatIssuerName } from "./submission-document.rules.ts";
import { prepareForm } from "./submission-forms.rules.ts";
import { submissionMessages } from "./submission.messages.ts";
import { buildLegalRegister } from "../../../schemas/law/legal-register.rules.ts";
import { compareNominees } from "../../../schemas/values/name-order.ts";

/** A request by a province's reviewer, who came by an emailed link or is signed in. */
export type ReviewerRequest = Pick<
  PageRequest,
  "form" | "method" | "pageContext" | "params" | "query"
> & {
  readonly seats: readonly (Seat & Pick<Extract<Actor, { kind: "person" }>, "personId">)[];
  readonly through: "mailed-link" | "session";
  /** The page from which the reviewer came. */
  readonly backUrl: string;
};

type PrepareDeps = Pick<
  Deps,
  "clock" | "hasher" | "drawSubmission" | "files" | "nominations" | "registry" | "submissions"
>;

/**
 * Lists a reviewer's submissions with the form for the dossiers that have none, and on POST draws
 * one. `?alliance=` and `?season=` choose the dossiers if there are several groups, and `?after=` the
 * page if more wait than one submission can list.
 */
export async function prepareSubmission(
  deps: PrepareDeps,
  request: ReviewerRequest,
): Promise<Reply> {
  const { pageContext, query, backUrl } = request;
  const { language } = pageContext;
  const { groups, submissions, next } = await loadOverview(deps, request);
  const isAsked = ({ alliance, season }: AwaitingGroup) =>
    alliance.id === query.get("alliance") && season.id === query.get("season");
  const isPost = request.method === "POST";
  const group = groups.find(isAsked) ?? (isPost ? undefined : groups.find(({ draft }) => !draft));
  const props = { pageContext, groups, submissions, next, backUrl };
  if (!group)
    return isPost ? seeOther(pagePathname(pageContext)) : htmlReply(SubmissionsPage(props));

  const today = toLocalDate(deps.clock.now());
  const definition = prepareForm(language, group.awaiting, today);
  if (!isPost) {
    const { draft, awaiting } = group;
    const signer = (draft ?? submissions[0])?.signer;
    const form = definition.blank({
      number: draft && String(draft.number),
      date: today,
      signer: signer?.name,
      signsAs: signer?.signsAs ?? "own",
      listed: awaiting.map(({ id }) => id),
    });
    return htmlReply(SubmissionsPage({ ...props, preparing: { group, form } }));
  }
  const form = definition.parse(request.form);
  if (!form.values)
    return htmlReply(SubmissionsPage({ ...props, preparing: { group, form } }), form.status);
  const { number, date, signer, signsAs, listed } = form.values;
  const messages = submissionMessages[language].prepare;
  const refuse = (errors: { readonly number?: string; readonly listed?: string }) =>
    htmlReply(
      SubmissionsPage({ ...props, preparing: { group, form: withErrors(form, errors) } }),
      422,
    );
  if (await deps.submissions.isNumberTaken({ allianceId: group.alliance.id, date, number }))
    return refuse({ number: messages.numberTaken });
  const input = {
    number,
    date,
    signer: { name: withoutAcademicTitles(signer), signsAs },
    nominations: group.awaiting.filter((nomination) => listed.includes(nomination.id)),
  };
  const document = await composeDocument(deps, group, input);
  const [unprintable] = findUnprintableTexts(document);
  if (unprintable) {
    const { characters, text } = unprintable;
    return refuse({ listed: messages.unprintableText(nameCharacters(characters), text) });
  }
  const id = await drawAndStore(deps, group, input, document);
  return seeOther(`${pagePathname(pageContext)}/${id}`);
}

const loadOverview = async (deps: PrepareDeps, request: ReviewerRequest) => {
  const [alliances, seasons] = await Promise.all([
    deps.registry.findOrganisations(request.seats.map(({ organisationId }) => organisationId)),
    deps.registry.listSeasons(),
  ]);
  const overviews = await Promise.all(
    alliances.map(async (alliance) => {
      const [{ items, next }, submissions] = await Promise.all([
        loadUnsubmitted(deps, alliance.id, request),
        deps.submissions.listByAlliance(alliance.id),
      ]);
      const groups = seasons.map((season) => groupBySeason(alliance, season, items, submissions));
      return { submissions, next, groups: groups.filter((group) => group.awaiting.length > 0) };
    }),
  );
  return {
    groups: overviews.flatMap(({ groups }) => groups),
    submissions: overviews.flatMap(({ submissions }) => submissions),
    next: overviews.find(({ next }) => next !== undefined)?.next,
  };
};

/** A submission is drawn from the nominations themselves, because the list may lag behind them. */
async function loadUnsubmitted(
  { nominations, submissions }: PrepareDeps,
  allianceId: string,
  { method, query, form }: ReviewerRequest,
): Promise<Page<UnsubmittedNomination>> {
  const page = await submissions.listUnsubmitted(allianceId, query.get("after") ?? undefined);
  if (method !== "POST") return page;
  const listed = form.getAll("listed").slice(0, maxSubmissionEntries + 1);
  const ids = new Set([...page.items.map(({ id }) => id), ...listed]);
  const items = (await nominations.findMany([...ids]))
    .filter((nomination) => nomination.allianceId === allianceId && lacksSubmission(nomination))
    .toSorted((a, b) => (`${a.createdAt} ${a.id}` < `${b.createdAt} ${b.id}` ? -1 : 1));
  return { ...page, items };
}

const groupBySeason = (
  alliance: Organisation,
  season: Season,
  awaiting: readonly UnsubmittedNomination[],
  submissions: readonly ProvinceSubmission[],
): AwaitingGroup => {
  const ofSeason = submissions.filter(({ seasonId }) => seasonId === season.id);
  return {
    alliance,
    season,
    awaiting: awaiting
      .filter(({ seasonId }) => seasonId === season.id)
      .toSorted((a, b) => compareNominees(a.nominee, b.nominee)),
    draft: ofSeason.find(({ state }) => state === "drawn"),
    earlier: ofSeason.filter(({ issue }) => issue !== undefined).toReversed(),
  };
};

type DrawInput = Pick<ProvinceSubmission, "date" | "number" | "signer"> & {
  readonly nominations: readonly UnsubmittedNomination[];
};

const composeDocument = async (
  { registry }: PrepareDeps,
  { alliance, season, earlier }: AwaitingGroup,
  input: DrawInput,
): Promise<SubmissionDocument> =>
  buildSubmissionDocument({
    ...input,
    alliance,
    season,
    organisations: await registry.findOrganisations(
      input.nominations.map(({ nominee }) => nominee.organisationId),
    ),
    earlier: earlier.map(citeSubmission),
    register: buildLegalRegister(await registry.listLegalChanges()),
  });

/**
 * Draws a submission, which replaces the season's unsent one, and returns its id. The id follows
 * from the content and the replaced submission, so a repeated request draws nothing new.
 */
const drawAndStore = async (
  deps: PrepareDeps,
  { alliance, season, draft }: AwaitingGroup,
  { nominations, ...head }: DrawInput,
  document: SubmissionDocument,
): Promise<string> => {
  const { submissions, hasher } = deps;
  const entries = nominations.map(({ id, nominee, dossierVersion }) => ({
    nominationId: id,
    name: nominee.name,
    dossierVersion,
  }));
  const contentHash = hasher(canonicalJson({ document, entries }));
  if (draft?.contentHash === contentHash) return draft.id;
  const id = `t-${hasher(`${contentHash} ${draft?.id ?? ""}`).slice(0, 16)}`;
  const mediaType = "application/pdf";
  const bytes = await deps.drawSubmission(document);
  const stored = await deps.files.save(id, `f-${contentHash.slice(0, 16)}`, bytes, mediaType);
  const sha256 = await deps.files.computeHash(stored);
  await retryOnConflict(async () => {
    if (await submissions.find(id)) return;
    await submissions.save({
      ...head,
      id,
      allianceId: alliance.id,
      seasonId: season.id,
      issuer: formatIssuerName(alliance.name),
      entries,
      contentHash,
      drawn: { ...stored, name: `to-trinh-${head.number}.pdf`, type: "pdf", mediaType, sha256 },
      state: "drawn",
      createdAt: deps.clock.now(),
      version: 0,
    });
  });
  await retryOnConflict(async () => {
    const replaced = draft && (await submissions.find(draft.id));
    if (replaced?.state === "drawn") await submissions.save({ ...replaced, state: "replaced" });
  });
  return id;
};
