import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { slots } from "../../../schemas/catalogue/slots.ts";
import { stageOf } from "../../../schemas/catalogue/stages.ts";
import { dayInWords } from "../../../schemas/values/dates.ts";
import { inPapers, lastDayOf } from "./period.rules.ts";
import {
  allOf,
  type Granted,
  type GrantedAward,
  type GrantedSeason,
  grantedIn,
  type Results,
  type StageResult,
} from "./results.rules.ts";

/**
 * The results sentence by sentence, as the Alliance's reports put them (report of 18/6/2021, section II.2); the first
 * is a paragraph, the others are items below it, marked as there.
 */
export const writtenOut = (results: Results): string[] => {
  const { period, asOf, all, seasons, stages } = results;
  const running = asOf < lastDayOf(period);
  const until = running ? ` (tính đến ${dayInWords(asOf)})` : "";
  const opening = `Trong ${inPapers(period)}${until}, Liên minh Hợp tác xã Việt Nam`;
  const dossiers = [...returns(results), ...paces(stages)];
  if (allOf(all) === 0) {
    return [`${opening} ${running ? "chưa" : "không"} có quyết định khen thưởng nào.`, ...dossiers];
  }
  const adHoc = grantedIn(seasons.filter(({ kind }) => kind === "ad-hoc"));
  return [
    `${opening} đã khen thưởng ${recipients(all)}; ${share(results)}.`,
    "- Ban Tổ chức cán bộ đã thẩm định, làm thủ tục trình Hội đồng Thi đua - Khen thưởng Liên minh Hợp tác xã Việt Nam và Chủ tịch Liên minh Hợp tác xã Việt Nam khen thưởng cho các tập thể, cá nhân trong hệ thống Liên minh Hợp tác xã Việt Nam:",
    ...seasons.map((season, at) => `+ ${grants(season)}${at === seasons.length - 1 ? "." : ";"}`),
    allOf(adHoc) === 0
      ? "- Không có khen thưởng đột xuất."
      : `- Trong đó, khen thưởng đột xuất cho ${recipients(adHoc)}.`,
    ...dossiers,
  ];
};

/** A count as papers write it: `04`, `419`, `1.250`. */
const figure = (count: number): string => count.toLocaleString("vi-VN").padStart(2, "0");

/** `62 tập thể và 88 cá nhân`, as far as there are any. */
const recipients = ({ collectives, individuals }: Granted): string =>
  [
    ...(collectives > 0 ? [`${figure(collectives)} tập thể`] : []),
    ...(individuals > 0 ? [`${figure(individuals)} cá nhân`] : []),
  ].join(" và ");

const share = ({ all, cooperative }: Results): string => {
  if (cooperative === 0) return "chưa có khen thưởng nào cho các hợp tác xã";
  if (cooperative === allOf(all)) return "tất cả là khen thưởng cho các hợp tác xã";
  // Never rounded up to a share that was not reached.
  const percent = Math.floor((cooperative * 1000) / allOf(all)) / 10;
  return `${figure(cooperative)} khen thưởng là cho các hợp tác xã (chiếm ${percent.toLocaleString("vi-VN")}%)`;
};

/** `Tặng … cho 30 tập thể; tặng … cho 62 tập thể và 88 cá nhân (đợt xét: …)`. */
const grants = ({ name, awards }: GrantedSeason): string => {
  const titles = awards.filter(isTitle);
  const [first] = titles;
  const acts = awards.map((one) => {
    const called = awardOf(one.award).name.vi;
    if (!isTitle(one)) return `tặng ${called} cho ${recipients(one)}`;
    return one === first
      ? `tặng danh hiệu ${called} cho ${holders(one)}`
      : `${figure(allOf(one))} danh hiệu ${called}`;
  });
  const said = acts.join("; ");
  return `${said.charAt(0).toUpperCase()}${said.slice(1)} (đợt xét: ${name})`;
};

const isTitle = ({ award }: GrantedAward): boolean => awardOf(award).conferred === "title";

/** Units of the Alliance have staff; a single one reads better as a person. */
const holders = (granted: GrantedAward): string =>
  granted.ofUnits && granted.individuals > 1
    ? `${figure(granted.individuals)} cán bộ, viên chức và người lao động`
    : recipients(granted);

const returns = ({ stages, lacking }: Results): string[] => {
  if (stages.length === 0) return [];
  const returned = stages.reduce((sum, stage) => sum + stage.returned, 0);
  if (returned === 0) return ["- Không có hồ sơ nào bị trả lại để bổ sung."];
  const why = lacking.map(({ what, count }) => {
    const asked = what === "text" ? "Nội dung khác" : slots[what].vi;
    return `${asked} (${figure(count)} lượt)`;
  });
  return [
    `- Có ${figure(returned)} lượt hồ sơ được trả lại để bổ sung; nội dung cần bổ sung: ${why.join("; ")}.`,
  ];
};

const paces = (stages: readonly StageResult[]): string[] => {
  const each = stages.flatMap(({ stage, days }) =>
    stage === "revision" ? [] : [`${stageOf(stage).title.vi}: ${pace(days)}`],
  );
  return each.length === 0
    ? []
    : [`- Thời gian giải quyết bình quân mỗi hồ sơ: ${each.join("; ")}.`];
};

const pace = (days: number): string =>
  days === 0 ? "trong ngày" : `${days.toLocaleString("vi-VN")} ngày làm việc`;
