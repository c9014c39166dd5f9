import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { nameNominee } from "#schemas/rules/registry/nominee-name.rules.ts";
import type { ProvinceSubmission, SubmissionEntry, SubmissionFile } from "#schemas/submissions/province-submission.ts";
import type { UnsubmittedNomination } from "#schemas/submissions/unsubmitted.ts";
import { withoutAcademicTitles } from "#schemas/values/academic-titles.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";
import { findUnprintableTexts, type UnprintableText } from "#schemas/values/printable.ts";
import { citeSubmission } from "../province-submission.rules.ts";
import { buildCommendationDocuments } from "./commendation-document.rules.ts";
import { listBallots, loadBlocRankings } from "./load-bloc-rankings.ts";
import { markRepeatedNames } from "./repeated-names.rules.ts";
import { buildSubmissionDocument, formatIssuerName, type Listed } from "./submission-document.rules.ts";

export type DrawDeps = Pick<
  Deps,
  | "clock"
  | "drawCertificates"
  | "drawDecision"
  | "drawSubmission"
  | "files"
  | "hasher"
  | "nominations"
  | "registry"
  | "sessions"
  | "submissions"
>;

type DrawInput = Pick<
  ProvinceSubmission,
  "addressee" | "date" | "kind" | "number" | "sharedMerit" | "signer" | "statute"
> & {
  readonly alliance: Organisation;
  readonly season: Season;
  readonly listed: readonly (Listed & Partial<Pick<UnsubmittedNomination, "blocResult" | "dossierVersion" | "id">>)[];
  /** The lines of a typed or uploaded list. */
  readonly listText?: string;
  /** The alliance's submissions, newest first, and those of the alliances that it took over. */
  readonly existing: readonly ProvinceSubmission[];
};

type DrawResult =
  | { readonly outcome: "drawn"; readonly id: string }
  | { readonly outcome: "number-taken" }
  | ({ readonly outcome: "unprintable" } & UnprintableText);

/**
 * Draws a submission, which replaces the season's unsent one for the same addressee or the same dossiers. The id
 * follows from the content and what it replaces, so a repeat draws nothing new.
 */
export async function drawAndStore(deps: DrawDeps, input: DrawInput): Promise<DrawResult> {
  const { submissions, hasher, registry } = deps;
  const { alliance, season, listed, listText, kind, addressee, number, date, statute, sharedMerit } = input;
  if (await submissions.isNumberTaken({ allianceId: alliance.id, kind, date, number }))
    return { outcome: "number-taken" };
  const signer = { ...input.signer, name: withoutAcademicTitles(input.signer.name) };
  // The list may lag, and show a paper that was just sent as a draft.
  const existing = await Promise.all(
    input.existing.map(async (one) => (one.state === "drawn" ? ((await submissions.find(one.id)) ?? one) : one)),
  );
  const ofSeason = existing.filter((one) => one.seasonId === season.id && one.kind === kind);
  const [organisations, legalChanges, rankings] = await Promise.all([
    registry.findOrganisations([...new Set(listed.map(({ nominee }) => nominee.organisationId))]),
    registry.listLegalChanges(),
    loadBlocRankings(
      deps,
      season,
      listed.flatMap(({ id, blocResult }) => (blocResult && id !== undefined ? [id] : [])),
    ),
  ]);
  const facts = {
    alliance,
    season,
    addressee,
    number,
    date,
    signer,
    organisations,
    statute,
    sharedMerit,
    nominations: listed.map((one) => ({ ...one, ranking: rankings.get(one.id ?? "") })),
    earlier: ofSeason
      .filter((one) => one.issue && one.allianceId === alliance.id && one.addressee === addressee)
      .toReversed()
      .map(citeSubmission),
    register: buildLegalRegister(legalChanges),
  };
  const document = kind === "decision" ? buildCommendationDocuments(facts) : buildSubmissionDocument(facts);
  const [unprintable] = findUnprintableTexts(document);
  if (unprintable) return { outcome: "unprintable", ...unprintable };

  const replaced = ofSeason.filter((one) => one.state === "drawn" && isReplacedBy(one, input));
  const otherDecisions = (kind === "decision" ? existing : []).filter(
    (one) => one.kind === kind && one.year === season.year && one.state !== "replaced" && !replaced.includes(one),
  );
  const entries = markRepeatedNames(buildEntries(input, organisations), otherDecisions);
  const contentHash = hasher(canonicalJson({ document, entries }));
  const same = replaced.find((one) => one.contentHash === contentHash);
  if (same) return { outcome: "drawn", id: same.id };
  const id = await deriveDraftId(deps, contentHash, replaced[0]?.id ?? "");
  const store = (name: string, bytes: Uint8Array, mediaType: string) =>
    deps.files.save(id, `f-${hasher(`${contentHash} ${name}`).slice(0, 16)}`, bytes, mediaType);
  const storePdf = async (name: string, bytes: Uint8Array): Promise<SubmissionFile> => {
    const mediaType = "application/pdf";
    const stored = await store(name, bytes, mediaType);
    const sha256 = await deps.files.computeHash(stored);
    return { ...stored, name: `${name}-${number}.pdf`, type: "pdf", mediaType, sha256 };
  };
  const files =
    "decision" in document
      ? {
          drawn: await storePdf("quyet-dinh", await deps.drawDecision(document.decision)),
          certificateSheets: await storePdf("giay-khen", await deps.drawCertificates(document.certificates)),
        }
      : { drawn: await storePdf("to-trinh", await deps.drawSubmission(document)) };
  const ballots = listBallots([...rankings.values()]);
  const source = listText !== undefined && {
    listSource: await store("list", new TextEncoder().encode(listText), "text/plain"),
  };
  const paper: ProvinceSubmission = {
    id,
    allianceId: alliance.id,
    seasonId: season.id,
    ...(kind && { kind, year: season.year }),
    ...(addressee !== undefined && { addressee }),
    issuer: formatIssuerName(alliance.name),
    number,
    date,
    signer,
    ...(statute !== undefined && { statute }),
    ...(sharedMerit !== undefined && { sharedMerit }),
    entries,
    ...(ballots.length > 0 && { ballots }),
    contentHash,
    ...files,
    ...source,
    state: "drawn",
    createdAt: deps.clock.now(),
    version: 0,
  };
  await saveDrawn(deps, paper, replaced);
  return { outcome: "drawn", id };
}

/** Saves a paper, unless a repeated form has, in the transaction that discards the papers it replaces. */
function saveDrawn(
  { submissions }: Pick<Deps, "submissions">,
  paper: ProvinceSubmission,
  replaced: readonly Pick<ProvinceSubmission, "id">[],
): Promise<void> {
  return retryOnConflict(async () => {
    const [stored, ...earlier] = await Promise.all([paper, ...replaced].map(({ id }) => submissions.find(id)));
    const discarded = earlier.flatMap((one) =>
      one?.state === "drawn" ? [{ ...one, state: "replaced" } as const] : [],
    );
    const changed = stored ? discarded : [paper, ...discarded];
    if (changed.length > 0) await submissions.saveMany(changed);
  });
}

/** A repeated form gets the same id, but a paper that is drawn again after it was discarded gets a new one. */
async function deriveDraftId(
  deps: Pick<Deps, "hasher" | "submissions">,
  contentHash: string,
  afterId: string,
): Promise<string> {
  const id = `t-${deps.hasher(`${contentHash} ${afterId}`).slice(0, 16)}`;
  return (await deps.submissions.find(id))?.state === "replaced" ? deriveDraftId(deps, contentHash, id) : id;
}

/** Merged alliances may each have left a draft for one addressee, on different dossiers. */
function isReplacedBy(draft: ProvinceSubmission, input: DrawInput): boolean {
  const { alliance, addressee, listed, listText } = input;
  if (draft.listSource || listText !== undefined) return draft.listSource !== undefined && listText !== undefined;
  return (
    (draft.allianceId === alliance.id && draft.addressee === addressee) ||
    draft.entries.some(({ nominationId }) => listed.some(({ id }) => id === nominationId))
  );
}

/** An entry bears the name that the paper prints, because the answer is recorded under it. */
function buildEntries({ kind, listed }: DrawInput, organisations: readonly Organisation[]): SubmissionEntry[] {
  return listed.map(({ id, dossierVersion, nominee, award }) => {
    const unit = organisations.find((one) => one.id === nominee.organisationId);
    const { name, organisationId, namesake } = nameNominee(nominee, unit);
    const entry = { name, ...(id !== undefined && { nominationId: id, dossierVersion }) };
    if (!kind) return entry;
    return {
      ...entry,
      award,
      nominee: { kind: nominee.kind, organisationId, ...(namesake !== undefined && { namesake }) },
    };
  });
}
