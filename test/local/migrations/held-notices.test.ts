// @module-tag long

import { afterAll, expect, it } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";
import { unpackOldFolder } from "./old-folder.ts";

afterAll(closeBrowsers);

it.each([
  {
    name: "format-10-open-vote",
    to: "hoso@htx-namyang.example",
    news: "Lý do: Kê khai gian dối thành tích, theo Kết luận số 15/KL-TTr.",
    page: "03/QĐ-LMHTXVN",
  },
  {
    name: "format-12-open-vote",
    to: demoUsers.reviewerIn["Đắk Lắk"],
    news: "Lê Thị Mẫu đã bỏ hồ sơ đề nghị",
    page: "Y Khoa Êban",
  },
] as const)(
  "sends the notice that $name holds, with a link that its reader can open",
  async ({ name, to, news, page }) => {
    await using folder = await unpackOldFolder(name);
    const host = await startHost({ dataDir: folder.data, port: 0, env: {} });
    await using cleanup = new AsyncDisposableStack();
    cleanup.defer(() => host.close());

    await host.settled();
    await host.clock.advance(86_400_000, { isIdle: true });
    await host.settled();

    const digest = (await fetchEmailsTo(host.url, to)).find(({ mailId }) => mailId?.startsWith("daily-"))!;
    const text = digest.text.replaceAll(/\s+/gu, " ");
    for (const body of [text, digest.html]) expect(body).toContain(news);

    const link = new URL(/http\S+/u.exec(text.slice(text.indexOf(news)))![0]);
    expect(link.origin).toBe(host.url);
    const reader = await signedInBrowser(host.url, to);
    expect((await reader.open(link.pathname)).text).toContain(page);
  },
);
