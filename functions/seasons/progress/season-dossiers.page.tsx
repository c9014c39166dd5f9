import { formatDossierState } from "#functions/nominations/list/dossier-state.messages.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { PageLinks } from "#functions/platform/components/page-links.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { registryMessages } from "#functions/registry/registry.messages.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardStanding } from "#schemas/rules/award-standing.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { provinceSeasonMessages } from "../province-season.messages.ts";
import { provinceSeasonsPath } from "../province-season.page.tsx";
import { OfficeDraftList, type OfficeDrafts } from "./office-drafts.page.tsx";
import { progressMessages } from "./progress.messages.ts";
import { SeasonLayout, type SeasonView } from "./season-view.page.tsx";

type Props = {
  readonly view: SeasonView;
  readonly allianceId: string;
  readonly officeDrafts: OfficeDrafts;
  readonly dossiers: readonly Nomination[];
  readonly nextDossiers: string | undefined;
};

export function ProvinceSeasonPage({ view, allianceId, officeDrafts, dossiers, nextDossiers }: Props) {
  const { language } = usePageContext();
  const { list } = progressMessages[language];
  const toRow = (dossier: Nomination) => {
    const { name, award } = awardStanding(dossier);
    return {
      nominee: <a href={routes.nomination(dossier.id)}>{labelNominee({ ...dossier.nominee, name })}</a>,
      award: shortAwardName(award)[language],
      state: formatDossierState(dossier, language),
    };
  };
  return (
    <SeasonLayout
      view={view}
      parent={{ href: provinceSeasonsPath(allianceId), text: provinceSeasonMessages[language].title }}
      edits={[{ href: routes.provinceSeason(view.season.id), text: registryMessages[language].seasons.changeDates }]}
    >
      <OfficeDraftList {...officeDrafts} />
      <h2 id="dossiers">{list.title}</h2>
      <DataTable
        caption={list.title}
        captionHidden
        columns={(["nominee", "award", "state"] as const).map((key) => ({ key, title: list[key] }))}
        rows={dossiers.map(toRow)}
        empty={list.none}
      />
      <PageLinks next={nextDossiers} label={list.title} />
    </SeasonLayout>
  );
}
