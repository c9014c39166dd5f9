import { byId } from "../chooser.ts";
import { administrator } from "../plan/scenes.ts";
import { describePerson, findPerson, successorOf } from "../world/directory.ts";
import type { Play } from "./play.ts";
import { walk } from "./walk.ts";

/** The reviewer or the administrator finds that a grantor's answer has a wrong number, and corrects the whole paper. */
export async function correctAnswer(play: Play): Promise<void> {
  const { world, chooser } = play;
  const lines = world.records.all("earlierAward").flatMap((entry) => {
    const paper = entry.source && world.records.find("submission", entry.source.submissionId);
    return paper?.kind === "proposal" && entry.replacedBy === undefined ? { ...entry, paper } : [];
  });
  const line = chooser.pick("line", lines, byId);
  if (!line) return;
  const who = chooser.pick("who", [administrator, `reviewer@${successorOf(world, line.paper.allianceId)}`]);
  const person = findPerson(world, who);
  const browser = person && (await world.browsers.signIn(person));
  const page = await browser?.open(`/earlier-awards/${line.id}`);
  const href = page?.main.querySelector("a[href*='submission=']")?.getAttribute("href");
  if (!browser || !href) return;
  world.tell(`As ${describePerson(world, person)}, correct the number of ${line.id} for its whole paper`);
  const fields = { number: [`${chooser.integer("number", 901, 999)}/QĐ-UBND`] };
  const goal = "/units/{unit}/earlier-awards";
  await walk(play, browser, await browser.open(href), { goal, fields, isDutiful: true });
}
