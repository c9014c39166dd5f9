import { submitMessages } from "#functions/nominations/submit/submit.messages.ts";
import { closeBrowsers } from "#infra/scenarios/demo/browser.ts";
import { submitNomination, uploadFiles } from "#infra/scenarios/demo/steps/nominate.ts";
import { createSampleScan } from "#infra/scenarios/demo/steps/submission.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import { inventName } from "../forms/answers.ts";
import { textOf } from "../forms/page.ts";
import { allianceOf, findPerson } from "../world/directory.ts";
import { drive, nominate } from "./dossiers.ts";
import type { Play } from "./play.ts";
import { hourMs, wait } from "./wait.ts";

/** In the last minute of a season, an officer presses Submit while a file is being checked. That press is on time. */
export async function submitAtClosing(play: Play, unit: string): Promise<void> {
  const { world, chooser } = play;
  const { clock, url } = world.host;
  const today = world.today();
  const season = world.records
    .all("season")
    .find(({ closes, allianceId }) => closes === today && allianceId === allianceOf(world, unit)?.id);
  // The check of the draft's own files takes two of the last three minutes.
  const leftMs = Date.parse(`${today}T23:57:05+07:00`) - clock.now();
  if (!season || leftMs <= 0) return;
  await wait(play, leftMs / hourMs);
  closeBrowsers();
  const nominee = { unit, person: inventName(chooser), award: "MERIT_PROVINCE" } as const;
  const id = await nominate(play, { move: "nominate", ...nominee, season: season.id, isDraft: true });
  const officer = findPerson(world, `officer@${unit}`);
  if (id === undefined || !officer) return;
  const readSubmitPage = async () =>
    textOf((await (await world.browsers.signIn(officer))?.open(`/nominations/${id}/submit`))?.main);
  // A press is kept only if nothing but a scan stops it. The unit may still await its admission, for example.
  const hasObstacle = (await readSubmitPage()).includes(submitMessages.vi.obstaclesTitle);
  const { required } = getAward(nominee.award);
  const files = await Promise.all(required.map(async (slot) => ({ slot, ...(await createSampleScan(`${slot} 2`)) })));
  world.tell("upload the last pages at 23:59, press Submit at once, and go to bed");
  await drive(play, () => uploadFiles(url, id, officer.email, files));
  await drive(play, () => submitNomination(url, id, officer.email));
  await world.finishScans();
  await wait(play, 2);
  if (world.records.find("nomination", id)?.state !== "draft") return;
  // Something else may rightly stop it, such as a unit that ended at midnight.
  const text = await readSubmitPage();
  if (text.includes("hệ thống sẽ tự nộp"))
    world.fail("a timely press counts", "waiting", `${id} still waits, although its scan and a sweep have ended`);
  if (!hasObstacle && text.includes("đã hết hạn nhận hồ sơ"))
    world.fail("a timely press counts", "late", `${id} is refused as late, although only a scan stopped it in time`);
}
