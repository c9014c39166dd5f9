import { byId } from "../../chooser.ts";
import type { Move } from "../../moves/step.ts";
import { currentOrganisations, groupOf, unitsOf } from "../../world/directory.ts";
import type { World } from "../../world/world.ts";
import { administrator, desk, send, uploadScale, visit } from "../scenes.ts";
import { listWaiting } from "../waiting.ts";
import { approval, type Disturbances } from "./target.ts";

/** Tries each bloc of a province, because one that has voted takes no new member. */
const joinAnyBloc = (world: World, unitId: string, allianceId: string): Move[] =>
  world.records
    .all("cluster")
    .filter((bloc) => bloc.allianceId === allianceId && bloc.year === world.year && !bloc.dissolved)
    .filter(({ members }) => !members.includes(unitId))
    .map(({ id, members }) =>
      send(`reviewer@${allianceId}`, `/blocs/${world.year}/${id}`, {
        added: [world.records.find("organisation", unitId)?.name ?? ""],
        members,
      }),
    );

export const ofRegistry: Disturbances = {
  "move a unit to another bloc": [
    12,
    ({ world, chooser, unitId, allianceId, reviewer, nomination }) => {
      const own = groupOf(world, unitId);
      const votes = [...world.records.all("session"), ...world.records.all("meeting")];
      // A bloc that has voted refuses the move, so that is seldom tried.
      const hasVoted = votes.some(({ clusterId }) => clusterId === own?.id);
      if (nomination?.award !== "FLAG_PROVINCE" || (hasVoted && chooser.chance("voted", 0.85))) return false;
      const members = own?.members.filter((id) => id !== unitId) ?? [];
      const joins = chooser.order("bloc", joinAnyBloc(world, unitId, allianceId)).slice(0, 2);
      const leaves = own ? [send(reviewer, `/blocs/${world.year}/${own.id}`, { members })] : [];
      return joins.length > 0 && [...leaves, ...joins];
    },
  ],
  "change a group's leader": [
    2,
    ({ world, chooser, isProvincial, unitId, allianceId, organiser }) => {
      const group = groupOf(world, isProvincial ? unitId : allianceId);
      const others = group?.members.filter((id) => id !== group.leader) ?? [];
      const path = `${isProvincial ? "/blocs" : "/registry/clusters"}/${world.year}/${group?.id}`;
      const leader = chooser.order("leader", others).slice(0, 1);
      return group && [send(organiser, path, { leader, deputy: [""] }), approval];
    },
  ],
  "enter a regulation": [1, ({ isProvincial }) => !isProvincial && [send(desk, "/registry/regulations/new"), approval]],
  "replace a scale": [
    2,
    (aim) => {
      const group = groupOf(aim.world, aim.isProvincial ? aim.unitId : aim.allianceId);
      return group && [uploadScale(aim.world, aim.organiser, group.id)];
    },
  ],
  "upload a staff list": [1.5, () => [send(administrator, "/registry/sheet", { file: [] }), approval]],
  "upload a list of units": [1, ({ reviewer }) => [send(reviewer, "/registry/sheet", { file: [] })]],
  "rename a unit": [
    4,
    ({ world, unitId, reviewer, chooser }) => [
      send(reviewer, `/registry/organisations/${unitId}`, {
        name: chooser.chance("known name", 0.5)
          ? [chooser.pick("namesake", unitsOf(world, unitId), byId)?.name ?? ""]
          : [`HTX Đổi Tên ${chooser.integer("name", 1, 999)}`],
      }),
    ],
  ],
  "make a province a city": [
    1,
    ({ world, allianceId }) => [
      send(desk, `/registry/organisations/${allianceId}`, {
        name: [`Liên minh HTX thành phố ${world.records.find("organisation", allianceId)?.province}`],
      }),
    ],
  ],
  "merge units": [
    2,
    ({ world, chooser, unitId, reviewer, day }) => {
      const busy = listWaiting(world).flatMap(({ kind, unitIds }) => (kind === "nomination" ? unitIds : []));
      // Most can go wrong for a unit whose dossier is under way. Its form then asks for a tick, which the retry gives.
      const weigh = ({ id }: { id: string }) => (id === unitId ? 100 : 1) * (busy.includes(id) ? 20 : 1);
      const [ending, heir] = chooser.order("units", unitsOf(world, unitId), byId, weigh);
      const fields = {
        until: day(chooser.integer("until", -1, 0)),
        heir: [chooser.chance("dissolved", 0.3) ? "" : (heir?.name ?? "")],
      };
      return ending && [send(reviewer, `/registry/organisations/${ending.id}`, fields)];
    },
  ],
  "merge provinces": [
    1.2,
    ({ world, chooser, allianceId, day }) => {
      const others = currentOrganisations(world).filter(
        ({ id, kind }) => kind === "provincial-alliance" && id !== allianceId,
      );
      // The province with units and seasons of its own has most to collide with.
      const other = chooser.pick("other", others, byId, ({ id }) => unitsOf(world, id).length ** 2);
      const members = [allianceId, other?.id ?? ""];
      const fields = {
        members,
        lead: [chooser.pick("lead", members)!],
        name: [`Liên minh HTX tỉnh Hợp Nhất ${others.length}`],
        province: [`Hợp Nhất ${others.length}`],
        from: day(1),
      };
      // A cluster of three cannot vote, so most runs keep four.
      const minOthers = chooser.chance("small cluster", 0.2) ? 3 : 4;
      const undo = visit(administrator, "/registry/mergers/new", {
        goal: "/registry/mergers/{alliance}",
      });
      return (
        others.length >= minOthers && [
          send(administrator, "/registry/mergers/new", fields),
          approval,
          ...(chooser.chance("undone", 0.2) ? [undo, approval] : []),
          { move: "wait", hours: 26 },
        ]
      );
    },
  ],
  "open a second season": [
    1.5,
    (aim) => [
      send(aim.organiser, aim.isProvincial ? "/province/seasons" : "/registry/seasons/new", {
        name: [`Đợt xét bổ sung ${aim.chooser.integer("name", 1, 999)}`],
        kind: [aim.chooser.pick("kind", ["annual", "thematic"])!],
        year: [String(aim.world.year)],
        opens: aim.day(0),
        closes: aim.day(30),
        flags: ["1"],
        pledge: ["optional"],
      }),
    ],
  ],
};
