// @module-tag premerge

import { afterAll, expect, it } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { unpackOldFolder } from "./old-folder.ts";

afterAll(closeBrowsers);

/** Format 22's release counted a title that may be a namesake's. Its row now has two sums, and is left out of the total. */
const laterTexts: Record<string, string> = { "2.980.000 đồng": "1.490.000 đồng (chưa gồm 1 trường hợp trùng họ tên" };

it.each([
  { name: "format-15-open-vote", what: "the entered deadlines", pageCount: 4 },
  { name: "format-16-open-vote", what: "the council's day and a missed deadline", pageCount: 3 },
  { name: "format-17-open-vote", what: "a tidied name and a reworded post", pageCount: 4 },
  { name: "format-18-open-vote", what: "a waiting correction, reused papers and a kept mailbox", pageCount: 5 },
  { name: "format-19-open-vote", what: "an old Word file, one file as two papers, and blank papers", pageCount: 2 },
  { name: "format-20-open-vote", what: "a cut upload, waiting corrections and old registers", pageCount: 11 },
  { name: "format-21-open-vote", what: "two cut uploads, corrected names and an ended unit", pageCount: 14 },
  { name: "format-22-open-vote", what: "a gap, namesakes and a revoked title", pageCount: 9 },
  { name: "format-23-open-vote", what: "scheduled votes, a proofread draft and a college", pageCount: 8 },
] as const)("$name shows $what as its release did", async ({ name, pageCount }) => {
  await using folder = await unpackOldFolder(name);
  const host = await startHost({ dataDir: folder.data, port: 0, env: {} });
  await using cleanup = new AsyncDisposableStack();
  cleanup.defer(() => host.close());
  const { shown, shownTo } = folder.facts();
  const pages = Object.entries({ [demoUsers.administrator]: shown, ...shownTo }).flatMap(([email, textsByPath]) =>
    Object.entries(textsByPath!).map(([path, texts]) => ({ email, path, texts })),
  );

  expect(pages).toHaveLength(pageCount);
  for (const { email, path, texts } of pages) {
    const reader = await signedInBrowser(host.url, email);
    const { text } = await reader.open(path);
    for (const expected of texts) expect(text, path).toContain(laterTexts[expected] ?? expected);
  }
});
