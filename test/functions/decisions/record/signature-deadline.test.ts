// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { draftDecisionForGroup } from "#functions/decisions/draft/draft-group.ts";
import { listDecisions } from "#functions/decisions/draft/list-decisions.handler.ts";
import { issueDecision } from "#functions/decisions/issue/issue-decision.handler.ts";
import { publishDecision } from "#functions/decisions/issue/publish-decision.handler.ts";
import { cancelUnsignedDecision } from "#functions/decisions/record/end-decision.ts";
import { remindSigner } from "#functions/decisions/record/remind-signer.handler.ts";
import { showDecision } from "#functions/decisions/record/show-decision.handler.ts";
import { alignSignatureDeadline } from "#functions/decisions/sign/align-signature-deadline.ts";
import { buildSignatureRequestMails } from "#functions/decisions/sign/ask-signer.ts";
import { escalateSignature } from "#functions/decisions/sign/escalate-signature.handler.ts";
import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { signDecision } from "#functions/decisions/sign/sign-decision.handler.ts";
import { freezeNomination } from "#functions/desk/actions/freeze/freeze-nomination.handler.ts";
import { showDesk } from "#functions/desk/board/show-desk.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { aPageRequest, aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { freezeAsDesk } from "#test/support/freezing.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { anApproval } from "../decision-fixture.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
const desk = signedInAs("desk");
const id = anId("d", 1);
const actor = { kind: "system" } as const;

beforeEach(async () => {
  deps = await deskFixture();
  deps.setNow("2022-10-10T03:00:00.000Z");
  for (const number of [1, 2])
    await deps.nominate(number, {
      route: [{ name: "decision", secondsToAnswer: 1 }],
      nominee: { kind: "collective", name: `HTX số ${number}`, organisationId: "htx-gia-lai" },
    });
  await draftDecisionForGroup(deps, { id, seasonId: "dot-xuat", award: "MERIT_CHAIR", actor });
  await requestSignature(deps, { decisionId: id, taskToken: "token" });
});
afterEach(() => deps.close());

const decision = async () => (await deps.decisions.find(id))!;
const request = (recordId = id) => aSignedInRequest(desk, { params: { id: recordId } });
const readTrace = async (number: number) => parsePage(await showDossier(deps, request(anId("n", number))));

/** Checks that the desk's pages, the chairman's page and his next email name the same day. */
const expectDeadlineEverywhere = async (day: string) => {
  const token = deps.mailedTokens("sign").at(-1)!;
  const [mail] = await buildSignatureRequestMails(deps, await decision(), true);
  const labelled = new RegExp(`[Hh]ạn [^,]+, ${day}`);
  for (const number of [1, 2]) expect((await readTrace(number)).text).toMatch(labelled);
  expect(parsePage(await showDecision(deps, request())).text).toMatch(labelled);
  expect(parsePage(await signDecision(deps, { ...aPageRequest(), token })).text).toMatch(labelled);
  expect(parsePage(await listDecisions(deps, request())).text).toContain(day);
  expect(parsePage(await showDesk(deps, request())).text).toContain(day);
  expect(mail?.subject).toContain(day);
};

it("ignores a deadline that an earlier release renewed", async () => {
  await deps.decisions.save({ ...(await decision()), due: "2023-01-17T16:59:59.999Z" });
  deps.setNow("2022-11-15T03:00:00.000Z");
  await expectDeadlineEverywhere("24/10/2022");
});

it("moves for the decision and all its nominations when the hold on one is lifted", async () => {
  const postFreezeForm = async (fields: Record<string, string>) => {
    const shown = String((await deps.nomination(1)).eventCount);
    const form = new URLSearchParams({ shown, ...fields });
    const reply = await freezeNomination(deps, { ...request(anId("n", 1)), method: "POST", form });
    expect(reply.status).toBe(303);
  };
  await postFreezeForm({
    act: "freeze",
    kind: "complaint",
    paper: "Đơn đề ngày 12/9/2022",
    note: "Có đơn khiếu nại.",
  });
  deps.setNow("2022-11-07T03:00:00.000Z");
  await postFreezeForm({ act: "lift", outcome: "nothing-found", note: "Thanh tra kết luận." });
  await escalateSignature(deps, { decisionId: id });
  await expectDeadlineEverywhere("21/11/2022");
  expect((await readTrace(2)).text).toContain("Ngày 07/11/2022 dời đến 21/11/2022 (hết tạm dừng)");
  const aligned = await decision();
  expect(await alignSignatureDeadline(deps, id)).toEqual(aligned);
});

it("replaces a nomination's own deadline if that differs from the decision's", async () => {
  const before = await deps.nomination(2);
  const after = { ...before, due: "2022-10-20T16:59:59.999Z" };
  await deps.nominations.save({ before, after, events: [] });
  await alignSignatureDeadline(deps, id);
  await expectDeadlineEverywhere("24/10/2022");
});

it("waits for the desk, not the chairman, once the draft is cancelled", async () => {
  await cancelUnsignedDecision(deps, id, { at: deps.clock.now(), why: "nobody-left", by: actor });
  const trace = await readTrace(1);
  expect(trace.headings).toContain("Chờ lập quyết định");
  deps.setNow("2022-10-26T03:00:00.000Z");
  for (const { text } of [trace, parsePage(await showDesk(deps, request()))]) {
    expect(text).toMatch(/lập quyết định/iu);
    expect(text).not.toContain("Nguyễn Văn Ký");
  }
});

describe("the desk's time to draft again", () => {
  const cancellation = (why: "by-desk" | "by-signer") => ({ at: deps.clock.now(), why, reason: "Sai tên", by: actor });

  async function sweepOn(day: string) {
    deps.setNow(`${day}T03:00:00.000Z`);
    expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
  }

  it.each(["by-signer", "by-desk"] as const)("is five working days after a late draft is cancelled %s", async (why) => {
    await sweepOn("2022-11-07");
    await cancelUnsignedDecision(deps, id, cancellation(why));

    expect((await readTrace(2)).text).toContain("Ngày 07/11/2022 dời đến 14/11/2022 (cần lập lại dự thảo quyết định)");
    expect(parsePage(await showDesk(deps, request())).text).toContain("Không có nơi nào quá hạn hay vướng mắc");
    expect((await deps.nomination(1)).wait?.passedOn).toBeUndefined();
  });

  it("is given once, so a desk that stays silent is late", async () => {
    await sweepOn("2022-11-07");
    await cancelUnsignedDecision(deps, id, cancellation("by-signer"));
    await sweepOn("2022-11-21");
    await cancelUnsignedDecision(deps, id, cancellation("by-signer"));

    expect(await deps.nomination(1)).toMatchObject({
      due: "2022-11-14T16:59:59.999Z",
      wait: { passedOn: { to: "administrator" } },
    });
  });

  it("is given by the sweep if the request died", async () => {
    deps.setNow("2022-11-07T03:00:00.000Z");
    await deps.decisions.saveMany([
      { ...(await decision()), state: "cancelled", cancelled: cancellation("by-signer") },
    ]);
    await sweepOn("2022-11-08");
    expect((await deps.nomination(1)).due).toBe("2022-11-14T16:59:59.999Z");
  });

  it("is given if a hold stops a late signature from being issued", async () => {
    deps.setNow("2022-11-07T03:00:00.000Z");
    await deps.decisions.save({ ...(await decision()), state: "approved", approval: anApproval(deps.clock.now()) });
    await freezeAsDesk(deps, anId("n", 2));
    await issueDecision(deps, { decisionId: id });
    await publishDecision(deps, { decisionId: id });
    expect((await deps.nomination(1)).due).toBe("2022-11-14T16:59:59.999Z");
  });

  it("is what the signer had left, if that is more", async () => {
    await cancelUnsignedDecision(deps, id, cancellation("by-signer"));
    expect((await deps.nomination(1)).due).toBe("2022-10-24T16:59:59.999Z");
  });
});

it("reports that no reminder was sent when nobody can sign", async () => {
  const vacant = {
    ...deps,
    registry: { ...deps.registry, listSeatHolders: () => Promise.resolve([]) },
  };
  const before = await decision();
  const form = new URLSearchParams({ form: String(before.version) });
  const reply = await remindSigner(vacant, { ...request(), form });
  expect([reply.headers, await decision()]).toEqual([{ location: `/decisions/${id}?said=unheld` }, before]);
  const query = new URLSearchParams("said=unheld");
  const page = parsePage(await showDecision(vacant, { ...request(), query }));
  expect(page.text).toContain("Chưa gửi thư nhắc cho ai");
});

it("offers no reminder while every signer has a conflict of interest", async () => {
  deps.setNow("2022-10-25T03:00:00.000Z");
  const listOffers = async () =>
    [await showDossier(deps, request(anId("n", 1))), await showDesk(deps, request())].map(({ body }) =>
      String(body).includes(`action="/decisions/${id}/remind"`),
    );
  expect(await listOffers()).toEqual([true, true]);

  const { ownerId: organisationId } = await deps.nomination(2);
  await deps.importRegistryFile(
    RegistryFile.parse({
      roles: [{ role: "officer", organisationId, personId: "chu-tich", from: "2020-01-01" }],
    }),
  );
  expect(await listOffers()).toEqual([false, false]);
  expect(String((await showDecision(deps, request())).body)).toContain("Cần người khác ký");
});
