import type { Host } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser, type SimulatedBrowser } from "../../demo/browser.ts";
import { demoUsers } from "../../demo/demo-users.ts";

/** Lists those of the given alarms that have fired, at any time since the host started. */
export const listFiredAlarms = (host: Pick<Host, "figures">, ...names: string[]): string[] =>
  host
    .figures()
    .filter(({ name, lastAlarmAt }) => names.includes(name) && lastAlarmAt !== undefined)
    .map(({ name }) => name);

/**
 * Returns a function that lists which of the given alarms have fired since this call. An alarm that is still on from an
 * earlier disruption counts only if it got a new data point.
 */
export function watchAlarms(host: Pick<Host, "figures">): (...names: string[]) => string[] {
  const before = new Map(host.figures().map(({ name, lastAlarmAt }) => [name, lastAlarmAt]));
  return (...names) =>
    host
      .figures()
      .filter(({ name, lastAlarmAt }) => names.includes(name) && lastAlarmAt !== before.get(name))
      .map(({ name }) => name);
}

/** Signs in again, because disruptions move the clock past a session's end. */
export function signInAgain({ url }: Host, email: string): Promise<SimulatedBrowser> {
  closeBrowsers();
  return signedInBrowser(url, email);
}

/** Returns `["desk"]` if the desk's page has the text, and otherwise an empty list. */
export async function findOnDesk(host: Host, text: string): Promise<string[]> {
  const page = await (await signInAgain(host, demoUsers.desk)).open("/desk");
  return page.text.includes(text) ? ["desk"] : [];
}
