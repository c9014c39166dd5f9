import { parse } from "node-html-parser";
import type { Host } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { appointAdministrator, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { completeDossier, draftNomination, submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { submit } from "#test/rehearsal/cases.ts";

export const [administrator, desk, chairman, officer] = [
  "lan@lm.example",
  "ban@lm.example",
  "ct@lm.example",
  "lap@htx.example",
] as const;
export const council = ["hd1@lm.example", "hd2@lm.example", "hd3@lm.example"];
const provinces = ["dong-nai", "gia-lai", "dak-lak", "lam-dong", "khanh-hoa", "tp-ho-chi-minh"];
export const voters = provinces.map((province) => `cum@${province}.example`);
const reviewer = "tham-dinh@gia-lai.example";
export const name = "HTX Nông nghiệp Nam Yang";

/** One administrator appoints everybody, and so is not independent of the desk at first. */
export async function appointEverybody(host: Host) {
  await loadBaseRegistry(host);
  await appointAdministrator(host, administrator);
  const names = "An Bình Châu Dũng Giang Hải Khánh Lâm Minh Nga Phúc Quân Sơn".split(" ");
  const appoint = (id: string, role: string, email: string) =>
    submit(host.url, administrator, `/registry/organisations/${id}/people?role=${role}`, {
      role,
      email,
      name: `Lê Văn ${names.pop()}`,
    });
  const national = "lien-minh-htx-viet-nam";
  await appoint(national, "desk", desk);
  await appoint(national, "chairman", chairman);
  for (const [index, member] of council.entries())
    await appoint(national, index === 0 ? "council-chair" : "council-member", member);
  for (const [index, province] of provinces.entries())
    await appoint(`lien-minh-htx-${province}-2025`, "cluster-voter", voters[index]!);
  await appoint("lien-minh-htx-gia-lai-2025", "reviewer", reviewer);
  const unit = await submit(host.url, administrator, "/registry/organisations/new", {
    name,
    province: "Gia Lai",
  });
  await appoint(new URL(unit.url).pathname.split("/").at(-1)!, "officer", officer);
}

/** Follows the checklist to the form of the first season, and changes nothing in it. */
export async function openFirstSeason(host: Host) {
  const { html } = await (await signedInBrowser(host.url, administrator)).open("/registry");
  const link = parse(html).querySelector("[aria-labelledby=setup] a[href*='seasons/new']");
  await submit(host.url, administrator, link!.getAttribute("href")!);
}

export async function goTo(host: Host, day: string) {
  await host.settled();
  await host.clock.advance(Date.parse(`${day}T02:00:00Z`) - host.clock.now(), { isIdle: true });
  await host.settled();
  closeBrowsers();
}

export async function nominate({ url }: Host, season: string, award: "FLAG_VCA" | "MERIT_CHAIR") {
  const input = {
    name,
    officer,
    season,
    award,
    achievements: "Doanh thu tăng 12 %.",
    earlierAwards: "",
    files: readSampleDossier("htx-nam-yang", award),
  } as const;
  const id = await draftNomination(url, input);
  await completeDossier(url, id, input);
  await submitNomination(url, id, officer);
  await reviewByMail(url, reviewer, name, { answer: "approve" });
  return id;
}
