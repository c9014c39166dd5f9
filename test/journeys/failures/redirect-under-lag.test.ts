// @module-tag long

import { expect, it } from "vitest";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { startSeasonHost } from "../support/season-host.ts";

it("shows a change after its redirect, while another browser still meets the lag", async () => {
  // So long that only `settled` ends it.
  await using host = await startSeasonHost({ env: { INDEX_LAG_MS: "999999999" } });
  const other = await signedInBrowser(host.url, demoUsers.desk);
  closeBrowsers();
  const sender = await signedInBrowser(host.url, demoUsers.desk);

  const [path, name] = ["/registry/clusters/2022/tay-nguyen", "Cụm Cao Nguyên Xanh"];
  const list = await sender.send(await sender.open(path), ({ action }) => action.endsWith(path), {
    name,
  });
  expect(list.text).toContain(name);
  expect((await other.open(list.url)).text).not.toContain(name);
  await host.settled();
  expect((await other.open(list.url)).text).toContain(name);
});
