import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { slots } from "../../../schemas/catalogue/slots.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Organisation, Season } from "../../../schemas/registry.ts";
import { SummaryList, type SummaryRow } from "../../platform/components/summary-list.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { type Checklist, type Gap, type SlotEntry, slotPlace } from "../checklist.rules.ts";
import { placeOf } from "../describe/parts.rules.ts";
import { dossierWords, fieldLabel } from "../dossier.messages.ts";
import { type DetailField, detailsOf, editableFields } from "../editing.rules.ts";
import { totalOf } from "../scores/scores.rules.ts";
import { scoreWords } from "../scores/scores.messages.ts";
import { submitWords } from "./submit.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly season: Season;
  readonly owner: Organisation;
  readonly list: Checklist;
};

/** The whole dossier as answers to check, each with the way to change it. */
export const DossierSummary = (props: Props) => {
  const { frame, nomination, season, owner, list } = props;
  const { language } = frame;
  const words = dossierWords[language];
  return (
    <>
      <h2>{submitWords[language].text}</h2>
      <SummaryList
        rows={[
          { label: words.award, value: awardOf(nomination.award).name[language] },
          { label: words.season, value: season.name },
          { label: words.organisation, value: owner.name },
          ...list.texts.map(({ field, required }) => textRow(props, field, required)),
        ]}
      />
      <h2>{submitWords[language].files}</h2>
      <SummaryList rows={list.slots.map((entry) => slotRow(props, entry))} />
    </>
  );
};

/** Where a gap can be filled. */
export const gapPlace = (nominationId: string, gap: Gap): string =>
  gap.kind === "text"
    ? placeOf(nominationId, gap.field)
    : `/nominations/${nominationId}/${slotPlace(gap)}`;

const textRow = (
  { frame: { language }, nomination }: Props,
  field: DetailField,
  required: boolean,
): SummaryRow => {
  const words = dossierWords[language];
  const value = detailsOf(nomination)[field];
  const empty = required ? words.empty : words.none;
  return {
    label: fieldLabel(field, nomination.nominee, language),
    value: value === "" ? <span class="muted">{empty}</span> : value,
    ...(editableFields(nomination).includes(field) && {
      change: { href: placeOf(nomination.id, field), label: words.change },
    }),
  };
};

const slotRow = ({ frame: { language }, nomination }: Props, entry: SlotEntry): SummaryRow => {
  const words = submitWords[language];
  const { slot, files, required, byScale } = entry;
  const change = { href: `/nominations/${nomination.id}/${slotPlace(entry)}` };
  if (byScale) {
    const points = totalOf(nomination.scoreSheet?.lines ?? [], "self");
    return {
      label: slots[slot][language],
      value: points === undefined ? words.noFile : scoreWords[language].points(points),
      change: { ...change, label: dossierWords[language].change },
    };
  }
  return {
    label: slots[slot][language],
    value:
      files.length === 0 ? (
        <span class="muted">{required ? words.noFile : dossierWords[language].none}</span>
      ) : (
        files.map(({ id, name }) => (
          <div class="file-link">
            <a href={`/nominations/${nomination.id}/files/${id}`}>{name}</a>
          </div>
        ))
      ),
    change: { ...change, label: words.changeFiles },
  };
};
