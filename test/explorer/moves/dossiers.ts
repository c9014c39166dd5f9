import { draftNomination, submitNomination, uploadFiles } from "#infra/scenarios/demo/steps/nominate.ts";
import { createSampleScan } from "#infra/scenarios/demo/steps/submission.ts";
import { type AwardCode, getAward } from "#schemas/catalogue/awards.ts";
import { type Nomination } from "#schemas/nominations/nomination.ts";
import { byId } from "../chooser.ts";
import { describePerson, findPerson, currentRoles } from "../world/directory.ts";
import { type World } from "../world/world.ts";
import { cutUpload } from "./cut-uploads.ts";
import type { Play } from "./play.ts";
import { reusePapers } from "./reuse.ts";
import type { Move } from "./step.ts";
import { uploadInHaste } from "./uploads.ts";
import { walk } from "./walk.ts";

/** A driver throws a plain error when the product refuses it, which a disturbance may rightly cause. */
export async function drive<Result>(play: Play, action: () => Promise<Result>) {
  try {
    return await action();
  } catch (error) {
    if (!(error instanceof Error) || error.name !== "Error") throw error;
    play.world.tell(`it is refused: ${error.message.replaceAll(/\s+/g, " ").slice(0, 300)}`);
    return undefined;
  } finally {
    await play.settle();
  }
}

/** Returns the id of the draft, unless the product refuses it. */
export async function nominate(play: Play, move: Extract<Move, { move: "nominate" }>) {
  const { world } = play;
  const { unit, season, person, writer, isDraft = false } = move;
  const award = move.award as AwardCode;
  const officer = findPerson(world, writer ?? `officer@${unit}`);
  if (!officer) return undefined;
  world.tell(`As ${describePerson(world, officer)}, draft ${award} in ${season} for ${person ?? "the unit"}`);
  const id = await drive(play, () =>
    draftNomination(world.host.url, {
      // The draft's id derives from this, and a new unit's id differs between runs.
      name: `${byId(world.records.find("organisation", unit) ?? { id: unit })} ${play.chooser.seed}`,
      officer: officer.email,
      ...(writer !== undefined && { unit }),
      season,
      award,
      ...(person !== undefined && { person: { name: person, position: "Giám đốc" } }),
      achievements: "- Hoàn thành xuất sắc nhiệm vụ (dữ liệu mẫu).",
      merit: "Hoàn thành xuất sắc nhiệm vụ",
      earlierAwards: "",
      files: [],
    }),
  );
  if (id !== undefined) await completeDossier(play, id, !isDraft);
  return id;
}

/** Lists the ids of those who may write or compare a paper dossier. Reviewers come last, because a writer cannot appraise. */
function listOffice(world: World, { writing, allianceId, seasonId, award }: Nomination): string[] {
  const isOwnSeason = world.records.find("season", seasonId)?.allianceId !== undefined;
  if (!writing || !isOwnSeason || award === "COMMENDATION") return [];
  return currentRoles(world)
    .filter(
      ({ role, organisationId }) =>
        ["administrator", "desk"].includes(role) || (role === "reviewer" && organisationId === allianceId),
    )
    .toSorted((one, other) => Number(one.role === "reviewer") - Number(other.role === "reviewer"))
    .map(({ personId }) => personId)
    .filter((personId) => personId !== world.setbacks.gone?.id);
}

/** If a paper dossier's writer has left, the first of the office who may takes it over. */
async function findOrReplaceWriter(play: Play, { id, writing }: Nomination, office: readonly string[]) {
  const { world } = play;
  if (!writing) return undefined;
  if (office.includes(writing.personId)) return findPerson(world, writing.personId);
  for (const personId of office) {
    const person = findPerson(world, personId);
    const browser = person && (await world.browsers.signIn(person));
    const page = await browser?.open(`/nominations/${id}`);
    if (!browser || !page?.main.querySelector("[name=takeOver]")) continue;
    const fields = { takeOver: [writing.personId] };
    await walk(play, browser, page, { goal: "/nominations/{id}/confirm", fields, isDutiful: true, sending: "once" });
    return person;
  }
  return undefined;
}

/** Declares a copy of the signed papers, if the person's page offers that. */
async function declareCopy(play: Play, id: string, personId: string) {
  const person = findPerson(play.world, personId);
  const browser = person && (await play.world.browsers.signIn(person));
  const page = await browser?.open(`/nominations/${id}`);
  const seen = page?.main.querySelector("[name=onPaper]")?.getAttribute("value");
  if (!browser || !page || !seen) return;
  const fields = { onPaper: [seen] };
  await walk(play, browser, page, { goal: "/nominations/{id}/confirm", fields, isDutiful: true, sending: "once" });
}

/** Scores a draft or a returned dossier, uploads what it lacks and, if asked to, submits it. */
export async function completeDossier(play: Play, id: string, isSubmitted: boolean) {
  const { world } = play;
  const nomination = world.records.find("nomination", id);
  if (!nomination || !["draft", "returned"].includes(nomination.state)) return;
  const office = listOffice(world, nomination);
  const writer = await findOrReplaceWriter(play, nomination, office);
  const officer = writer ?? findPerson(world, `officer@${nomination.ownerId}`);
  const browser = officer && (await world.browsers.signIn(officer));
  if (!browser) return;
  const { award, state, returnReasons, visit, scoreSheet } = nomination;
  world.tell(`as ${officer.email}, complete ${isSubmitted ? "and submit " : ""}/nominations/${id}`);
  const fillIn = async (part: string, fields = {}) => {
    const page = await browser.open(`/nominations/${id}/${part}`);
    const goal = `/nominations/{id}/${part}`;
    await walk(play, browser, page, { goal, fields, isDutiful: true, sending: "once" });
  };
  if (returnReasons.some(({ slot }) => slot === undefined))
    await fillIn("details", { achievements: [`- Đã bổ sung lần ${visit} (dữ liệu mẫu).`] });
  // Saved points are looked at again only if the product refuses the dossier.
  if (award.startsWith("FLAG") && !scoreSheet) await fillIn("scores");
  // A draft that has no letter yet can have the product write one, which the unit's head confirms.
  const papers = getAward(award).required.filter((slot) => isSubmitted || slot !== "submission-letter");
  const isOneScan = writer !== undefined && play.chooser.chance("one scan", 0.7);
  const reused = await reusePapers(play, browser, id, papers);
  const slots = isOneScan ? (["whole-dossier"] as const) : papers.filter((slot) => !reused.includes(slot));
  const oneFile = play.chooser.chance("one file for all papers", 0.1) && (await createSampleScan("Các giấy tờ"));
  const files = await Promise.all(
    slots.map(async (slot) => {
      const isReturned = returnReasons.some((reason) => (isOneScan ? reason.slot : reason.slot === slot));
      const scan = await createSampleScan(isReturned ? `${slot} ${visit}` : slot);
      return { slot, ...scan, ...(oneFile && !isReturned && { bytes: oneFile.bytes }) };
    }),
  );
  await drive(play, () => uploadFiles(world.host.url, id, officer.email, files));
  await world.finishScans();
  if (!isSubmitted) return;
  const which = state === "returned" ? "again" : "first";
  const reply =
    state === "returned" && play.chooser.chance("reply", 0.5) ? `Xin giải trình lần ${visit} (mẫu).` : undefined;
  const confirmFacts = async () => {
    // The final check offers the writer's declaration too.
    if (isOneScan && nomination.current === 0) return;
    if (writer) {
      for (const personId of nomination.current > 0 ? office : [writer.id]) await declareCopy(play, id, personId);
      return;
    }
    const page = await browser.open(`/nominations/${id}`);
    if (!page.main.querySelector("a[href$=confirm]")) return;
    await walk(play, browser, page, { goal: "/nominations/{id}/confirm", isDutiful: true, sending: "once" });
  };
  const submit = async () => {
    if (nomination.writing) await confirmFacts();
    await drive(play, () => submitNomination(world.host.url, id, officer.email, which, reply));
    if (reply === undefined || world.records.find("nomination", id)?.dossierVersion === nomination.dossierVersion)
      return;
    if (!(await browser.open(`/nominations/${id}`)).main.textContent.includes(reply))
      world.fail("texts are whole", "reply", `The history of ${id} lacks the reply of ${officer.email}`);
  };
  const papersPage = await browser.open(`/nominations/${id}/files`);
  await cutUpload(play, browser, papersPage, async () => {
    await play.settle();
    const { version = 0, dossierVersion } = world.records.find("nomination", id) ?? {};
    const nonce = papersPage.main.querySelector("[name=nonce]")?.getAttribute("value") ?? "";
    const url = new URL(`/nominations/${id}/submit`, papersPage.url);
    world.tell(
      `submit the unfinished dossier → ${await browser.upload(url, new URLSearchParams({ nonce, seen: String(version) }))}`,
    );
    await play.settle();
    if (world.records.find("nomination", id)?.dossierVersion !== dossierVersion)
      world.fail("uploads are whole", "submit", `${id} was submitted with an unfinished paper`);
  });
  const filesPage = world.traits.includes("scan-lag") && (await browser.open(`/nominations/${id}/files`));
  if (filesPage && (await uploadInHaste(play, browser, filesPage))) {
    await submit();
    await world.finishScans();
  }
  await submit();
  if (!scoreSheet || world.records.find("nomination", id)?.state !== state) return;
  await fillIn("scores");
  await submit();
}
