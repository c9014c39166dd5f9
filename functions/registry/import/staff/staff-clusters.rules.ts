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

/** "Cụm thi đua số 01", "Cụm 1" and "1" have the same key. */
export const clusterNameKey = (name: string): string =>
  toSearchWords(name)
    .join(" ")
    .replace(/^(?:cum\b ?)?(?:thi dua\b ?)?(?:so )?0*/u, "");

type Stored = {
  readonly alliances: readonly Organisation[];
  readonly clusters: readonly Cluster[];
  /** A cluster keeps its id from year to year, because vote regulations name it. */
  readonly lastYearsClusters: readonly Cluster[];
};

type Plan = {
  readonly drafts: Cluster[];
  /** By cluster id, the cell at which an error about the whole cluster is shown. */
  readonly cells: Map<string, string>;
  readonly lines: ImportLine[];
  readonly wrong: CellError[];
  readonly nameOf: (allianceId: string | undefined) => string | undefined;
};

/** Returns the clusters that a staff list changes, each checked by the cluster form's rules. */
export function planStaffClusters(list: StaffList, stored: Stored, language: Language) {
  const plan: Plan = {
    drafts: stored.clusters.map((cluster) => ({ ...cluster })),
    cells: new Map(),
    lines: [],
    wrong: [],
    nameOf: (allianceId) => stored.alliances.find(({ id }) => id === allianceId)?.name,
  };
  addNamedClusters(list, stored, plan);
  const placed = list.placements.filter((placement) => placeAlliance(placement, plan));
  assignParts(placed, plan, language);

  const changes = plan.drafts.flatMap((cluster) => {
    const before = stored.clusters.find(({ id }) => id === cluster.id);
    const isRegrouped = before !== undefined && !hasSameMembers(before, cluster);
    const cell = plan.cells.get(cluster.id) ?? "";
    return before?.name === cluster.name && !isRegrouped ? [] : [{ cluster, cell, isRegrouped }];
  });
  const { errors } = staffMessages[language];
  for (const { cluster, cell } of changes) {
    const { id, year, name, members, leader, deputy } = cluster;
    const others = plan.drafts.filter((other) => other !== cluster);
    const form = clusterForm(language, { id, year, others, alliances: stored.alliances });
    const [error] = form.parse(toFormInput({ name, members, leader, deputy })).errors;
    if (!error) continue;
    const right = error.field === "leader" ? errors.leader : error.message;
    plan.wrong.push({ cell, found: name, right: members.length < 2 ? errors.members : right });
  }
  return { changes, lines: plan.lines, wrong: plan.wrong };
}

function findNamed(clusters: readonly Cluster[], name: string): Cluster | undefined {
  const isNamed = (record: { readonly name: string }) => clusterNameKey(record.name) === clusterNameKey(name);
  return clusters.find(isNamed) ?? clusters.find(({ formerly = [] }) => formerly.some(isNamed));
}

/** No form removes a cluster, so one that all its members leave takes the new name of most of them. */
function addNamedClusters({ year, placements }: StaffList, stored: Stored, plan: Plan): void {
  const { drafts } = plan;
  const named = placements.flatMap(({ allianceId, cluster }) => (cluster ? [{ allianceId, ...cluster }] : []));
  for (const draft of drafts) {
    const leaving = named.filter(({ allianceId }) => draft.members.includes(allianceId));
    if (leaving.length < draft.members.length || named.some(({ name }) => findNamed(drafts, name) === draft)) continue;
    const unknown = leaving.filter(({ name }) => !findNamed(drafts, name));
    const groups = [...Map.groupBy(unknown, ({ name }) => clusterNameKey(name)).values()];
    const heir = groups.toSorted((a, b) => b.length - a.length)[0]?.[0];
    if (!heir) continue;
    const [before, after] = [draft.name, toClusterName(heir.name)];
    plan.lines.push({
      kind: "renamed",
      cell: heir.cell,
      subject: before,
      fact: "name",
      before,
      after,
    });
    plan.cells.set(draft.id, heir.cell);
    draft.name = after;
  }
  for (const typed of named) {
    if (findNamed(drafts, typed.name)) continue;
    const name = toClusterName(typed.name);
    const free = stored.lastYearsClusters.filter(({ id }) => !drafts.some((one) => one.id === id));
    const id = findNamed(free, name)?.id ?? idForName(name, drafts);
    drafts.push({ id, name, year, members: [], leader: "" });
  }
}

const toClusterName = (text: string): string => (/^\d+$/u.test(text) ? `Cụm thi đua số ${Number(text)}` : text);

/** Returns false if the row is skipped, because somebody has taken the alliance out of that cluster. */
function placeAlliance({ allianceId, cluster }: StaffList["placements"][number], plan: Plan): boolean {
  const target = cluster && findNamed(plan.drafts, cluster.name);
  if (!target) return true;
  const from = plan.drafts.find((other) => other !== target && other.members.includes(allianceId));
  if (!from && target.members.includes(allianceId)) return true;

  const { cell } = cluster;
  const line = {
    cell,
    subject: plan.nameOf(allianceId) ?? "",
    fact: "cluster",
    before: from?.name,
  } as const;
  if (hasLostPart(target, "member", allianceId)) {
    plan.lines.push({ ...line, kind: "replaced-value" });
    return false;
  }

  if (from) {
    from.members = from.members.filter((id) => id !== allianceId);
    if (from.deputy === allianceId) delete from.deputy;
    plan.cells.set(from.id, cell);
  }

  target.members = [...new Set([...target.members, allianceId])];
  plan.cells.set(target.id, cell);
  plan.lines.push({ ...line, kind: "corrected", after: target.name });
  return true;
}

function assignParts(placements: StaffList["placements"], plan: Plan, language: Language): void {
  const { errors } = staffMessages[language];
  const assigned = new Set<string>();
  for (const { allianceId, part } of placements) {
    if (!part) continue;
    const { name: fact, cell } = part;
    const alliance = plan.nameOf(allianceId) ?? "";
    const draft = plan.drafts.find(({ members }) => members.includes(allianceId));
    if (!draft || assigned.has(`${draft.id} ${fact}`)) {
      plan.wrong.push({
        cell,
        found: alliance,
        right: draft ? errors.partTwice : errors.noCluster,
      });
      continue;
    }
    assigned.add(`${draft.id} ${fact}`);
    if (draft[fact] === allianceId) continue;
    const line = { cell, subject: draft.name, fact, before: plan.nameOf(draft[fact]) };
    if (hasLostPart(draft, fact, allianceId)) {
      plan.lines.push({ ...line, kind: "replaced-value" });
      continue;
    }
    if (draft.deputy === allianceId) delete draft.deputy;
    draft[fact] = allianceId;
    plan.cells.set(draft.id, cell);
    plan.lines.push({ ...line, kind: "corrected", after: alliance });
  }
}
