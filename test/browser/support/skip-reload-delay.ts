import type { Page } from "playwright-core";

/** It asks for its own address, because each reload uses up one of the few that the page allows. */
const script = `addEventListener("load", async () => {
  const refresh = document.querySelector("meta[http-equiv=refresh][content*='look=']");
  if (!refresh) return;

  const isStillWaiting = async () => (await (await fetch(location.href)).text()).includes('http-equiv="refresh"');
  // A request fails when the page is left meanwhile.
  do await new Promise((resolve) => setTimeout(resolve, 200));
  while (await isStillWaiting().catch(() => true));
  location.replace(refresh.content.split("url=")[1]);
})`;

/**
 * A page that waits for an upload reloads itself after two seconds. This makes the context's pages follow that reload as
 * soon as the file is checked. The first test of `uploads.test.ts` waits for the real one.
 */
export async function skipReloadDelay(page: Page): Promise<void> {
  await page.context().addInitScript(script);
}
