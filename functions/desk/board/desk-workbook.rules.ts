import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Language } from "../../../schemas/primitives.ts";
import type { Sheet } from "../../../schemas/papers/workbook.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { isFrozen } from "../../nominations/freeze.rules.ts";
import { freezeWords } from "../../nominations/freeze.messages.ts";
import type { DeskRow } from "../desk.rules.ts";
import { stageTitle, troublesOf } from "./desk-row.rules.ts";
import { deskWords } from "./desk.messages.ts";

/** The desk's list as one table. */
export const deskTable = (rows: readonly DeskRow[], language: Language): Omit<Sheet, "notes"> => {
  const words = deskWords[language];
  const { columns } = words;
  return {
    name: words.title,
    columns: [
      columns.nominee,
      columns.award,
      columns.province,
      columns.stage,
      columns.holder,
      columns.people,
      columns.since,
      columns.due,
      columns.daysLeft,
      columns.why,
    ],
    rows: rows.map((row) => {
      const { nomination, holder, daysLeft } = row;
      const { nominee, award, province, since, due } = nomination;
      const frozen = isFrozen(nomination);
      return [
        nominee.name,
        awardOf(award).name[language],
        province,
        stageTitle(row, language),
        holder.organisation,
        holder.people.join(", ") || words.nobody,
        { day: dayOf(since) },
        due === undefined ? null : { day: dayOf(due) },
        frozen ? null : (daysLeft ?? null),
        [...(frozen ? [freezeWords[language].mark] : []), ...troublesOf(row, language)].join("; "),
      ];
    }),
  };
};
