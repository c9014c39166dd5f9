// @module-tag long

import { copyFileSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { createDecisionKey } from "#infra/local/emulators/kms/key-ring.ts";
import { makeBackup } from "#infra/local/host/backup/make-backup.ts";
import { restoreBackup } from "#infra/local/host/backup/restore-backup.ts";
import { writeSendingState } from "#infra/local/host/backup/sending-state.ts";
import { hasIntactObject, listIndexedObjects, objectPath } from "#infra/local/host/backup/stored-objects.ts";
import { readSystemId } from "#infra/local/host/data-folder/system-id.ts";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, createBrowser, pollUntil, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { fetchEmailsTo, waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { demoStartMs, loadBaseRegistry, loadDemoRegistry } from "#infra/scenarios/demo/start-demo.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import { draftDecision, signByMail } from "#infra/scenarios/demo/steps/sign.ts";
import { linkRoutes } from "#schemas/routes/link-routes.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { unpackOldFolder } from "#test/local/migrations/old-folder.ts";
import { createSubmittedNomination } from "../support/create-nomination.ts";

async function withHost<Result>(dataDir: string, act: (host: Host) => Promise<Result>): Promise<Result> {
  closeBrowsers();
  await using cleanup = new AsyncDisposableStack();
  const host = await startHost({ dataDir, port: 0, clockStart: demoStartMs, env: {} });
  cleanup.defer(host.close);
  return await act(host);
}

async function draftFor(host: Host, person: string) {
  const nomination = await createSubmittedNomination(host, { person });
  const { name } = nomination;
  await reviewByMail(host.url, demoUsers.reviewerIn["Gia Lai"], name, { answer: "approve" });
  await reviewByMail(host.url, demoUsers.desk, name, { answer: "approve", score: "92" });
  await draftDecision(host.url, demoUsers.desk, "dot-xuat-2022", "MERIT_CHAIR");
  await host.settled();
  return nomination;
}

async function signAndDownload(host: Host, number: number, subject = "Bằng khen của Chủ tịch") {
  await signByMail(host.url, demoUsers.chairman, subject);
  await host.settled();
  return Buffer.from(await createBrowser(host.url).download(`/verify/${number}/2022/decision.pdf`));
}

const findDecisionHash = (data: string) =>
  listIndexedObjects(data).find(({ key }) => key.startsWith("decisions/"))!.sha256;

it("takes back the decisions that were sealed after the backup of a lost disk", async () => {
  await using folder = await createTempFolder();
  const [data, backup, signed] = [join(folder.path, "data"), join(folder.path, "backup"), join(folder.path, "signed")];
  await createDecisionKey(join(data, "kms"));
  const [first, second] = await withHost(data, async (host) => {
    await loadBaseRegistry(host);
    await loadDemoRegistry(host);
    await draftFor(host, "Siu Trước");
    await makeBackup(data, backup, {});
    const pdf = await signAndDownload(host, 1);
    await draftFor(host, "Siu Sau");
    return [pdf, await signAndDownload(host, 2)] as const;
  });
  rmSync(data, { recursive: true });
  const restore = (files: Record<string, Buffer>) => {
    rmSync(signed, { recursive: true, force: true });
    mkdirSync(signed);
    for (const [name, bytes] of Object.entries(files)) writeFileSync(join(signed, name), bytes);
    return restoreBackup(backup, data, "replace", { SIGNED_PDFS: signed });
  };

  const changed = Buffer.concat([first, Buffer.from("\n")]);
  await expect(restore({ "1.pdf": first, "changed.pdf": changed, "empty.pdf": Buffer.alloc(0) })).rejects.toThrow(
    /changed\.pdf is not a decision.*empty\.pdf is not a decision/su,
  );
  expect(readSystemId(data)).toBeUndefined();

  const partial = await restore({ "2.pdf": second, "2 (1).PDF": second, "Thumbs.db": changed });
  expect(partial.laterDecisions).toMatchObject({ withFile: ["2/2022"], withoutFile: ["1/2022"] });
  const repeated = await restore({ "1.pdf": first });
  expect(repeated.laterDecisions).toMatchObject({ withFile: ["1/2022", "2/2022"], withoutFile: [] });

  writeSendingState(data, "declared");
  await withHost(data, async (host) => {
    const { text } = await createBrowser(host.url).open("/verify/2/2022");
    expect(text).toMatch(/do Liên minh HTX Việt Nam ban hành.*Siu Sau/su);

    expect(first.equals(await signAndDownload(host, 1))).toBe(true);
    const verified = await host.invoke("VerifyRecord", { asked: "01/2022" });
    expect(verified, JSON.stringify(verified)).toMatchObject({ outcome: "fits" });

    await draftFor(host, "Siu Sau");
    const link = await waitForEmailedLink(host.url, demoUsers.chairman, "sign", "Bằng khen của Chủ tịch");
    expect((await createBrowser(host.url).open(link)).text).toMatch(/Dự thảo trùng.*số 02\/QĐ-LMHTXVN.*Siu Sau/su);

    const mails = await fetchEmailsTo(host.url, demoUsers.desk);
    expect(mails.filter(({ subject }) => subject.includes("kiểm tra lại việc đã làm"))).toHaveLength(1);
  });
});

it("takes a PDF that arrives after go-live without a second loss, but lets NOTHING_LOST hide no real one", async () => {
  await using folder = await createTempFolder();
  const [data, backup, signed] = [join(folder.path, "data"), join(folder.path, "backup"), join(folder.path, "signed")];
  await createDecisionKey(join(data, "kms"));
  mkdirSync(signed);
  await withHost(data, async (host) => {
    await loadBaseRegistry(host);
    await loadDemoRegistry(host);
    await draftFor(host, "Siu Muộn");
    await makeBackup(data, backup, {});
    writeFileSync(join(signed, "1.pdf"), await signAndDownload(host, 1));
  });
  const handIn = () => restoreBackup(backup, data, "replace", { NOTHING_LOST: "1", SIGNED_PDFS: signed });
  await expect(handIn()).rejects.toThrow("lacks decision 1/2022");
  rmSync(data, { recursive: true });
  await expect(handIn()).rejects.toThrow("lacks decision 1/2022");

  await restoreBackup(backup, data, "replace", { LAST_DECISION: "01/2022" });
  writeSendingState(data, "declared");
  await withHost(data, (host) => host.settled());
  await makeBackup(data, backup, {}, { replaces: true });

  expect(await handIn()).toMatchObject({ lostSince: undefined, laterDecisions: { withFile: ["1/2022"] } });
  writeSendingState(data, "declared");
  const regained = await withHost(data, (host) => signAndDownload(host, 1));
  expect(regained.equals(readFileSync(join(signed, "1.pdf")))).toBe(true);
});

async function draftRevocation(host: Host) {
  const desk = await signedInBrowser(host.url, demoUsers.desk);
  const { links } = await desk.open("/decisions?season=dot-xuat-2022");
  const decision = links.find(({ href }) => /\/decisions\/d-\w+$/u.test(href))!.href;
  const isAmendForm = ({ action }: { readonly action: string }) => action.includes("/amend/");
  const preview = await desk.send(await desk.open(`${decision}/amend/revoke`), isAmendForm, {
    scope: "whole",
    reason: "Kê khai gian dối thành tích.",
    basis: "khoản 1 Điều 96 Luật Thi đua, khen thưởng",
    askedBy: "Thanh tra Liên minh",
    action: "preview",
  });
  await desk.send(preview, isAmendForm, { action: "send" });
  await host.settled();
}

it("revokes an award again from the revocation's PDF, whether the backup has its decision or only the draft", async () => {
  await using folder = await createTempFolder();
  const [data, SIGNED_PDFS] = [join(folder.path, "data"), join(folder.path, "signed")];
  await createDecisionKey(join(data, "kms"));
  mkdirSync(SIGNED_PDFS);
  const { id, officer } = await withHost(data, async (host) => {
    await loadBaseRegistry(host);
    await loadDemoRegistry(host);
    const nomination = await draftFor(host, "Siu Hủy");
    await makeBackup(data, join(folder.path, "draft"), {});
    writeFileSync(join(SIGNED_PDFS, "quyet-dinh.pdf"), await signAndDownload(host, 1));
    await makeBackup(data, join(folder.path, "decision"), {});
    await draftRevocation(host);
    writeFileSync(join(SIGNED_PDFS, "huy-bo.pdf"), await signAndDownload(host, 2, "Thu hồi"));
    return nomination;
  });

  for (const backup of ["decision", "draft"]) {
    rmSync(data, { recursive: true });
    await restoreBackup(join(folder.path, backup), data, "replace", { SIGNED_PDFS });
    writeSendingState(data, "declared");
    await withHost(data, async (host) => {
      if (backup === "draft") await signAndDownload(host, 1);
      const browser = await signedInBrowser(host.url, officer);
      // The step that closes the dossier can lose to the revocation's write, and its retry waits for the clock.
      const text = await pollUntil("the dossier's ending", async () => {
        const page = await browser.open(`/nominations/${id}`);
        return page.text.includes("đang ban hành") ? undefined : page.text;
      });
      expect(text).toContain("Khen thưởng đã bị thu hồi");
      expect((await browser.open(`/nominations/${id}/certificate.pdf`)).status).toBe(404);
      const verified = await host.invoke("VerifyRecord", { asked: "01/2022" });
      expect(verified, JSON.stringify(verified)).toMatchObject({ outcome: "fits" });
    });
  }
});

it("mentions lost work on the page for an unknown link of any kind, or an unknown receipt", async () => {
  await using folder = await createTempFolder();
  const [data, backup] = [join(folder.path, "data"), join(folder.path, "backup")];
  const [token, notice] = ["a".repeat(43), "đã được khôi phục từ bản sao lưu"];
  await withHost(data, async (host) => {
    await loadBaseRegistry(host);
    expect((await createBrowser(host.url).open(linkRoutes.ballot(token))).text).not.toContain(notice);
    await makeBackup(data, backup, {});
  });
  await restoreBackup(backup, data, "replace", {});

  await withHost(data, async (host) => {
    const browser = createBrowser(host.url);
    for (const toPath of Object.values(linkRoutes)) {
      const { status, text } = await browser.open(toPath(token));
      expect([status, text], toPath(token)).toEqual([404, expect.stringContaining(notice)]);
    }
    expect((await browser.open(linkRoutes.ballot(token.slice(1)))).text).not.toContain(notice);

    const receipt = { session: "s-0000000000000001", receipt: "ABCD EFGH JKLM 2345" };
    const answer = await browser.send(
      await browser.open("/receipts"),
      ({ action }) => action.endsWith("/receipts"),
      receipt,
    );
    expect(answer.text).toContain(notice);
  });
});

it("mends an earlier release's backup with its own PDF, and refuses that of another system", async () => {
  await using own = await unpackOldFolder("format-1-played");
  await using foreign = await unpackOldFolder("format-14-open-vote");
  const [backup, SIGNED_PDFS] = [join(own.path, "backup"), join(own.path, "signed")];
  const sha256 = findDecisionHash(own.data);
  mkdirSync(SIGNED_PDFS);
  copyFileSync(objectPath(own.data, sha256), join(SIGNED_PDFS, "own.pdf"));
  rmSync(objectPath(own.data, sha256));
  await makeBackup(own.data, backup, {});

  await restoreBackup(backup, own.data, "replace", { SIGNED_PDFS });
  expect(hasIntactObject(own.data, sha256)).toBe(true);

  copyFileSync(objectPath(foreign.data, findDecisionHash(foreign.data)), join(SIGNED_PDFS, "foreign.pdf"));
  await expect(restoreBackup(backup, own.data, "replace", { SIGNED_PDFS })).rejects.toThrow(
    "foreign.pdf is sealed with a key",
  );
});
