import { formatShortDate } from "../../../schemas/values/dates.ts";
import { byId, type Chooser } from "../chooser.ts";
import { inventAddress } from "../forms/answers.ts";
import type { Move } from "../moves/step.ts";
import {
  allianceOf,
  currentOrganisations,
  currentRoles,
  findPerson,
  groupOf,
  unitsOf,
} from "../world/directory.ts";
import { national, year } from "../world/registry.ts";
import { routeOf } from "../world/routes.ts";
import type { World } from "../world/world.ts";
import { administrator, desk, task, uploadScale, visit } from "./scenes.ts";
import { listWaiting, type Waiting } from "./waiting.ts";

/** The surroundings of one waiting record. */
export function aimAt(world: World, chooser: Chooser, waiting: Waiting) {
  const unitId = chooser.pick("unit", waiting.unitIds) ?? "";
  const allianceId = allianceOf(world, unitId)?.id ?? "";
  const [officer, reviewer] = [`officer@${unitId}`, `reviewer@${allianceId}`];
  const who = chooser.chance("holder", 0.8)
    ? chooser.pick("holders", waiting.holders)
    : chooser.pick("others", [officer, reviewer]);
  const person = findPerson(world, who);
  const seat = currentRoles(world).find(({ personId }) => personId === person?.id);
  const nomination = world.records.find(
    "nomination",
    chooser.pick("nomination", waiting.nominationIds),
  );
  const isProvincial = world.records.find("season", waiting.seasonId)?.allianceId !== undefined;
  const day = (days: number) => [formatShortDate(world.today(days))];
  return {
    world,
    chooser,
    waiting,
    unitId,
    allianceId,
    reviewer,
    seat,
    nomination,
    isProvincial,
    day,
  };
}
type Aim = ReturnType<typeof aimAt>;

/** Opens a page and sends the form that posts to it. */
const send = (who: string | undefined, path: string, fields: Record<string, string[]> = {}) =>
  visit(who, path, { goal: routeOf(path, "POST"), fields });

const approval: Move = { move: "email", link: "/seat/{link}", isDutiful: true };
const taskKinds: Partial<Record<Waiting["kind"], string>> = {
  nomination: "review",
  session: "ballot",
  meeting: "blocMeeting",
  decision: "sign",
  "earlier award": "earlierAward",
};

/** A change of a seat is usually approved, and its holder then continues the work. */
function withLikelyApproval({ chooser, waiting, seat }: Aim, move: Move, prefix = ""): Move[] {
  if (!chooser.chance("approved", 0.85)) return [move];
  const kind = taskKinds[waiting.kind];
  const who = `${prefix}${seat?.role}@${seat?.organisationId}`;
  return [move, approval, ...(kind === undefined ? [] : [task(who, kind)])];
}

/** The province's reviewer keeps its units' officers, and an administrator everybody else. */
const keeperOf = ({ world, seat }: Aim) =>
  seat?.role === "officer" && seat.organisationId !== national
    ? `reviewer@${allianceOf(world, seat.organisationId)?.id}`
    : administrator;

const organiserOf = ({ isProvincial, reviewer }: Aim) => (isProvincial ? reviewer : desk);

const reviewRoute = "/review/{link}/{nomination}/{seen}";
const isInReview = ({ state }: Waiting) => /province-review|appraisal/.test(state);

/** Each has its weight, and returns nothing where it does not apply. */
export const disturbances: Record<string, [number, (aim: Aim) => Move[] | false | undefined]> = {
  withdraw: [
    9,
    ({ nomination }) =>
      nomination && [
        send(`officer@${nomination.ownerId}`, `/nominations/${nomination.id}/withdraw`),
      ],
  ],
  "ask the unit or an office": [
    6,
    ({ waiting }) =>
      isInReview(waiting) && [
        task(waiting.holders[0]!, "review", { goal: `${reviewRoute}/questions`, sending: "once" }),
      ],
  ],
  return: [
    12,
    ({ waiting }) =>
      isInReview(waiting) && [
        task(waiting.holders[0]!, "review", {
          goal: reviewRoute,
          fields: { answer: ["return"], "fix-text": ["yes"], "why-text": ["Xin bổ sung số liệu."] },
          sending: "once",
        }),
      ],
  ],
  object: [
    4,
    ({ nomination }) =>
      nomination?.published && [
        send(undefined, `/nominees/${nomination.id}`, {
          what: ["Số liệu trong báo cáo không đúng với thực tế."],
        }),
      ],
  ],
  "freeze or lift": [
    2,
    ({ nomination }) =>
      nomination?.state === "in-stage" && [send(desk, `/desk/nominations/${nomination.id}/freeze`)],
  ],
  reassign: [
    4,
    ({ waiting, nomination }) =>
      isInReview(waiting) &&
      nomination && [send(desk, `/desk/nominations/${nomination.id}/reassign`)],
  ],
  "correct an address": [
    5,
    (aim) =>
      aim.seat &&
      withLikelyApproval(
        aim,
        send(keeperOf(aim), `/registry/people/${aim.seat.personId}`, {
          email: [inventAddress(aim.chooser)],
        }),
      ),
  ],
  "hand over a seat": [
    3,
    (aim) =>
      aim.seat &&
      withLikelyApproval(
        aim,
        send(administrator, `/registry/roles/${aim.seat.organisationId}/${aim.seat.role}`, {
          from: [aim.seat.personId],
        }),
      ),
  ],
  "end a seat": [
    2,
    (aim) =>
      aim.seat &&
      withLikelyApproval(
        aim,
        send(keeperOf(aim), `/registry/roles/${aim.seat.organisationId}/${aim.seat.role}/end`, {
          from: [aim.seat.personId],
        }),
      ),
  ],
  "erase contact data": [
    2,
    (aim) => {
      const { seat } = aim;
      const person = findPerson(aim.world, seat?.personId);
      const path = "/registry/personal-data";
      // Without the handover, or its approval, the erasure must be refused.
      const handOver =
        aim.chooser.chance("handed over", 0.8) && disturbances["hand over a seat"]![1](aim);
      return (
        person && [
          ...(Array.isArray(handOver) ? handOver : []),
          visit(administrator, path, {
            goal: path,
            fields: { who: [person.email], unit: [""], consent: ["yes"] },
            confirmedBy: "consent",
          }),
        ]
      );
    },
  ],
  "name a stand-in": [
    5,
    (aim) =>
      aim.seat &&
      withLikelyApproval(
        aim,
        send(aim.seat.personId, "/stand-in", { from: aim.day(0) }),
        "stand-in ",
      ),
  ],
  "move a unit to another bloc": [
    3,
    ({ world, chooser, unitId, allianceId, reviewer }) => {
      const others = world.records
        .all("cluster")
        .filter((bloc) => bloc.allianceId === allianceId && !bloc.members.includes(unitId));
      const bloc = chooser.pick("bloc", others, byId);
      const added = [world.records.find("organisation", unitId)?.name ?? ""];
      return bloc && [send(reviewer, `/blocs/${bloc.year}/${bloc.id}`, { added })];
    },
  ],
  "replace a scale": [
    2,
    (aim) => {
      const group = groupOf(aim.world, aim.isProvincial ? aim.unitId : aim.allianceId);
      return group && [uploadScale(organiserOf(aim), group.id)];
    },
  ],
  "rename a unit": [
    1,
    ({ unitId, reviewer, chooser }) => [
      send(reviewer, `/registry/organisations/${unitId}`, {
        name: [`HTX Đổi Tên ${chooser.integer("name", 1, 999)}`],
      }),
    ],
  ],
  "merge units": [
    2,
    ({ world, chooser, unitId, reviewer, day }) => {
      // A unit cannot end while one of its dossiers is under way.
      const busy = listWaiting(world).flatMap(({ kind, unitIds }) =>
        kind === "nomination" ? unitIds : [],
      );
      const units = chooser.order("units", unitsOf(world, unitId), byId, ({ id }) =>
        id === unitId ? 100 : 1,
      );
      const ending = units.find(({ id }) => !busy.includes(id));
      const heir = units.find((unit) => unit !== ending);
      const fields = { until: day(chooser.integer("until", -1, 0)), heir: [heir?.name ?? ""] };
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
      return (
        others.length > 2 && [
          send(administrator, "/registry/mergers/new", fields),
          approval,
          { move: "wait", hours: 26 },
        ]
      );
    },
  ],
  "open a second season": [
    1.5,
    (aim) => [
      send(organiserOf(aim), aim.isProvincial ? "/province/seasons" : "/registry/seasons/new", {
        name: [`Đợt xét bổ sung ${aim.chooser.integer("name", 1, 999)}`],
        kind: [aim.chooser.pick("kind", ["annual", "thematic"])!],
        year: [String(year)],
        opens: aim.day(0),
        closes: aim.day(30),
        flags: ["1"],
        pledge: ["optional"],
      }),
    ],
  ],
  "manage a session": [
    8,
    (aim) => {
      const act = aim.chooser.pick("act", [
        "extend",
        "extend",
        "remind",
        "close",
        "cancel",
        "meeting",
      ]);
      return (
        aim.waiting.kind === "session" && [
          send(organiserOf(aim), `/sessions/${aim.waiting.id}/${act}`),
        ]
      );
    },
  ],
  "cancel a decision": [
    4,
    ({ waiting }) => waiting.kind === "decision" && [send(desk, `/decisions/${waiting.id}/cancel`)],
  ],
  "write the report and ask the head": [
    5,
    ({ waiting: { kind, id }, unitId }) =>
      kind === "draft" && [
        send(`officer@${unitId}`, `/nominations/${id}/details`),
        send(`officer@${unitId}`, `/nominations/${id}/report`),
      ],
  ],
  "edit the pages of a dossier": [
    8,
    ({ waiting, unitId }) =>
      (waiting.kind === "draft" || waiting.state.endsWith("returned")) && [
        visit(`officer@${unitId}`, `/nominations/${waiting.id}/files`, { isDutiful: false }),
        send(`officer@${unitId}`, `/nominations/${waiting.id}/files`),
        { move: "submit", nomination: waiting.id },
      ],
  ],
};
