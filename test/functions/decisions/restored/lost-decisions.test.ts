// @module-tag premerge

import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { restoreFile } from "#functions/decisions/restored/restore-file.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import type { Decision } from "#schemas/decision.ts";
import { signAsProvince } from "#test/support/a-submission.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { anApproval } from "../decision-fixture.ts";
import { officeFixture } from "../external/office-fixture.ts";

let office: Awaited<ReturnType<typeof officeFixture>>;
let deps: typeof office;
let reset: () => void;
beforeAll(async () => {
  office = await officeFixture();
  deps = { ...office, mode: "mock" };
  reset = office.keep();
});
beforeEach(() => {
  reset();
  deps.setNow("2022-11-10T03:00:00.000Z");
});
afterAll(() => office.close());

const citation = "Quyết định số 01/QĐ-LMHTXVN ngày 10/11/2022";
const nominee = { kind: "collective", name: "HTX Quý Anh", organisationId: "htx-quy-anh" } as const;
const draftForNominee = async () => deps.draft([await deps.nominate({ nominee })]);

async function issue(draft: Decision) {
  await deps.decisions.save({ ...draft, state: "approved", approval: anApproval(deps.clock.now()) });
  await issueDecision(deps, { decisionId: draft.id });
  return deps.getDecision(draft.id);
}

/** Issues a decision, and takes the tables back to before it. */
async function issueAndLose(prepare = draftForNominee) {
  const restoreTables = deps.keepTables();
  const issued = await issue(await prepare());
  restoreTables();
  return issued;
}

async function askSigner({ id }: Decision, mode = deps.mode) {
  await requestSignature(deps, { decisionId: id, taskToken: id });
  const token = deps.signToken();
  const pageContext = { language: "vi", path: `/sign/${token}`, csrfToken: "n0nce", mock: true } as const;
  const open = async (fields?: Record<string, string>) => {
    const request = { token, pageContext, method: fields ? "POST" : "GET", form: new URLSearchParams(fields) } as const;
    return parsePage(await signDecision({ ...deps, mode }, request));
  };
  return { open, sign: async () => open({ action: "sign", shown: (await open()).hidden("shown") }) };
}

describe("a draft for the awardee of a lost decision", () => {
  it("is not signed, even with a valid form, and names that decision", async () => {
    const draft = await draftForNominee();
    const { open } = await askSigner(draft);
    const shown = (await open()).hidden("shown");
    await issueAndLose();

    expect((await open()).text).toContain(citation);
    expect((await open({ action: "sign", shown })).status).toBe(409);
    expect((await deps.getDecision(draft.id)).state).toBe("waiting");
  });

  it("gets no number if it was already approved, also in the next year", async () => {
    await issueAndLose();
    deps.setNow("2023-01-03T03:00:00.000Z");
    await expect(issue(await draftForNominee())).rejects.toThrow("repeats decision 1");
  });

  it("is neither filed nor confirmed on paper", async () => {
    const paper = await office.approve(await draftForNominee());
    await paper.send(await signAsProvince(await paper.download("203")), "203");
    const sha256 = (await paper.confirmer()).hidden("sha256");
    await issueAndLose();

    expect((await paper.desk()).text).toContain(citation);
    expect((await paper.confirmer({ answer: "approve", number: "203", date: "2022-11-10", sha256 })).status).toBe(409);
    expect((await deps.getDecision(paper.id)).state).toBe("signing");
  });

  it("is signed for the others once that dossier is withdrawn", async () => {
    await issueAndLose();
    const repeated = await deps.nominate({ nominee });
    const draft = await deps.draft([repeated, await deps.nominate()]);
    const { sign } = await askSigner(draft);
    await deps.withdraw(repeated);

    await sign();
    expect(await issueDecision(deps, { decisionId: draft.id })).toEqual({ number: "02/QĐ-LMHTXVN" });
  });

  it("does not suggest confirming the prize if it keeps its signed text", async () => {
    const draft = await draftForNominee();
    const { open } = await askSigner(draft);
    expect((await open()).text).toContain("Chưa xác nhận mức thưởng");

    await issueAndLose(() => deps.getDecision(draft.id));
    expect((await open()).text).not.toContain("Chưa xác nhận mức thưởng");
  });

  it("promises no new number if it regains its own", async () => {
    const draft = await draftForNominee();
    const { open } = await askSigner(draft);
    expect((await open()).text).toContain("cấp số và ngày");

    await issueAndLose(() => deps.getDecision(draft.id));
    const { text } = await open();
    expect(text).toContain("giữ nguyên số");
    expect(text).not.toContain("cấp số và ngày");
  });

  it("regains its number once a lost withdrawal is repeated", async () => {
    const [kept, withdrawn] = [await deps.nominate(), await deps.nominate()];
    const draft = await deps.draft([kept, withdrawn]);
    await issueAndLose(() => Promise.resolve({ ...draft, awardees: draft.awardees.slice(0, 1) }));
    const { open, sign } = await askSigner(draft);
    expect((await open()).text).toContain("được ký từ chính dự thảo này");

    await deps.withdraw(withdrawn);
    expect((await open()).text).toContain(`Đây là ${citation}`);
    await sign();
    expect(await issueDecision(deps, { decisionId: draft.id })).toEqual({ number: "01/QĐ-LMHTXVN" });
  });
});

describe("the numbers whose files are lost", () => {
  async function loseUpToThree(liveSince: string) {
    await issue(await draftForNominee());
    deps.lockedTexts.set("numbers/2022/000003.json", "{}");
    await deps.operation.update((status) => ({ ...status, liveSince }));
    return deps.draft([await deps.nominate()]);
  }

  it.each([
    ["mock", "mang số: 03/2022; 02/2022."],
    ["external", "mang số: 03/2022."],
  ] as const)("are named to the signer in the mode %s, and stop no signature", async (mode, named) => {
    const { open, sign } = await askSigner(await loseUpToThree("2022-10-12T03:00:00.000Z"), mode);
    expect((await open()).text).toContain(named);
    expect((await sign()).status).toBe(303);
  });

  it("are no longer named after 30 days", async () => {
    const { open } = await askSigner(await loseUpToThree("2022-10-11T03:00:00.000Z"));
    expect((await open()).text).not.toContain("không ký hai lần");
  });
});

it("takes no PDF back whose number another decision has since been given", async () => {
  const bytes = await deps.archive.read((await issueAndLose()).file!);
  reset();
  await issue(await draftForNominee());

  const output = await restoreFile(deps, { restoreFile: Buffer.from(bytes).toString("base64") });
  expect(output).toEqual({ outcome: "refused", why: "used-number" });
  expect(deps.kept.size).toBe(1);
});
