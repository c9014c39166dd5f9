import { formatIssuerName, nameProvince } from "#functions/submissions/draw/submission-document.rules.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { WordParagraph } from "#schemas/documents/word-document.ts";
import type { Cluster } from "#schemas/registry/registry.ts";
import { formatOfficialDate } from "#schemas/values/dates.ts";
import { sum } from "#schemas/values/sum.ts";
import { formatPeriodInVietnamese } from "../results/period.rules.ts";
import { formatCount, paragraph, placeholder } from "../word-parts.rules.ts";
import type { ProvinceRecords, RankedNominee } from "./province-report.rules.ts";

/** An office may keep its blocs, pledges or votes on paper, so a missing record is a gap and never a denial. */
export function describeBlocs(records: ProvinceRecords): WordParagraph[] {
  const { alliance, period, blocs } = records;
  if (blocs.length === 0) return [placeholder("các khối thi đua, việc ký giao ước và hoạt động của các khối, nếu có")];

  const members = sum(blocs.map(({ bloc }) => bloc.members.length));
  const size = `${formatCount(blocs.length)} khối thi đua với ${formatCount(members)} đơn vị thành viên`;
  return [
    paragraph(`Năm ${period.year}, ${formatIssuerName(alliance.name)} tổ chức ${size}.`),
    ...describePledges(records, members),
    ...(period.part === "year"
      ? blocs.flatMap(({ bloc }) => describeChoices(records, bloc))
      : [placeholder(`hoạt động của các khối trong ${formatPeriodInVietnamese(period)}`)]),
  ];
}

function describePledges({ blocs, period, today }: ProvinceRecords, members: number): WordParagraph[] {
  const pledges = sum(blocs.map(({ pledged }) => pledged));
  if (pledges === 0) return [placeholder("số đơn vị đã ký giao ước thi đua")];

  const signed = `${formatCount(pledges)} đơn vị thành viên ký giao ước thi đua năm ${period.year}`;
  return [
    paragraph(`Tính đến ${formatOfficialDate(today)}, đã ghi nhận ${signed}.`),
    ...(pledges < members ? [placeholder("số đơn vị khác đã ký giao ước thi đua, nếu có")] : []),
  ];
}

/** Each season ranks by itself, so it is named if the bloc chose in several. */
function describeChoices(records: ProvinceRecords, bloc: Cluster): WordParagraph[] {
  const results = records.seasons.flatMap(({ name, ranked }) => {
    const chosen = ranked.filter(({ nominee }) => bloc.members.includes(nominee.organisationId));
    return chosen.length > 0 ? [{ name, chosen: chosen.toSorted((a, b) => a.rank - b.rank) }] : [];
  });
  if (results.length === 0) return [placeholder(`kết quả bình xét của ${bloc.name}, nếu có`)];

  return results.map(({ name, chosen }) => {
    const season = results.length > 1 ? `, trong đợt “${name}”,` : "";
    return paragraph(
      `- ${bloc.name}${season} suy tôn: ${chosen.map((one) => describeChoice(records, one)).join("; ")}.`,
    );
  });
}

function describeChoice({ alliance, organisations }: ProvinceRecords, { nominee, rank, award }: RankedNominee): string {
  const name = organisations.find(({ id }) => id === nominee.organisationId)?.name ?? nominee.name;
  return `${name} (hạng ${rank}, đề nghị tặng ${nameProvince(getAward(award).name.vi, alliance)})`;
}
