import { locatedMessages } from "#functions/nominations/list/located.messages.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { isWaiting } from "#schemas/nominations/submit-attempt.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { provinceSeasonMessages } from "../province-season.messages.ts";

export type OfficeDrafts = { readonly drafts: readonly ListedNomination[]; readonly writers: readonly Person[] };

/** Lists the drafts that the office is writing for units, so that a colleague can find one and take it over. */
export function OfficeDraftList({ drafts, writers }: OfficeDrafts) {
  const { language } = usePageContext();
  const messages = provinceSeasonMessages[language].officeDrafts;
  return drafts.length === 0 ? null : (
    <>
      <h2>{messages.title}</h2>
      <p>{messages.lead}</p>
      <DataTable
        caption={messages.title}
        captionHidden
        columns={(["nominee", "award", "writer"] as const).map((key) => ({
          key,
          title: messages[key],
          labelled: key === "writer",
        }))}
        rows={drafts.map(({ id, nominee, award, writing, press }) => ({
          nominee: (
            <>
              <a href={routes.nomination(id)}>{labelNominee(nominee)}</a>
              {isWaiting(press) && <span class="facts"> {locatedMessages[language].pressed}</span>}
            </>
          ),
          award: shortAwardName(award)[language],
          writer: writers.find((person) => person.id === writing?.personId)?.name ?? "",
        }))}
      />
    </>
  );
}
