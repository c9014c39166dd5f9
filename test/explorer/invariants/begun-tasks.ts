import { routes } from "#schemas/routes/routes.ts";
import { openHome, pressButton } from "../moves/home.ts";
import type { Browser } from "../world/browser.ts";
import { seatHolders } from "../world/directory.ts";
import type { Change } from "../world/records.ts";
import type { World } from "../world/world.ts";
import { checkTaskPage } from "./offers.ts";

const [resendRoute, openRoute] = [routes.resend(), routes.openTask()];

/**
 * A task on a home page can be begun: its button never answers that it no longer waits. This is checked for everybody
 * whose role or record a step has changed, because a successor is the likeliest to be shown somebody else's work.
 */
export function watchBegunTasks(world: World) {
  const changedIds = new Set<string>();
  const asked = new Set<string>();

  /** Only five emails an hour may be asked for, so a task asks for its email once. */
  async function beginTasks(browser: Browser, pressed: readonly string[]) {
    for (const task of (await openHome(world, browser)).tasks) {
      const { button, title } = task;
      const key = `${browser.person?.id} ${title}`;
      if (!button || !pressed.includes(button.route) || asked.has(key)) continue;

      if (button.route === resendRoute) asked.add(key);
      await checkTaskPage(world, browser, task, await pressButton(browser, button));
    }
  }

  return {
    note: (changes: readonly Change[]) => {
      for (const { kind, after } of changes) {
        if (kind === "person") changedIds.add(after.id);
        if (kind === "role") changedIds.add(after.personId);
      }
    },
    /** A roll call has pressed everybody's other buttons itself. */
    check: async ({ isRollCall, isDisturbance }: { isRollCall: boolean; isDisturbance: boolean }) => {
      const people = seatHolders(world).filter(({ id }) => isRollCall || (isDisturbance && changedIds.has(id)));
      changedIds.clear();
      for (const person of people) {
        const browser = await world.browsers.signIn(person);
        if (browser) await beginTasks(browser, isRollCall ? [resendRoute] : [resendRoute, openRoute]);
      }
    },
  };
}
