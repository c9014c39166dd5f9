import type { DossierFile } from "#schemas/files/dossier.ts";
import type { Language } from "#schemas/primitives.ts";
import { filesMessages } from "../files.messages.ts";
import type { UnfinishedPaper } from "./list.rules.ts";

/** A photo is one page. A PDF may hold many, and the evidence consists of separate papers. */
export const countsPages = (places: readonly DossierFile[]): boolean =>
  places.every(
    (place) => place.state === "refused" || (place.slot !== "evidence" && place.mediaType.startsWith("image/")),
  );

/** Names one place or a run of them: "Trang 2–3/4". */
export function formatPlaces(places: readonly DossierFile[], run: readonly DossierFile[], language: Language): string {
  const { pageOf, fileOf } = filesMessages[language];
  const first = places.findIndex((place) => run.includes(place)) + 1;
  const numbers = run.length > 1 ? `${first}–${first + run.length - 1}` : first;
  return (countsPages(places) ? pageOf : fileOf)(numbers, places.length);
}

/** Tells a reader what a paper lacks: "còn thiếu trang 2, 4 trong 5 trang". */
export function describeMissing({ places, placeholders }: UnfinishedPaper, language: Language): string {
  const { lacksPages, lacksFiles } = filesMessages[language].unfinished;
  const numbers = placeholders.map((placeholder) => places.indexOf(placeholder) + 1);
  return (countsPages(places) ? lacksPages : lacksFiles)(numbers, places.length);
}
