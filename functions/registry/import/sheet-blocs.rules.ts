import type { ImportLine } from "#schemas/registry/registry-sheet.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { isNationalUnit } from "#schemas/rules/registry/national-unit.rules.ts";
import { hasLostPart } from "#schemas/rules/registry/replaced-facts.rules.ts";
import { isDamagedName } from "#schemas/values/damaged-text.ts";
import { normaliseForSearch } from "#schemas/values/normalise-text.ts";
import { isPrintable } from "#schemas/values/printable.ts";
import { blocNameKey, newBlocId, resolveBlocNames, toBlocName } from "../blocs/bloc-names.rules.ts";
import { type BlocYear, blocLimits, findSizeProblem, hasSameMembers } from "../blocs/bloc.rules.ts";
import type { RowChange } from "./check-sheet.rules.ts";
import type { InvalidSheetCell, SheetProblem, SheetRow } from "./read-sheet.rules.ts";

type Role = "leader" | "deputy" | "member";

const roleNames: Readonly<Record<Role, RegExp>> = {
  leader: /^(?:khoi truong|truong khoi|truong)(?: thi dua)?$/u,
  deputy: /^(?:khoi pho|pho khoi(?: truong)?|pho)(?: thi dua)?$/u,
  member: /^(?:thanh vien|tv)(?: khoi)?$/u,
};

const parseRole = (text: string): Role | undefined =>
  text === ""
    ? undefined
    : (["leader", "deputy", "member"] as const).find((role) => roleNames[role].test(normaliseForSearch(text)));

/** Dashes and "không" say that there is nothing to enter. */
const isBlank = (text: string): boolean => /^(?:[-–—]*|không)$/iu.test(text);
const namesTwoBlocs = /;|kh[ốo]i.+kh[ốo]i|\d ?(?:[,&+]|và) ?\d/iu;

/** A bloc while the rows are applied to it. */
type Draft = {
  bloc: Cluster;
  /** Stands in for `bloc.members`, which would be copied for every row. */
  readonly members: Set<string>;
  /** The last row that changed it, where an error about the whole bloc is shown. */
  changedBy?: SheetRow;
  /** The row that moved its leader away. */
  leftBy?: SheetRow;
  readonly namedRoles: Set<Role>;
};

type DraftYear = {
  readonly drafts: readonly Draft[];
  /** The present and former names of the stored blocs. */
  readonly storedNames: readonly string[];
  readonly findOrAdd: (name: string) => Draft;
};

/** A row's unit, with the bloc that it is in once the row is applied. */
type PlacedUnit = {
  readonly row: SheetRow;
  readonly id: string;
  readonly subject: string;
  readonly target: Draft | undefined;
};

type Report = (row: SheetRow, column: "bloc" | "role", problem: SheetProblem) => void;

export const namesBloc = ({ row }: Pick<RowChange, "row">): boolean =>
  !isBlank(row.bloc) || parseRole(row.role) !== undefined;

/**
 * Applies one province's rows to its blocs, and returns those that change. An empty cell changes nothing. The alliance
 * leads a bloc that has no leading unit, and one without members is dissolved.
 */
export function planSheetBlocs(
  changes: readonly RowChange[],
  stored: BlocYear,
  sha256: (text: string) => string,
): { readonly blocs: Cluster[]; readonly wrong: InvalidSheetCell[]; readonly lines: ImportLine[] } {
  const wrong: InvalidSheetCell[] = [];
  const report: Report = (row, column, problem) => {
    wrong.push({ cell: row.at(column), found: row[column], problem });
  };

  const year = draftYear(stored, sha256);
  const { placed, lines: moveLines } = placeUnits(changes, year, report);
  const roleLines = applyRoles(placed, report);

  const blocs = year.drafts.flatMap((draft, index) => finishDraft(draft, index, stored, report) ?? []);
  return { blocs, wrong, lines: [...moveLines, ...roleLines] };
}

/** Returns drafts of the year's blocs. `findOrAdd` adds one for a name that no bloc has. */
function draftYear(stored: BlocYear, sha256: (text: string) => string): DraftYear {
  const { allianceId, year } = stored;
  const drafts = stored.blocs.map(toDraft);
  const byName = indexDraftsByName(drafts, stored);

  const findOrAdd = (name: string): Draft => {
    const found = byName.get(name);
    if (found) return found;

    // A bloc beyond the limit is refused, so it needs no id.
    const hasRoom = drafts.length < blocLimits.maxPerYear;
    const id = hasRoom ? newBlocId({ allianceId, blocs: drafts.map(({ bloc }) => bloc) }, name, sha256) : "";
    const draft = toDraft({ id, allianceId, year, name: toBlocName(name), members: [], leader: allianceId });
    byName.set(name, draft);
    drafts.push(draft);
    return draft;
  };
  return { drafts, storedNames: [...byName.keys()], findOrAdd };
}

/** Moves each row's unit into its listed bloc, unless somebody has already taken it out of that bloc. */
function placeUnits(changes: readonly RowChange[], { drafts, storedNames, findOrAdd }: DraftYear, report: Report) {
  const byMember = new Map(drafts.flatMap((draft) => draft.bloc.members.map((id) => [id, draft])));
  const { names, problems } = readBlocNames(changes, storedNames);
  const placed: PlacedUnit[] = [];
  const lines: ImportLine[] = [];

  for (const { row, organisation } of changes) {
    const { id, name: subject } = organisation;
    const name = names.get(row.bloc);
    if (name === undefined && !isBlank(row.bloc)) {
      report(row, "bloc", problems.get(row.bloc) ?? "bloc-unclear");
      continue;
    }

    const current = byMember.get(id);
    const target = name === undefined ? current : findOrAdd(name);
    if (target !== current && isNationalUnit(organisation)) {
      report(row, "bloc", "bloc-national");
      continue;
    }

    const line = { cell: row.at("bloc"), subject, fact: "bloc", before: current?.bloc.name } as const;
    if (target && hasLostPart(target.bloc, "member", id)) {
      lines.push({ ...line, kind: "replaced-value" });
      continue;
    }

    if (target && target !== current) {
      moveUnit(id, row, current, target);
      if (current) lines.push({ ...line, kind: "corrected", after: target.bloc.name });
    }
    placed.push({ row, id, subject, target });
  }
  return { placed, lines };
}

/** Maps each text in the bloc column to the name that it means, or to its problem. An unclear text has neither. */
function readBlocNames(changes: readonly RowChange[], storedNames: readonly string[]) {
  const texts = [...new Set(changes.map(({ row }) => row.bloc))].filter((text) => !isBlank(text));
  const problems = new Map(texts.map((text) => [text, findNameProblem(text, storedNames)]));
  const validTexts = texts.filter((text) => !problems.get(text));
  return { names: resolveBlocNames(validTexts, storedNames), problems };
}

function indexDraftsByName(drafts: readonly Draft[], stored: BlocYear): Map<string, Draft> {
  // An old list may use a name that a bloc has given up.
  return new Map([
    ...drafts
      .flatMap((draft) => (draft.bloc.formerly ?? []).map(({ name }) => [name, draft] as const))
      .filter(([name]) => !stored.blocs.some((bloc) => blocNameKey(bloc.name) === blocNameKey(name))),
    ...drafts.map((draft) => [draft.bloc.name, draft] as const),
  ]);
}

/**
 * Applies the rows' roles, and returns a line for each outdated one. A bloc with such a row keeps all its roles, because
 * a list that names a replaced leader also calls the present one a mere member.
 */
function applyRoles(placed: readonly PlacedUnit[], report: Report): ImportLine[] {
  const outdated = placed.filter(
    ({ row, id, target }) => target && hasLostPart(target.bloc, parseRole(row.role) ?? "member", id),
  );
  const keepsRoles = new Set(outdated.map(({ target }) => target));

  for (const { row, id, target } of placed) {
    if (!keepsRoles.has(target)) applyRole(id, row, target, report);
  }
  return outdated.map(({ row, subject }) => ({ kind: "replaced-value", cell: row.at("role"), subject }));
}

const toDraft = (bloc: Cluster): Draft => ({
  bloc,
  members: new Set(bloc.members),
  namedRoles: new Set(),
});

function findNameProblem(text: string, storedNames: readonly string[]): SheetProblem | undefined {
  if (namesTwoBlocs.test(text)) return "bloc-two";
  if (!isPrintable(text)) return "unprintable";
  const isError = text.startsWith("#");
  if (isError || text.length > blocLimits.maxNameChars || blocNameKey(text) === "") return "bloc-name";
  return isDamagedName(text) && !storedNames.includes(text) ? "garbled" : undefined;
}

function moveUnit(id: string, row: SheetRow, from: Draft | undefined, to: Draft): void {
  if (from) {
    if (from.bloc.leader === id) from.leftBy = row;
    from.bloc = withoutRole(from.bloc, id);
    from.members.delete(id);
    from.changedBy = row;
  }
  to.members.add(id);
  to.changedBy = row;
}

const withoutRole = ({ deputy, ...bloc }: Cluster, id: string): Cluster => ({
  ...bloc,
  ...(deputy !== undefined && deputy !== id && { deputy }),
  ...(bloc.leader === id && { leader: bloc.allianceId ?? id }),
});

function applyRole(id: string, row: SheetRow, draft: Draft | undefined, report: Report): void {
  const role = parseRole(row.role);
  if (role === undefined) {
    // Without a bloc, the column may well hold the officer's job title.
    if (!isBlank(row.role) && !isBlank(row.bloc)) report(row, "role", "role");
  } else if (!draft) {
    if (role !== "member") report(row, "role", "role-outside");
  } else if (role !== "member" && draft.namedRoles.has(role)) {
    report(row, "role", "role-twice");
  } else {
    const next = { ...withoutRole(draft.bloc, id), ...(role !== "member" && { [role]: id }) };
    if (next.leader !== draft.bloc.leader || next.deputy !== draft.bloc.deputy) draft.changedBy = row;
    draft.bloc = next;
    draft.namedRoles.add(role);
  }
}

/** Validates a draft and returns the bloc to store, or undefined if the rows leave it unchanged. */
function finishDraft(
  { members, changedBy, leftBy, namedRoles, ...draft }: Draft,
  index: number,
  { blocs, lockedIds, places }: BlocYear,
  report: Report,
): Cluster | undefined {
  const bloc = { ...draft.bloc, members: [...members] };
  const before = blocs.find(({ id }) => id === bloc.id);
  const isUnchanged = before !== undefined && hasSameMembers(before, bloc);
  if (!changedBy || isUnchanged) return undefined;

  if (lockedIds.has(bloc.id)) {
    report(changedBy, "bloc", "bloc-voted");
    return bloc;
  }
  if (before && bloc.members.length === 0) return { ...before, dissolved: true };
  if (leftBy && !namedRoles.has("leader")) {
    report(leftBy, "bloc", "leader-left");
    return bloc;
  }

  const problem = index >= blocLimits.maxPerYear ? "bloc-many" : findSizeProblem(bloc.members.length, places);
  if (problem) report(changedBy, "bloc", problem);
  return bloc;
}
