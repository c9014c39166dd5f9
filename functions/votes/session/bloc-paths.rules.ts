import type { Cluster } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";

type Identified = { readonly id: string };

export const newBlocSessionPath = (season: Identified, bloc: Identified): string =>
  `${routes.newSession()}?season=${season.id}&body=cluster&cluster=${bloc.id}`;

export const newMeetingPath = (season: Identified, bloc: Identified): string =>
  `${routes.newMeeting()}?season=${season.id}&cluster=${bloc.id}`;

export const waitingDossiersPath = (season: Identified, bloc: Identified): string =>
  `${routes.meetingDossiers()}?season=${season.id}&cluster=${bloc.id}`;

export const blocsPath = ({ allianceId, year }: Pick<Cluster, "allianceId" | "year">): string =>
  `${routes.blocs()}?alliance=${allianceId ?? ""}&year=${year}`;
