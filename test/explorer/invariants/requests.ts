import { openHome } from "../moves/home.ts";
import { findPerson } from "../world/directory.ts";
import type { World } from "../world/world.ts";

/** A dossier ends without the answer to a question, so finishing alone would not show a lost one. */
export async function checkOpenQuestions(world: World) {
  for (const { id, state, ownerId, eventKinds = [] } of world.records.all("nomination")) {
    const isOpen = eventKinds.includes("question-asked") && !eventKinds.includes("question-answered");
    const mayBeSuperseded = eventKinds.includes("resubmitted");
    if (state !== "in-stage" || !isOpen || mayBeSuperseded) continue;
    const officer = findPerson(world, `officer@${ownerId}`);
    const browser = officer && (await world.browsers.signIn(officer));
    if (!browser) continue;
    const { tasks } = await openHome(world, browser);
    if (!tasks.some(({ kind }) => kind === "question"))
      world.fail("everything finishes", "question", `${officer.email} has no task for the question about ${id}`);
  }
}
