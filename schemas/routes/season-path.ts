import type { Season } from "../registry/registry.ts";
import { routes } from "./routes.ts";

/** The page that shows a season's steps. */
export const seasonPath = ({ id, allianceId }: Pick<Season, "allianceId" | "id">): string =>
  `${allianceId === undefined ? routes.deskSeason() : routes.provinceSeasons()}?season=${id}`;

export const councilDayPath = (seasonId: string): string => `${routes.registrySeason(seasonId)}#councilMeets`;
