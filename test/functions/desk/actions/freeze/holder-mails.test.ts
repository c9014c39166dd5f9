// @module-tag premerge

import { afterEach, beforeEach, expect, it, onTestFinished } from "vitest";
import { freezeNomination } from "#functions/desk/actions/freeze/freeze-nomination.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { deskSeat, signingSeat } from "#schemas/work/obligation.ts";
import { concernsFixture, id } from "#test/functions/nominations/concerns/concerns-fixture.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof concernsFixture>>;
beforeEach(async () => {
  deps = await concernsFixture();
  await deps.importRegistryFile(
    RegistryFile.parse({
      people: [{ id: "colleague", name: "Lê Thị Bạn", email: "ban@vca.example" }],
      roles: [{ ...deskSeat, personId: "colleague", from: "2020-01-01" }],
    }),
  );
});
afterEach(() => deps.close());

/** Returns the emails that address their reader as the holder. */
async function freezeAndLift(on: Parameters<typeof freezeNomination>[0] & Pick<typeof deps, "mails">) {
  const acts = [
    { act: "freeze", kind: "inspection", paper: "Công văn 21" },
    { act: "lift", outcome: "nothing-found" },
  ];
  for (const fields of acts) {
    const form = new URLSearchParams(Object.entries({ ...fields, shown: "999", note: "Theo thanh tra." }));
    await freezeNomination(on, aSignedInRequest(signedInAs("desk"), { params: { id }, method: "POST", form }));
  }
  return on.mails.filter(({ text }) => text.includes("đang ở chỗ ông/bà"));
}

it("tells her colleague, and neither herself nor the chairman, of a dossier that awaits its draft", async () => {
  await deps.nominateAt("decision");
  await deps.change({ holder: signingSeat, decisionId: undefined });
  const mails = await freezeAndLift(deps);
  expect(mails.map(({ to }) => to.personId)).toEqual(["colleague", "colleague"]);
  expect(mails.at(-1)?.text).toContain("Hạn mới");
});

it("does not tell the chairman that a drafted dossier awaits a draft", async () => {
  await deps.nominateAt("decision");
  await deps.change({ holder: signingSeat, decisionId: anId("d", 1) });
  await deps.askSigner();
  const mails = await freezeAndLift(deps);
  expect(mails.map(({ to }) => to.personId)).toEqual(["chu-tich", "chu-tich"]);
  for (const { text } of deps.mails.filter(({ kind }) => kind === "unfrozen"))
    expect(text).not.toMatch(/chờ được đưa vào|Hạn/u);
});

it("tells only her colleague that her hold blocks a draft", async () => {
  await deps.nominateAt("decision");
  await deps.change({ holder: signingSeat, decisionId: anId("d", 1) });
  await deps.askSigner();
  await freezeAndLift(deps);
  const mails = deps.mails.filter(({ subject }) => subject.startsWith("Cần lập lại dự thảo"));
  expect(mails.map(({ to }) => to.personId)).toEqual(["colleague"]);
});

it("does not ask for a vote on a dossier that is being voted on", async () => {
  const vote = await voteFixture();
  onTestFinished(() => vote.close());
  await vote.nominate(1, "kon-tum");
  await vote.open(1);
  const lifted = (await freezeAndLift(vote)).at(-1);
  expect(lifted?.text).toContain("đã có trong danh sách của một phiên bỏ phiếu");
  expect(lifted?.text).not.toContain("Hạn");
});
