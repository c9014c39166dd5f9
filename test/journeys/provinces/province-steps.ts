import { type BrowserPage, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { completeDossier, draftNomination, submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import type { SeasonHost } from "../support/season-host.ts";

export const officerOf = (unitId: string): string => readDemoNominees().find(({ id }) => id === unitId)!.contact.email;

/** The province whose own season the journeys play. */
export const giaLai = {
  allianceId: "lien-minh-htx-gia-lai",
  reviewer: demoUsers.reviewerIn["Gia Lai"],
  officer: officerOf("htx-nam-yang"),
  seasonId: "lien-minh-htx-gia-lai-dot-rieng",
  seasonName: "Đợt riêng",
};

export const openAs = async ({ url }: SeasonHost, email: string, path: string) =>
  (await signedInBrowser(url, email)).open(path);

/** Opens a page as a user, and posts the form that has the first of `fields`. */
export async function submitAs(
  { url }: SeasonHost,
  email: string,
  path: string,
  fields: Readonly<Record<string, string | readonly string[]>>,
): Promise<BrowserPage> {
  const browser = await signedInBrowser(url, email);
  const [name = ""] = Object.keys(fields);
  return browser.send(await browser.open(path), (form) => form.fields.has(name), fields);
}

type Nominee = {
  readonly name: string;
  readonly award: AwardCode;
  readonly season?: string;
  readonly officer?: string;
};

/** Takes a nomination through the officer's and the reviewer's pages, as far as `until`. */
export async function nominate(
  host: SeasonHost,
  { name, award, season = giaLai.seasonId, officer = giaLai.officer }: Nominee,
  until: "draft" | "submitted" | "appraised",
): Promise<string> {
  const input = {
    name,
    officer,
    season,
    award,
    ...(getAward(award).for.includes("individual") && { person: { name, position: "Giám đốc" } }),
    achievements: "Mở rộng vùng trồng tiêu hữu cơ.",
    merit: "Có sáng kiến tưới tiết kiệm",
    earlierAwards: "",
    files: readSampleDossier("htx-nam-yang", "FLAG_VCA").filter(({ slot }) => getAward(award).required.includes(slot)),
  };
  const id = await draftNomination(host.url, input);
  await completeDossier(host.url, id, input);
  if (until === "draft") return id;
  await submitNomination(host.url, id, officer);
  await host.settled();
  if (until === "appraised")
    await reviewByMail(host.url, giaLai.reviewer, name, {
      answer: "approve",
      ...(input.award === "FLAG_PROVINCE" && { score: "90" }),
    });
  await host.settled();
  return id;
}
