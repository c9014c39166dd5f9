import { getAward, needsOnlyMerit } from "../../../schemas/catalogue/awards.ts";
import { slots } from "../../../schemas/catalogue/documents/slots.ts";
import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { Organisation, Season } from "../../../schemas/registry/registry.ts";
import { routes } from "../../../schemas/routes/routes.ts";
import { SummaryList, type SummaryRow } from "../../platform/components/summary-list.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import {
  type Checklist,
  type DossierGap,
  type SlotEntry,
  slotEditPath,
} from "../dossier/checklist.rules.ts";
import { detailFieldUrl } from "../achievement-report/parts.rules.ts";
import { dossierMessages, detailFieldLabel } from "../dossier/dossier.messages.ts";
import {
  type DetailField,
  getNominationDetails,
  editableFields,
} from "../dossier/editing.rules.ts";
import { meritRows } from "../dossier/view/merit.page.tsx";
import { sumScoreColumn } from "../scores/scores.rules.ts";
import { scoreMessages } from "../scores/scores.messages.ts";
import { submitMessages } from "./submit.messages.ts";

type Props = {
  readonly nomination: Nomination;
  readonly season: Season;
  readonly owner: Organisation;
  readonly list: Checklist;
};

/** Renders the whole dossier for a final check, with a link to change each item. */
export const DossierSummary = (props: Props) => {
  const { language } = usePageContext();
  const { nomination, season, owner, list } = props;
  const messages = dossierMessages[language];
  return (
    <>
      <h2>{submitMessages[language].text}</h2>
      <SummaryList
        rows={[
          { label: messages.award, value: getAward(nomination.award).name[language] },
          { label: messages.season, value: season.name },
          { label: messages.organisation, value: owner.name },
          ...list.texts.map(({ field, required }) => textRow(props, field, required)),
          ...meritRows(
            needsOnlyMerit(nomination.award) ? undefined : nomination.merit,
            language,
          ).map((row) => ({
            ...row,
            change: {
              href: `${routes.nominationDetails(nomination.id)}#merit`,
              label: messages.change,
            },
          })),
        ]}
      />
      <h2>{submitMessages[language].files}</h2>
      <SummaryList rows={list.slots.map((entry) => slotRow(props, entry))} />
    </>
  );
};

/** Returns the URL at which a missing field or document is filled in. */
export const gapEditUrl = (nominationId: string, gap: DossierGap): string =>
  gap.kind === "text" ? detailFieldUrl(nominationId, gap.field) : slotEditPath(nominationId, gap);

const textRow = ({ nomination }: Props, field: DetailField, required: boolean): SummaryRow => {
  const { language } = usePageContext();
  const messages = dossierMessages[language];
  const value = getNominationDetails(nomination)[field];
  const empty = required ? messages.empty : messages.none;
  return {
    label: detailFieldLabel(field, nomination.nominee, language),
    value: value === "" ? <span class="muted">{empty}</span> : value,
    ...(editableFields(nomination).includes(field) && {
      change: { href: detailFieldUrl(nomination.id, field), label: messages.change },
    }),
  };
};

const slotRow = ({ nomination }: Props, entry: SlotEntry): SummaryRow => {
  const { language } = usePageContext();
  const messages = submitMessages[language];
  const { slot, files, required, byScale } = entry;
  const change = { href: slotEditPath(nomination.id, entry) };
  if (byScale) {
    const points = sumScoreColumn(nomination.scoreSheet?.lines ?? [], "self");
    return {
      label: slots[slot][language],
      value: points === undefined ? messages.noFile : scoreMessages[language].points(points),
      change: { ...change, label: dossierMessages[language].change },
    };
  }
  return {
    label: slots[slot][language],
    value:
      files.length === 0 ? (
        <span class="muted">{required ? messages.noFile : dossierMessages[language].none}</span>
      ) : (
        files.map(({ id, name }) => (
          <div class="file-link">
            <a href={routes.nominationFile(nomination.id, id)}>{name}</a>
          </div>
        ))
      ),
    change: { ...change, label: messages.changeFiles },
  };
};
