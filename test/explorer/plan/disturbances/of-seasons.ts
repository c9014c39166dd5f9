import { toLocalDate } from "#schemas/values/dates.ts";
import { listFiledDecisions } from "../../moves/papers.ts";
import { administrator, desk, send } from "../scenes.ts";
import type { Aim, Disturbances } from "./target.ts";

const findSeason = ({ world, waiting }: Aim) => world.records.find("season", waiting.seasonId);

const editPath = ({ waiting, isProvincial }: Aim): string =>
  `${isProvincial ? "/province" : "/registry"}/seasons/${waiting.seasonId}`;

const reason = ["Sửa theo đề nghị của các đơn vị (mẫu)."];

export const ofSeasons: Disturbances = {
  "untick a draft's award": [
    6,
    (aim) => {
      const { waiting, nomination, organiser, chooser } = aim;
      const season = findSeason(aim);
      if (waiting.kind !== "draft" || !season) return false;
      const offer = (awards: readonly string[]) => send(organiser, editPath(aim), { awards: [...awards], reason });
      const untick = offer(season.awards.filter((award) => award !== nomination?.award));
      // Later scenes need the award, so it is seldom left out for good.
      return chooser.chance("for good", 0.1) ? [untick] : [untick, { move: "wait", hours: 2 }, offer(season.awards)];
    },
  ],
  "move a season's last day": [
    2,
    (aim) => {
      const { chooser, organiser, day } = aim;
      const fields = { closes: day(chooser.integer("closes", 20, 90)), reason };
      // The desk may also change a province's dates.
      const byDesk = send(desk, `/registry/seasons/${aim.waiting.seasonId}`, fields);
      return findSeason(aim) && [chooser.chance("desk", 0.3) ? byDesk : send(organiser, editPath(aim), fields)];
    },
  ],
  "enter, move and clear the council's day": [
    // Few waiting records are national, so a usual weight left whole runs without a day.
    20,
    (aim) => {
      const { chooser, isProvincial, day } = aim;
      if (isProvincial || !findSeason(aim)) return false;

      const days = [day(chooser.integer("entered", 30, 60)), day(chooser.integer("moved", 0, 60)), [""]];
      // Half of the time the day stays, so that later episodes meet it.
      return (chooser.chance("stays", 0.5) ? days.slice(0, -1) : days).flatMap((councilMeets) => [
        send(desk, editPath(aim), { councilMeets, reason }),
        { move: "wait", hours: 2 } as const,
      ]);
    },
  ],
  "change a season's flags": [
    1,
    (aim) =>
      findSeason(aim) && [
        send(aim.organiser, editPath(aim), { flags: [String(aim.chooser.integer("flags", 1, 3))], reason }),
      ],
  ],
  "enter a deadline's day as off": [
    3,
    ({ world, nomination }) => {
      const day = nomination?.due === undefined ? "" : toLocalDate(nomination.due);
      const fields = { date: [day], notice: ["Thông báo 1/TB-BNV (mẫu)"] };
      return day >= world.today() && [send(administrator, "/registry/days-off", fields), { move: "wait", hours: 2 }];
    },
  ],
  "change a deadline": [
    4,
    ({ chooser, nomination, day }) => {
      const stagesLeft = nomination?.route.slice(nomination.current).map(({ name }) => name) ?? [];
      const wait = chooser.pick("wait", [...stagesLeft, "revision"])!;
      const fields = { workingDays: [chooser.pick("days", ["2", "3", "15", "30"])!], from: day(1), note: reason };
      return [send(administrator, `/registry/law/deadline/${wait}`, fields), { move: "wait", hours: 24 }];
    },
  ],
  "replace a signed copy": [8, ({ world }) => listFiledDecisions(world).length > 0 && [{ move: "replace-paper" }]],
};
