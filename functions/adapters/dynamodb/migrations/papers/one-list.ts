/*
 * Formats 20 and 21 kept the pages of an unfinished upload outside their paper. These rules read them as release 0.20.0
 * did, and must not follow later changes of the rules for uploads.
 */

import type { AcceptedFile, DossierFile } from "#schemas/files/dossier.ts";
import { buildPlaceholder } from "#schemas/files/placeholder.ts";

type Marks = {
  /** Format 21 wrote it on every page of an unfinished upload, and format 20 on those of a replacement. */
  readonly held?: true;
  /** Only format 20 wrote it: how many pages the upload must have at least. */
  readonly expected?: number;
};
export type OldFile = DossierFile & Marks;
type OldPage = AcceptedFile & Marks;

/** The pages of an unfinished upload that have arrived. */
type Upload = readonly [OldPage, ...OldPage[]];

/** Returns every place of one paper, and of the lists that its unfinished replacements set aside. */
export function toOneList(files: readonly OldFile[]): DossierFile[] {
  const pages = files
    .filter((file) => file.state === "accepted")
    .filter((page) => !page.removed)
    .toSorted((a, b) => (a.position ?? 0) - (b.position ?? 0) || a.receivedAt.localeCompare(b.receivedAt));
  const uploads = listUploads(files, pages.filter(isHeld));
  if (uploads.length === 0) return [];

  const aside: DossierFile[] = [];
  let list: DossierFile[] = pages.filter((page) => !isHeld(page));
  for (const upload of uploads) {
    const [first] = upload;
    const isEarlier = (place: DossierFile) => !wasChosenBefore(files, first, place);
    const leaving = replacesAll(upload) ? list.filter((place) => isEarlier(place) && !isGenerated(place)) : [];
    const kept = list.filter((place) => !leaving.includes(place));

    aside.push(...numberPlaces(leaving).map((place) => ({ ...place, asideAt: first.receivedAt })));
    list = kept.toSpliced(kept.findLastIndex(isEarlier) + 1, 0, ...listPlaces(files, upload));
  }
  return [...aside, ...numberPlaces(list)];
}

const isHeld = ({ held, expected }: OldPage): boolean => held === true || expected !== undefined;

/** It must not come back after its text has changed, so it stays until a gap is filled. */
const isGenerated = (place: DossierFile): boolean => place.state === "accepted" && place.confirmed !== undefined;

const replacesAll = (upload: Upload): boolean =>
  upload.some(({ batch, held, expected }) => batch?.replacesAll ?? (held && expected));

const isSameBatch = (a: DossierFile, b: DossierFile): boolean =>
  a.batch !== undefined && a.batch.formId === b.batch?.formId;

/** Lists the earliest first. */
function listUploads(files: readonly DossierFile[], held: readonly OldPage[]): Upload[] {
  const startOf = ([first]: Upload) => findChoiceTime(files, first) ?? first.receivedAt;
  return [...Map.groupBy(held, (page) => nameUpload(held, page)).values()]
    .flatMap(([first, ...others]): Upload[] => (first ? [[first, ...others]] : []))
    .toSorted((a, b) => startOf(a).localeCompare(startOf(b)) || a[0].receivedAt.localeCompare(b[0].receivedAt));
}

/** Format 20 kept one replacement and one addition, and counted any later batch towards them. */
function nameUpload(held: readonly OldPage[], page: OldPage): string | undefined {
  const counted = [page, ...held.filter((other) => isSameBatch(other, page))].find(({ expected }) => expected);
  if (!counted) return page.batch?.formId;
  return counted.held ? "replacement" : "addition";
}

/** Returns when a file's batch began. A page that replaces another belongs to that page's time. */
function findChoiceTime(files: readonly DossierFile[], file: DossierFile): string | undefined {
  const replaced = files.find(({ id }) => id === file.batch?.replaces);
  if (replaced) return findChoiceTime(files, replaced);
  const siblings = file.batch?.size === undefined ? [] : files.filter((other) => isSameBatch(other, file));
  return [file, ...siblings].flatMap(({ batch }) => batch?.sentAt ?? []).toSorted()[0];
}

/** S3's times are cut to the second, so within one second neither was chosen first. */
function wasChosenBefore(files: readonly DossierFile[], a: DossierFile, b: DossierFile): boolean {
  const [first, second] = [findChoiceTime(files, a), findChoiceTime(files, b)];
  return first !== undefined && second !== undefined && Date.parse(first) + 1000 <= Date.parse(second);
}

/** Each has at least one placeholder, so that no unfinished paper becomes ready for submission. */
const listPlaces = (files: readonly DossierFile[], upload: Upload): DossierFile[] =>
  listPlacesOfBatch(files, upload) ?? listMixedPlaces(upload);

/** Returns undefined for an upload of format 20 that is not simply a part of one batch. */
function listPlacesOfBatch(files: readonly DossierFile[], upload: Upload): DossierFile[] | undefined {
  const [first] = upload;
  const { formId, size, sentAt } = first.batch ?? {};
  if (formId === undefined || size === undefined || upload.length >= size) return undefined;
  if (!upload.every((page) => isSameBatch(page, first) && (page.expected ?? size) === size)) return undefined;

  const refusals = files.filter((file) => file.state === "refused" && !file.removed && isSameBatch(file, first));
  const places = Array.from(
    { length: size },
    (_, index) =>
      [...upload, ...refusals].find(({ batch }) => batch?.index === index) ??
      buildPlaceholder(first, { formId, index, size, ...(sentAt && { sentAt }) }),
  );
  return upload.every((page) => places.includes(page)) ? places : undefined;
}

/** Nothing says where the missing files belong, so they follow as a batch of their own, named after the first page. */
function listMixedPlaces(upload: Upload): DossierFile[] {
  const [first] = upload;
  const size = Math.max(1, ...upload.map(({ expected = 0 }) => expected - upload.length));
  const sentAt = first.batch?.sentAt;
  const placeholders = Array.from({ length: size }, (_, index) =>
    buildPlaceholder(first, { formId: first.id, index, size, ...(sentAt && { sentAt }) }),
  );
  return [...upload, ...placeholders];
}

/** A page's `position` is hashed, and a placeholder's is not. */
const numberPlaces = (places: readonly DossierFile[]): DossierFile[] =>
  places.map((place, index) => {
    if (place.state === "refused") return { ...place, position: index + 1 };
    return place.position === index + 1 ? place : { ...place, upgradedPosition: index + 1 };
  });
