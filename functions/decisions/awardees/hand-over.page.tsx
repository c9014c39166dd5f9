import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { awardeeMessages } from "./awardees.messages.ts";

/** Offers the desk a national season's workbook, and the totals of its year. */
export function HandOverLinks({ season }: { readonly season: Pick<Season, "id" | "year"> }) {
  const messages = awardeeMessages[usePageContext().language];
  return (
    <>
      <p class="action">
        <a href={`${routes.deskSeasonAwardees()}?season=${season.id}`} download="">
          {messages.season.download}
        </a>
      </p>
      <p class="action">
        <a href={`${routes.deskSeasonAwardees()}?year=${season.year}`} download="">
          {messages.year.download(season.year)}
        </a>
      </p>
    </>
  );
}
