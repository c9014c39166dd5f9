import type { AwardCode } from "#schemas/catalogue/awards.ts";
import { type BrowserPage, type Form, pollUntil, signedInBrowser, type SimulatedBrowser } from "../../demo/browser.ts";
import { forEachConcurrently } from "../../demo/scenario.ts";
import { expectAccepted, hasField, postForm, submitSampleDossier } from "../../demo/steps/province.ts";
import { reviewAll } from "../../demo/steps/reviews.ts";
import { recordAnswer } from "../../demo/steps/submission.ts";
import { allianceUsers, inventedName, nationalUsers, slugify } from "../clusters.ts";

export const provinces = ["Lâm Đồng", "Bắc Giang", "Kiên Giang"] as const;

export const allianceIdOf = (province: string): string => `lien-minh-htx-${slugify(province)}`;

export const signInAsReviewer = (baseUrl: string, province: string) =>
  signedInBrowser(baseUrl, allianceUsers({ province }).reviewer);

export const sampleSigner = inventedName(4999);

/** A row of the cooperatives' spreadsheet. Only members of a bloc get their `officer`. */
export type UnitRow = {
  readonly kind: string;
  readonly name: string;
  readonly officer: string;
  readonly bloc?: string;
  readonly role?: string;
};

export const unitKinds = {
  cooperative: "Hợp tác xã",
  creditFund: "Quỹ tín dụng nhân dân",
  union: "Liên hiệp hợp tác xã",
} as const;

/** Invents `count` units, whose names say that they are samples. */
export const sampleUnits = (province: string, kind: keyof typeof unitKinds, count: number) =>
  Array.from({ length: count }, (_, index): UnitRow => {
    const name = `${unitKinds[kind]} Mẫu ${String(index + 1).padStart(3, "0")} ${province}`;
    return { kind: unitKinds[kind], name, officer: `ho-so@${slugify(name)}.example` };
  });

const sheetHeadings = "Mã;Loại;Tên đơn vị;Tỉnh;Cán bộ lập hồ sơ;Thư điện tử;Khối;Vai trò";

/** Uploads a province's spreadsheet of units, and returns the preview. Its blocs are of `year`. */
export async function uploadUnits(
  reviewer: SimulatedBrowser,
  { province, year }: { readonly province: string; readonly year?: number },
  units: readonly UnitRow[],
): Promise<BrowserPage> {
  const rows = units.map(({ kind, name, officer, bloc, role = "" }, index) => [
    "",
    kind,
    name,
    province,
    ...(bloc === undefined ? ["", "", "", ""] : [inventedName(index), officer, bloc, role]),
  ]);
  const csv = [sheetHeadings, ...rows.map((cells) => cells.join(";"))].join("\n");
  const page = await reviewer.open("/registry/sheet");
  const form = page.forms.find(({ multipart }) => multipart);
  if (!form) throw new Error(`“${page.title}” takes no spreadsheet: ${page.text}`);
  if (year !== undefined) form.fields.set("year", String(year));
  const file = { fileName: "danh-sach-mau.csv", mediaType: "text/csv", bytes: Buffer.from(csv) };
  return expectAccepted(await reviewer.upload(form, file));
}

export async function commitUnits(reviewer: SimulatedBrowser, preview: BrowserPage): Promise<void> {
  let progress = await reviewer.send(preview, hasField("reason"), { reason: "Dữ liệu mẫu" });
  // Each load of the page continues a long import.
  while (!expectAccepted(progress).title.includes("Đã ghi danh sách")) progress = await reviewer.open(progress.url);
}

export async function importUnits(...upload: Parameters<typeof uploadUnits>): Promise<void> {
  await commitUnits(upload[0], await uploadUnits(...upload));
}

type SeasonFields = {
  readonly year: number;
  readonly awards: readonly AwardCode[];
  readonly flags?: number;
  readonly merits?: number;
};

/** Opens a province's own season, and returns its id. */
export async function openProvinceSeason(
  reviewer: SimulatedBrowser,
  { year, awards, flags = 1, merits = 0 }: SeasonFields,
): Promise<string> {
  const name = `Khen thưởng năm ${year} (mẫu)`;
  const closes = "2021-06-30";
  const { links } = await postForm(reviewer, "/province/seasons", "name", {
    name,
    year: String(year),
    closes,
    // Earlier years are replayed in 2021, which the form would otherwise question.
    dayAsked: closes,
    awards,
    flags: String(flags),
    merits: String(merits),
  });
  const id = links
    .find(({ text }) => text.includes(name))
    ?.href.split("?season=")
    .at(-1);
  if (id === undefined) throw new Error(`The list of seasons lacks “${name}”`);
  return id;
}

/** The number of officers who work at the same time. */
const concurrency = 4;

/** Nominates units for the flag and reviews them. Returns the nomination ids by unit name. */
export async function nominateForFlag(
  baseUrl: string,
  { province, season }: { readonly province: string; readonly season: string },
  units: readonly UnitRow[],
): Promise<ReadonlyMap<string, string>> {
  const ids = new Map<string, string>();
  await forEachConcurrently(concurrency, units, async ({ name, officer }) =>
    ids.set(name, await submitSampleDossier(baseUrl, season, "FLAG_PROVINCE", { name, officer })),
  );
  const { reviewer } = allianceUsers({ province });
  await reviewAll(baseUrl, reviewer, units.length, { answer: "approve", score: "90" });
  return ids;
}

export async function answerProposal(
  sender: SimulatedBrowser,
  url: string,
  answer: Parameters<typeof recordAnswer>[2],
): Promise<BrowserPage> {
  return expectAccepted(await recordAnswer(sender, await sender.open(url), answer));
}

/** Confirms, as a second person, every decision whose awards wait for that. */
export async function confirmAwards(baseUrl: string, email: string = nationalUsers.desk) {
  const user = await signedInBrowser(baseUrl, email);
  const findWaiting = async () =>
    (await user.open("/earlier-awards")).links.find(({ href }) => /\/earlier-awards\/[\w-]+$/u.test(href));
  // Another person has just recorded them, so the list may lag.
  await pollUntil("an award to confirm", findWaiting);
  for (let waiting = await findWaiting(); waiting; waiting = await findWaiting()) {
    const page = await user.open(waiting.href);
    const isConfirmForm = ({ action, fields }: Form) => action === page.url && !fields.has("reason");
    expectAccepted(await user.send(page, isConfirmForm, { action: "confirm" }));
  }
}
