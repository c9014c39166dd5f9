import { getStageRule } from "../../../schemas/catalogue/stages.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Stall, StallKind } from "../../../schemas/stage.ts";
import { toLocalDate, formatShortDate } from "../../../schemas/values/dates.ts";
import { lacksCluster } from "../../../schemas/rules/cluster.rules.ts";
import type { DeskRow } from "../desk.rules.ts";
import { deskMessages } from "./desk.messages.ts";
import { stallMessages } from "./stalls.messages.ts";

/** Returns the localised title of a row's current stage, noting if the nomination was returned. */
export const stageTitle = ({ nomination }: DeskRow, language: Language): string => {
  const stage = nomination.route[nomination.current];
  const title = stage ? getStageRule(stage.name).title[language] : "";
  return nomination.state === "returned" ? deskMessages[language].returnedFrom(title) : title;
};

/** Stall kinds that a row detects from its own data, so the sweep's finding would repeat them. */
const kindsShownByRow: ReadonlySet<StallKind> = new Set([
  "no-cluster",
  "recused",
  "unreached",
  "vacant",
]);

/** Returns the localised reason why a nomination has stalled. */
export const formatStallReason = ({ kind, names, why }: Stall, language: Language): string => {
  const messages = stallMessages[language];
  return why === undefined ? messages.kinds[kind](names.join(", ")) : messages.undecided[why];
};

/** Returns the localised "since <date>" text of a stall. */
export const formatStallSince = ({ since }: Stall, language: Language): string =>
  stallMessages[language].since(formatShortDate(toLocalDate(since)));

/** Returns localised descriptions of the problems that block a row's nomination. */
export const describeRowProblems = (row: DeskRow, language: Language): readonly string[] => {
  const { nomination, holder, unreached, allRecused, stall } = row;
  const messages = deskMessages[language];
  return [
    ...unreached.map(({ name, mail }) =>
      (mail === "bounced" ? messages.bounced : messages.notSent)(name),
    ),
    ...(lacksCluster(nomination) ? [messages.noCluster] : []),
    ...(allRecused && holder.people.length > 0 ? [messages.recused] : []),
    ...(stall && !kindsShownByRow.has(stall.kind)
      ? [`${formatStallReason(stall, language)} ${formatStallSince(stall, language)}`]
      : []),
  ];
};
