// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { keys } from "#functions/adapters/dynamodb/keys.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { verifyNominations } from "#functions/audit/verify/verify-nominations.ts";
import { transferAlliances } from "#functions/jobs/mergers/transfer-merged.ts";
import { checkFile } from "#functions/nominations/documents/check-file.handler.ts";
import { currentFiles } from "#functions/nominations/documents/file-order.rules.ts";
import { buildSlotEntries } from "#functions/nominations/dossier/checklist.rules.ts";
import { addSharedDocuments } from "#functions/nominations/people-list/people-list.rules.ts";
import { saveObjectionAnswer } from "#functions/objections/answer/save-answer.ts";
import { raiseObjection } from "#functions/objections/object/raise-objection.ts";
import { collectFiles } from "#functions/tracking/draft/collect-files.handler.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { makePng } from "#test/functions/adapters/inspection/make-images.ts";
import { aDraft } from "#test/support/a-nomination.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { type StoredFixture, storedFixture } from "#test/support/stored-fixture.ts";

const id = anId("n", 1);
const at = "2022-10-10T03:00:00.000Z";
const actor = { kind: "system" } as const;

let deps: StoredFixture;
let store: ReturnType<typeof filesInMemory>;
beforeEach(async () => {
  store = filesInMemory();
  deps = Object.assign(await storedFixture(), {
    files: store,
    inspector: inspectFile,
    checkpoints: { listAll: () => Promise.resolve([]) },
  });
});
afterEach(() => deps.close());

const saveWithEvent = async (changes: Partial<Nomination> = {}) => {
  const before = await deps.nominations.find(id);
  return deps.nominations.save({
    before,
    after: { ...(before ?? aDraft()), ...changes },
    events: [{ kind: before ? "closed" : "drafted", at, actor, facts: {} }],
  });
};
const differences = async () => (await verifyNominations(deps, [id])).checks.flatMap((check) => check.differences);
const changed = (name: string): unknown => expect.stringContaining(`${name} was changed after it was recorded`);
const table = () => dynamoWorkTable(localConfig.tables.work);
const alterNomination = (set: Partial<Nomination>) => table().write([{ at: keys.nomination(id), set }]);

describe("a proposed refusal", () => {
  const refusal = { proposalId: anId("h", 1), at };
  const approvers = [{ role: "chairman", organisationId: "lien-minh-htx-viet-nam", personId: "chu-tich" } as const];

  it.each([
    ["asks somebody else", { approvers: [] }, { approvers }],
    ["finds nobody to ask", {}, { lacksApprover: true }],
    ["finds somebody to ask again", { lacksApprover: true }, {}],
  ])("verifies after the sweep %s", async (_change, before, after) => {
    await saveWithEvent({ refusal: { ...refusal, ...before } });
    await alterNomination({ refusal: { ...refusal, ...after } });
    expect(await differences()).toEqual([]);
  });

  it("is reported if it names another proposal", async () => {
    await saveWithEvent({ refusal });
    await alterNomination({ refusal: { ...refusal, proposalId: anId("h", 2) } });
    expect(await differences()).toEqual([changed("nomination")]);
  });
});

describe("the pages of a document", () => {
  const upload = async (number: number, replaces = "") => {
    const key = `incoming/${id}/minutes/${anId("f", number)}${replaces}`;
    store.uploads.set(`${key} v1`, { name: `${number}.png`, bytes: makePng(number, 2) });
    expect(await checkFile(deps, { bucket: "uploads", key, versionId: "v1" })).toEqual({
      outcome: "accepted",
    });
  };
  const post = async (fields: Record<string, string>) => {
    const form = new URLSearchParams(fields);
    const { version } = (await deps.nominations.find(id))!;
    await collectFiles(deps, aSignedInRequest(signedInAs("hoa"), { method: "POST", params: { id }, form }));
    expect(await deps.nominations.find(id)).toMatchObject({ version: version + 1 });
  };
  const alter = (fileId: string, set: Record<string, unknown>) => table().write([{ at: keys.file(id, fileId), set }]);
  const listPages = async () => currentFiles(await deps.nominations.listFiles(id));

  let [first, second, third] = ["", "", ""];
  beforeEach(async () => {
    await saveWithEvent();
    for (const number of [1, 2, 3]) await upload(number);
    [first = "", second = "", third = ""] = (await listPages()).map((page) => page.id);
  });

  const actions = {
    "turning a photo": () => post({ turn: second, to: "90" }),
    "moving a page": () => post({ move: third, to: "1" }),
    "removing the first page and adding another": async () => {
      await post({ remove: first });
      await upload(4);
    },
  };

  it("verify during and after a replacement that was cut, and after a page is put back", async () => {
    const ofBatch = (index: number) => `/replace/all/${index}/of/3/${anId("f", 9)}`;
    await upload(4, ofBatch(2));
    await upload(5, ofBatch(0));
    expect(await differences()).toEqual([]);
    await upload(6, ofBatch(1));
    const [page] = await listPages();
    await post({ remove: page!.id });
    await post({ restore: page!.id });
    expect((await listPages()).map(({ name }) => name)).toEqual(["5.png", "6.png", "4.png"]);
    expect(await differences()).toEqual([]);
  });

  const doEverything = async () => {
    for (const action of Object.values(actions)) await action();
    await post({ turn: second, to: "180" });
    await post({ move: third, to: "3" });
  };

  it.each(Object.entries(actions))("verify after %s", async (_name, action) => {
    await action();
    expect(await differences()).toEqual([]);
  });

  it("verify after all of these, and the removal of a page that was turned and moved", async () => {
    await doEverything();
    await post({ remove: second });
    expect(await differences()).toEqual([]);
  });

  it.each([
    ["put back in an earlier place", { position: 2 }],
    ["turned back", { turned: 90 }],
    ["given other content", { sha256: "a".repeat(64) }],
    ["marked as removed", { removed: true }],
  ])("do not verify if one was %s in storage", async (_name, set) => {
    await doEverything();
    await alter(second, set);
    expect(await differences()).toEqual([changed(second)]);
  });

  it("do not verify if two were swapped or one was deleted in storage", async () => {
    await doEverything();
    await alter(second, { position: 3 });
    await alter(third, { position: 1 });
    await table().write([{ remove: keys.file(id, first) }]);
    expect(await differences()).toEqual(
      expect.arrayContaining([first, second, third].map((page) => changed(`file ${page}`))),
    );
  });

  it("do not verify if a later event records other content for a page", async () => {
    const before = (await deps.nominations.find(id))!;
    await deps.nominations.save({
      before,
      after: before,
      files: [{ ...(await listPages())[0]!, position: 4, sha256: "a".repeat(64) }],
      events: [{ kind: "file-moved", at, actor, facts: { file: first } }],
    });
    expect(await differences()).toEqual([changed(first)]);
  });

  it("are not copied from a list again after the officer removed them", async () => {
    const papers = buildSlotEntries(aDraft(), await listPages());
    for (const remove of [first, second, third]) await post({ remove });
    const files = await deps.nominations.listFiles(id);
    expect(addSharedDocuments(aDraft(), files, { papers, at })).toBeUndefined();
  });
});

it("verifies a nomination whose objection was answered after it ended", async () => {
  await saveWithEvent({ state: "in-stage", published: { from: at, until: at } });
  const objection = { nominationId: id, name: "Trần Văn Ba", text: "Số liệu không đúng." };
  expect(await raiseObjection(deps, objection, "ba@example.org")).toBe("sent");
  await saveWithEvent({ state: "closed", ending: "withdrawn" });
  const { person, seats } = signedInAs("binh");
  const answer = { finding: "unfounded", answer: "Đã kiểm tra." } as const;
  expect(await saveObjectionAnswer(deps, id, { person, seat: seats[0]! }, { first: 1, last: 1 }, answer)).toBe(true);
  expect(await differences()).toEqual([]);

  await alterNomination({ objected: at });
  expect(await differences()).toEqual([changed("nomination as it ended")]);
});

describe.each(["draft", "closed"] as const)("an alliance's own %s nomination", (state) => {
  const merge = async (successorId: string, from: string, predecessorId: string) => {
    const successor = {
      id: successorId,
      kind: "provincial-alliance" as const,
      name: successorId,
      province: successorId,
      from,
      predecessors: [predecessorId],
      sample: false,
    };
    await deps.registry.mergeAlliances(successor, { actor, facts: {} });
    const predecessor = (await deps.registry.findOrganisation(predecessorId))!;
    await transferAlliances(deps, successor, [predecessor], [], () => false);
    expect(await deps.nominations.find(id)).toMatchObject({ allianceId: successorId });
  };
  beforeEach(() => saveWithEvent({ state, ownerId: "lm-kon-tum" }));

  it("verifies after each of two mergers", async () => {
    await merge("lm-moi", "2022-08-01", "lm-kon-tum");
    expect(await differences()).toEqual([]);
    await merge("lm-moi-hon", "2022-09-01", "lm-moi");
    expect(await differences()).toEqual([]);
  });

  it.each([{ allianceId: "lm-gia-lai", province: "Gia Lai" }, { ownerId: "lm-gia-lai" }, { province: "Gia Lai" }])(
    "does not verify with %o in storage, which no merger explains",
    async (set) => {
      await merge("lm-moi", "2022-08-01", "lm-kon-tum");
      await alterNomination(set);
      expect(await differences()).toHaveLength(1);
    },
  );
});
