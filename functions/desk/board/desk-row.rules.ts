import { stageOf } from "../../../schemas/catalogue/stages.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Stall, StallKind } from "../../../schemas/stage.ts";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import { lacksCluster } from "../../../schemas/rules/cluster.rules.ts";
import type { DeskRow } from "../desk.rules.ts";
import { deskWords } from "./desk.messages.ts";
import { stallWords } from "./stalls.messages.ts";

/** Where a nomination stands, in words. */
export const stageTitle = ({ nomination }: DeskRow, language: Language): string => {
  const stage = nomination.route[nomination.current];
  const title = stage ? stageOf(stage.name).title[language] : "";
  return nomination.state === "returned" ? deskWords[language].returnedFrom(title) : title;
};

/** What the row tells by itself, even before the sweep has seen it. */
const isToldBeside: ReadonlySet<StallKind> = new Set([
  "no-cluster",
  "recused",
  "unreached",
  "vacant",
]);

/** Why the sweep found that a nomination does not move. */
export const reasonOf = ({ kind, names, why }: Stall, language: Language): string => {
  const words = stallWords[language];
  return why === undefined ? words.kinds[kind](names.join(", ")) : words.undecided[why];
};

/** Since when that holds. */
export const sinceWhen = ({ since }: Stall, language: Language): string =>
  stallWords[language].since(shortDate(dayOf(since)));

/** Why a nomination will not move by itself. */
export const troublesOf = (row: DeskRow, language: Language): readonly string[] => {
  const { nomination, holder, unreached, nobodyMayReview, stall } = row;
  const words = deskWords[language];
  return [
    ...unreached.map(({ name, mail }) =>
      (mail === "bounced" ? words.bounced : words.notSent)(name),
    ),
    ...(lacksCluster(nomination) ? [words.noCluster] : []),
    ...(nobodyMayReview && holder.people.length > 0 ? [words.recused] : []),
    ...(stall && !isToldBeside.has(stall.kind)
      ? [`${reasonOf(stall, language)} ${sinceWhen(stall, language)}`]
      : []),
  ];
};
