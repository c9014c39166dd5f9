import { toFormInput } from "#functions/platform/forms/form.rules.ts";
import type { CellError } from "#schemas/documents/table.ts";
import type { Language } from "#schemas/primitives.ts";
import type { ImportLine } from "#schemas/registry/registry-sheet.ts";
import type { Cluster, Organisation } from "#schemas/registry/registry.ts";
import type { StaffList } from "#schemas/registry/staff-list.ts";
import { hasLostPart } from "#schemas/rules/registry/replaced-facts.rules.ts";
import { idForName, toSearchWords } from "#schemas/values/normalise-text.ts";
import { hasSameMembers } from "../../blocs/bloc.rules.ts";
import { clusterForm } from "../../clusters/cluster.rules.ts";
import { staffMessages } from "./staff.messages.ts";

const minMembers = 2;

type StoredClusters = {
  readonly alliances: readonly Organisation[];
  readonly clusters: readonly Cluster[];
  readonly lastYearsClusters: readonly Cluster[];
};

/** What a staff list says about one alliance: its cluster, and whether it is the leader or the deputy. */
type Placement = StaffList["placements"][number];

/** A cluster's name as the list spells it for one alliance. */
type ListedName = { readonly allianceId: string; readonly name: string; readonly cell: string };

/** The year's clusters while the list is applied to them. Each step of `planStaffClusters` changes it in place. */
type Plan = {
  readonly alliances: readonly Organisation[];
  readonly drafts: Cluster[];
  /** By cluster id, the last cell that changed the cluster. An error about the whole cluster is shown there. */
  readonly changedAt: Map<string, string>;
  readonly previewLines: ImportLine[];
};

export type ClusterChange = {
  readonly cluster: Cluster;
  readonly cell: string;
  /** A stored cluster gets other members, or another leader or deputy. */
  readonly isRegrouped: boolean;
};

/** Returns the clusters that a staff list changes, each checked by the cluster form's rules. */
export function planStaffClusters(list: StaffList, stored: StoredClusters, language: Language) {
  const plan: Plan = {
    alliances: stored.alliances,
    drafts: stored.clusters.map((cluster) => ({ ...cluster })),
    changedAt: new Map(),
    previewLines: [],
  };

  const names = list.placements.flatMap(({ allianceId, cluster }) => (cluster ? [{ allianceId, ...cluster }] : []));
  renameAbandonedClusters(plan, names);
  addNewClusters(plan, names, list.year, stored.lastYearsClusters);

  const accepted = placeAlliances(plan, list.placements);
  const leadershipErrors = assignLeadership(plan, accepted, language);

  const changes = listChanges(plan, stored.clusters);
  const clusterErrors = changes.flatMap((change) => validateChange(plan, change, language) ?? []);
  return { changes, lines: plan.previewLines, wrong: [...leadershipErrors, ...clusterErrors] };
}

/** No form removes a cluster, so one that all its members leave takes the new name that most of them have. */
function renameAbandonedClusters(plan: Plan, names: readonly ListedName[]): void {
  for (const draft of plan.drafts) {
    const namesOfMembers = names.filter(({ allianceId }) => draft.members.includes(allianceId));
    const hasUnlistedMember = namesOfMembers.length < draft.members.length;
    const isStillNamed = names.some(({ name }) => findByName(plan.drafts, name) === draft);
    if (hasUnlistedMember || isStillNamed) continue;

    const newNames = namesOfMembers.filter(({ name }) => !findByName(plan.drafts, name));
    const commonest = findCommonestName(newNames);
    if (commonest) renameCluster(plan, draft, commonest);
  }
}

function findCommonestName(names: readonly ListedName[]): ListedName | undefined {
  const groups = Map.groupBy(names, ({ name }) => clusterNameKey(name));
  const [largest] = [...groups.values()].toSorted((a, b) => b.length - a.length);
  return largest?.[0];
}

function renameCluster(plan: Plan, draft: Cluster, { name, cell }: ListedName): void {
  const before = draft.name;
  draft.name = toClusterName(name);
  plan.changedAt.set(draft.id, cell);
  plan.previewLines.push({ kind: "renamed", cell, subject: before, fact: "name", before, after: draft.name });
}

/** A cluster keeps last year's id, because vote regulations refer to it. */
function addNewClusters(
  { drafts }: Plan,
  names: readonly ListedName[],
  year: number,
  lastYearsClusters: readonly Cluster[],
): void {
  for (const listed of names) {
    if (findByName(drafts, listed.name)) continue;

    const name = toClusterName(listed.name);
    const withUnusedId = lastYearsClusters.filter(({ id }) => !drafts.some((draft) => draft.id === id));
    const id = findByName(withUnusedId, name)?.id ?? idForName(name, drafts);
    drafts.push({ id, name, year, members: [], leader: "" });
  }
}

/** Moves each alliance into its listed cluster, and returns the placements that are not outdated. */
function placeAlliances(plan: Plan, placements: readonly Placement[]): Placement[] {
  const accepted: Placement[] = [];
  for (const placement of placements) {
    const outcome = placeAlliance(plan, placement);
    if (outcome !== "outdated") accepted.push(placement);
  }
  return accepted;
}

/** A placement is outdated if somebody has already taken the alliance out of that cluster. */
function placeAlliance(plan: Plan, { allianceId, cluster }: Placement): "moved" | "outdated" | "unchanged" {
  const target = cluster && findByName(plan.drafts, cluster.name);
  if (!target) return "unchanged";
  const source = plan.drafts.find((draft) => draft !== target && draft.members.includes(allianceId));
  if (!source && target.members.includes(allianceId)) return "unchanged";

  const { cell } = cluster;
  const subject = findAllianceName(plan, allianceId) ?? "";
  const line = { cell, subject, fact: "cluster", before: source?.name } as const;
  if (hasLostPart(target, "member", allianceId)) {
    plan.previewLines.push({ ...line, kind: "replaced-value" });
    return "outdated";
  }

  if (source) {
    source.members = source.members.filter((id) => id !== allianceId);
    if (source.deputy === allianceId) delete source.deputy;
    plan.changedAt.set(source.id, cell);
  }

  target.members = [...new Set([...target.members, allianceId])];
  plan.changedAt.set(target.id, cell);
  plan.previewLines.push({ ...line, kind: "corrected", after: target.name });
  return "moved";
}

/** Sets the listed leaders and deputies. Each must be in a cluster, and a cluster has only one of each. */
function assignLeadership(plan: Plan, placements: readonly Placement[], language: Language): CellError[] {
  const { errors } = staffMessages[language];
  const cellErrors: CellError[] = [];
  const filledPosts = new Set<string>();

  for (const { allianceId, part } of placements) {
    if (!part) continue;
    const errorCell = { cell: part.cell, found: findAllianceName(plan, allianceId) ?? "" };
    const draft = plan.drafts.find(({ members }) => members.includes(allianceId));

    if (!draft) {
      cellErrors.push({ ...errorCell, right: errors.noCluster });
    } else if (filledPosts.has(`${draft.id} ${part.name}`)) {
      cellErrors.push({ ...errorCell, right: errors.partTwice });
    } else {
      filledPosts.add(`${draft.id} ${part.name}`);
      fillPost(plan, draft, part, allianceId);
    }
  }
  return cellErrors;
}

/** Makes an alliance the cluster's leader or deputy, unless somebody has already replaced it in that post. */
function fillPost(
  plan: Plan,
  draft: Cluster,
  { name: post, cell }: NonNullable<Placement["part"]>,
  allianceId: string,
): void {
  if (draft[post] === allianceId) return;

  const line = { cell, subject: draft.name, fact: post, before: findAllianceName(plan, draft[post]) };
  if (hasLostPart(draft, post, allianceId)) {
    plan.previewLines.push({ ...line, kind: "replaced-value" });
    return;
  }

  if (draft.deputy === allianceId) delete draft.deputy;
  draft[post] = allianceId;
  plan.changedAt.set(draft.id, cell);
  plan.previewLines.push({ ...line, kind: "corrected", after: findAllianceName(plan, allianceId) ?? "" });
}

function listChanges({ drafts, changedAt }: Plan, storedClusters: readonly Cluster[]): ClusterChange[] {
  return drafts.flatMap((cluster) => {
    const before = storedClusters.find(({ id }) => id === cluster.id);
    const isRegrouped = before !== undefined && !hasSameMembers(before, cluster);
    const isUnchanged = before?.name === cluster.name && !isRegrouped;
    return isUnchanged ? [] : [{ cluster, cell: changedAt.get(cluster.id) ?? "", isRegrouped }];
  });
}

/** Returns the cluster form's first error. Those about members and the leader are reworded for a spreadsheet. */
function validateChange(
  { drafts, alliances }: Plan,
  { cluster, cell }: ClusterChange,
  language: Language,
): CellError | undefined {
  const { id, year, name, members, leader, deputy } = cluster;
  const others = drafts.filter((draft) => draft !== cluster);
  const form = clusterForm(language, { id, year, others, alliances });
  const [error] = form.parse(toFormInput({ name, members, leader, deputy })).errors;
  if (!error) return undefined;

  const { errors } = staffMessages[language];
  if (members.length < minMembers) return { cell, found: name, right: errors.members };
  return { cell, found: name, right: error.field === "leader" ? errors.leader : error.message };
}

const findAllianceName = ({ alliances }: Plan, allianceId: string | undefined): string | undefined =>
  alliances.find(({ id }) => id === allianceId)?.name;

/** An old list may use a cluster's former name. A present name takes precedence. */
function findByName(clusters: readonly Cluster[], name: string): Cluster | undefined {
  const hasName = (record: { readonly name: string }) => clusterNameKey(record.name) === clusterNameKey(name);
  return clusters.find(hasName) ?? clusters.find(({ formerly = [] }) => formerly.some(hasName));
}

/** "Cụm thi đua số 01", "Cụm 1" and "1" have the same key. */
export const clusterNameKey = (name: string): string =>
  toSearchWords(name)
    .join(" ")
    .replace(/^(?:cum\b ?)?(?:thi dua\b ?)?(?:so )?0*/u, "");

const toClusterName = (text: string): string => (/^\d+$/u.test(text) ? `Cụm thi đua số ${Number(text)}` : text);
