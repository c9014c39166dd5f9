import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { getStageTitles } from "#schemas/rules/provincial.rules.ts";
import { formatCurrentEnding } from "../dossier/nomination.messages.ts";
import { formatPause } from "../turn/pause.messages.ts";
import { listMessages } from "./list.messages.ts";

/** Says in a few words where a submitted dossier is now, or how it ended. */
export function formatDossierState(nomination: Nomination, language: Language): string {
  const { state, route, current } = nomination;
  if (state === "closed") return formatCurrentEnding(nomination, language);

  const pause = formatPause(nomination, language);
  if (pause !== undefined) return pause;

  const stage = route[current]?.name;
  return state === "returned" || stage === undefined
    ? listMessages[language].returned
    : getStageTitles(stage, nomination).title[language];
}
