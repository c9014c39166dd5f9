// @module-tag premerge

import { createHash } from "node:crypto";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { verifyAgainstSignedFile } from "#functions/audit/verify/verify-signed.ts";
import { confirmCopy } from "#functions/decisions/external/confirm-copy.handler.ts";
import { signingMessages } from "#functions/decisions/external/signing.messages.ts";
import { replaceCopy } from "#functions/decisions/replace/replace-copy.handler.ts";
import { signReplacements } from "#functions/decisions/replace/replacement-steps.ts";
import { verifyDecision } from "#functions/decisions/verify/verify-decision.handler.ts";
import { addToReplacement } from "#functions/nominations/documents/decision-copy.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { signAsProvince as sign } from "#test/support/a-submission.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { officeFixture } from "../external/office-fixture.ts";
import { aScan, overwriteName } from "../external/papers.ts";

type Fields = Readonly<Record<string, string>>;

const { refusals } = signingMessages.vi;
const reason = "Đã quét nhầm bản in chưa ký";
const hashOf = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest("hex");

let deps: Awaited<ReturnType<typeof officeFixture>>;
let id: string;
let drawn: Uint8Array;
let wrong: Uint8Array;
let right: Uint8Array;
let restore: () => void;
beforeAll(async () => {
  deps = await officeFixture();
  const office = await deps.approve();
  id = office.id;
  [drawn, wrong, right] = await Promise.all([office.download("12"), aScan("chua ky"), aScan("da ky")]);
  await office.send(wrong, "12");
  await office.publish();
  restore = deps.keep();
});
beforeEach(() => {
  restore();
});
afterAll(() => deps.close());

const requestOf = (who: string, fields?: Fields) => ({
  ...aSignedInRequest(signedInAs(who), { method: fields ? "POST" : "GET", form: new URLSearchParams(fields) }),
  params: { id },
});

async function send(bytes: Uint8Array) {
  await addToReplacement(deps, deps.upload(id, bytes));
  return parsePage(await replaceCopy(deps, requestOf("desk", { reason, sha256: hashOf(bytes) })));
}

const answer = async (who: string, fields: Fields) => parsePage(await confirmCopy(deps, requestOf(who, fields)));
const confirm = (bytes: Uint8Array, who = "admin") =>
  answer(who, { answer: "approve", number: "12", date: "2022-11-10", sha256: hashOf(bytes) });

async function replaceWith(bytes: Uint8Array) {
  await send(bytes);
  await confirm(bytes);
  await signReplacements(deps);
}

const publicHash = async () => {
  await signReplacements(deps);
  return (await deps.verify("12")).json["sha256"];
};
const hasTask = async (who: string) =>
  (await loadTasks(deps, signedInAs(who))).rows.some(({ kind }) => kind === "confirmReplacement");
const listDifferences = async () =>
  (await verifyAgainstSignedFile(deps, await deps.getDecision(id))).flatMap(({ differences }) => differences);

describe("a confirmed replacement", () => {
  it("is the public file, and is listed with its reason", async () => {
    await replaceWith(right);
    const { json, text } = await deps.verify("12");
    expect(json).toMatchObject({
      proof: "confirmed",
      sha256: hashOf(right),
      replacements: [{ reason, replaces: hashOf(wrong), sha256: hashOf(right) }],
    });
    expect(text).toContain(`Thay ngày 10/11/2022. Lý do: ${reason}`);
  });

  it("leaves the decision's record as it was", async () => {
    const before = await deps.getDecision(id);
    await replaceWith(right);
    expect(await deps.getDecision(id)).toEqual(before);
    expect(await listDifferences()).toEqual([]);
  });

  it("is reported to the chairman", async () => {
    await replaceWith(right);
    expect(deps.mails.findLast(({ to }) => to.personId === "chu-tich")?.text).toContain(reason);
  });

  it("makes /verify recognise the earlier file as replaced", async () => {
    await replaceWith(right);
    const compare = async (bytes: Uint8Array) => {
      const query = new URLSearchParams({ file: hashOf(bytes) });
      const headers = { "sec-fetch-site": "same-origin" };
      return parsePage(
        await verifyDecision(deps, aPageRequest({ params: { number: "12", year: "2022" }, query, headers })),
      );
    };
    expect((await compare(wrong)).text).toContain("Tệp này đã được thay");
    expect((await compare(right)).text).toContain("Đúng là tệp đã ban hành");
  });

  it("survives a restore of the tables, and can be replaced again", async () => {
    const restoreTables = deps.keepTables();
    await replaceWith(right);
    restoreTables();
    expect(await publicHash()).toBe(hashOf(right));
    await replaceWith(wrong);
    expect((await deps.verify("12")).json).toMatchObject({ sha256: hashOf(wrong), replacements: [{}, {}] });
    expect(await listDifferences()).toEqual([]);
  });

  it("counts once if the form and the job are repeated", async () => {
    await send(right);
    await confirm(right);
    expect((await confirm(right)).status).toBe(303);
    const restoreTables = deps.keepTables();
    await signReplacements(deps);
    restoreTables();
    await signReplacements(deps);
    expect((await deps.verify("12")).json["replacements"]).toHaveLength(1);
  });

  it("is public before another can be sent", async () => {
    await send(right);
    await confirm(right);
    expect((await send(await aScan("lan ba"))).text).toContain(refusals["not-public-yet"]);
    expect(await publicHash()).toBe(hashOf(right));
  });
});

describe("a waiting replacement", () => {
  it("is the confirmer's task, and not the sender's", async () => {
    await send(right);
    expect([await hasTask("admin"), await hasTask("desk"), await hasTask("chu-tich")]).toEqual([true, false, false]);
    expect(deps.mails.at(-1)).toMatchObject({ kind: "copy-to-confirm", to: { personId: "admin" } });
    await confirm(right);
    expect(await hasTask("admin")).toBe(false);
  });

  it("passes to the chairman if the confirmer stays silent", async () => {
    await send(right);
    expect((await confirm(right, "chu-tich")).status).toBe(403);
    deps.setNow("2022-12-10T03:00:00.000Z");
    expect(await hasTask("chu-tich")).toBe(true);
    await confirm(right, "chu-tich");
    expect(await publicHash()).toBe(hashOf(right));
  });

  const sendBack = () => answer("admin", { answer: "return", reason: "Thiếu dấu", sha256: hashOf(right) });

  it.each([
    ["confirmed after it was sent back", sendBack, () => confirm(right)],
    ["sent back after it was confirmed", () => confirm(right), sendBack],
  ])("cannot be %s", async (_, first, second) => {
    await send(right);
    expect((await first()).status).toBe(303);
    expect((await withoutWrites(deps, second)).status).toBe(409);
  });

  it("cannot be confirmed by its sender", async () => {
    await send(right);
    expect((await confirm(right, "desk")).status).toBe(403);
    expect(await publicHash()).toBe(hashOf(wrong));
  });

  it("cannot be swapped for another file while the confirmer reads it", async () => {
    await send(right);
    expect(await addToReplacement(deps, deps.upload(id, await aScan("tep khac")))).toEqual({ outcome: "ignored" });
    const { html, text } = parsePage(await replaceCopy(deps, requestOf("desk")));
    expect(html).not.toContain('type="file"');
    expect(text).toContain("nhờ người xác nhận trả lại");
    await confirm(right);
    expect(await publicHash()).toBe(hashOf(right));
  });

  it("can be sent back, which tells the desk why", async () => {
    await send(right);
    await answer("admin", { answer: "return", reason: "Thiếu con dấu", sha256: hashOf(right) });
    expect(deps.mails.findLast(({ to }) => to.personId === "desk")?.text).toContain("Thiếu con dấu");
    expect([await hasTask("admin"), await publicHash()]).toEqual([false, hashOf(wrong)]);
  });

  it("can be dropped by the desk", async () => {
    await send(right);
    const { files } = await deps.decisions.findReplacement(id);
    await replaceCopy(deps, requestOf("desk", { remove: files[0]!.id }));
    expect(await hasTask("admin")).toBe(false);
    expect((await confirm(right)).text).toContain("Nội dung vừa gửi không được ghi");
    expect(await publicHash()).toBe(hashOf(wrong));
  });
});

describe("the desk cannot send", () => {
  it.each([
    ["the unsigned download", () => Promise.resolve(drawn), refusals.original],
    ["the public file", () => Promise.resolve(wrong), refusals["same-file"]],
    ["another decision", async () => sign(await (await deps.approve()).download("13")), refusals["other-decision"]],
  ])("%s", async (_name, createFile, sentence) => {
    const { status, text } = await send(await createFile());
    expect([status, text.includes(sentence)]).toEqual([422, true]);
    expect((await deps.decisions.findReplacement(id)).filing).toBeUndefined();
  });

  it("a scan in place of a digitally signed copy without findings", async () => {
    await replaceWith(await sign(drawn));
    expect((await deps.verify("12")).json).toMatchObject({ signedExternally: "digital", findings: [] });
    expect((await send(right)).text).toContain(refusals.weaker);
    expect(await hasTask("admin")).toBe(false);
  });
});

describe("verification", () => {
  it("ignores an entry that the checkpoint key did not sign, and reports its row", async () => {
    await send(right);
    await confirm(right);
    const progress = await deps.decisions.findReplacement(id);
    deps.lockedTexts.set(`issued/replacements/${id}/AAAA.json`, JSON.stringify(progress.confirmed[0]));
    await deps.decisions.saveReplacement({ ...progress, awaitsSigning: undefined });
    expect(await publicHash()).toBe(hashOf(wrong));
    expect(await listDifferences()).toEqual(["replacement 1 differs from its locked entry, or has none"]);
  });

  it("reports a locked replacement that one person filed and confirmed", async () => {
    await replaceWith(right);
    const [entry] = await deps.receipts.listReplacements(id);
    const filer = { ...entry!.filer, personId: entry!.copy.confirmer.personId };
    const receipts = { ...deps.receipts, listReplacements: () => Promise.resolve([{ ...entry!, filer }]) };
    const checks = await verifyAgainstSignedFile({ ...deps, receipts }, await deps.getDecision(id));
    expect(checks.flatMap(({ differences }) => differences)).toContain("one person filed and confirmed replacement 1");
  });

  it("reports a row of replacements that cannot be read", async () => {
    await replaceWith(right);
    await deps.decisions.saveReplacement({ ...(await deps.decisions.findReplacement(id)), confirmed: "none" as never });
    expect(await listDifferences()).toEqual([
      expect.stringContaining("the replacements of the signed copy is corrupt"),
    ]);
  });

  it("reports a replacement whose file is gone", async () => {
    await replaceWith(right);
    deps.lockedCopies.delete(hashOf(right));
    expect(await listDifferences()).toEqual(["the signed copy is missing or changed"]);
  });
});

it("refuses a replacement that was changed after signing", async () => {
  const { status, text } = await send(await sign(await overwriteName(await sign(drawn))));
  expect([status, text]).toEqual([422, expect.stringContaining(refusals.edited)]);
  expect((await deps.decisions.findReplacement(id)).filing).toBeUndefined();
});
