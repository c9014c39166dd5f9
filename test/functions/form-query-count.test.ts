// @module-tag premerge

import { afterAll, beforeAll, it } from "vitest";
import { freezeNomination } from "#functions/desk/actions/freeze/freeze-nomination.handler.ts";
import { handleBulkAction } from "#functions/desk/actions/handle-bulk-action.handler.ts";
import { nominationFormId } from "#functions/nominations/stages/desk-actions.rules.ts";
import { startNomination } from "#functions/nominations/start/start-nomination.handler.ts";
import type { Reply } from "#functions/platform/reply.ts";
import { editOrganisation } from "#functions/registry/organisations/edit-organisation.handler.ts";
import { handOverRole } from "#functions/registry/seats/hand-over/hand-over-role.handler.ts";
import { voteFixture } from "#test/functions/votes/vote-fixture.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { expectFewReads } from "#test/support/read-budget.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof voteFixture>>;
const meter = inProcessReadMeter();

/** The limit is for a form's own requests. It leaves out the mailer's claim of each email. */
const meterAllButClaims: DatabaseInterceptor = (database) => (operation, input) => {
  const isClaim = operation === "TransactWriteItems" && JSON.stringify(input).includes('"triedAt"');
  return (isClaim ? database : meter.through(database))(operation, input);
};

beforeAll(async () => {
  deps = await voteFixture({}, meterAllButClaims);
  await deps.nominate(1, "kon-tum");
  await deps.open(1);
  for (const number of [2, 3, 4, 5])
    await deps.nominate(number, "kon-tum", {
      route: [{ name: "province-review", secondsToAnswer: 1000 }],
      holder: { role: "reviewer", organisationId: "lm-gia-lai" },
      ownerId: "htx-po-ko",
    });
});
afterAll(() => deps.close());

/** Numbers each call, so that every measurement submits a different form. */
const numbered = (send: (number: number) => Promise<Reply>) => {
  let number = 0;
  return async () => {
    const { status } = await send((number += 1));
    // A successful submission redirects with 303.
    return { status: status === 303 ? 200 : 500 };
  };
};

const postAs = (id: string, fields: Readonly<Record<string, string>>, params: Readonly<Record<string, string>> = {}) =>
  aSignedInRequest(signedInAs(id), { method: "POST", params, form: new URLSearchParams(fields) });

const formActions = (seen: typeof deps) => ({
  "starting a nomination": numbered((number) =>
    startNomination(
      seen,
      postAs("hoa", {
        id: anId("n", 50 + number),
        season: "nam-2022",
        award: "MERIT_CHAIR",
        who: "person",
        personName: `Trần Văn ${number}`,
        position: "Giám đốc",
      }),
    ),
  ),
  "adding a cooperative": numbered((number) =>
    editOrganisation(
      seen,
      postAs(
        "lan",
        {
          kind: "cooperative",
          name: `HTX Nam Yang ${number}`,
          province: "Kon Tum",
          place: "",
        },
        { organisation: "new" },
      ),
    ),
  ),
  "freezing a nomination": numbered(async (number) => {
    const id = anId("n", 1 + number);
    const { eventCount } = (await seen.nominations.find(id))!;
    const complaint = {
      kind: "complaint",
      paper: "Đơn số 3 ngày 01/10/2022",
      note: "Chờ xác minh.",
    };
    const form = { act: "freeze", ...complaint, shown: String(eventCount) };
    return freezeNomination(seen, postAs("desk", form, { id }));
  }),
  "sending a reminder": numbered(async (number) => {
    const nomination = (await seen.nominations.find(anId("n", 3 + number)))!;
    const n = `${nomination.id} ${nominationFormId(nomination)}`;
    return handleBulkAction(seen, postAs("desk", { n, act: "remind" }));
  }),
  "handing over a reviewer role": numbered(async (number) => {
    const emailOf = (index: number) => `nguoi-${index}@kontum.example`;
    const previousHolder = await seen.registry.findPersonByEmail(emailOf(number - 1));
    const next = { name: `Người ${number}`, email: emailOf(number), reason: "Nghỉ hưu." };
    const seat = { role: "reviewer", organisation: "lm-kon-tum" };
    return handOverRole(seen, postAs("admin", { ...next, from: previousHolder?.id ?? "lan" }, seat));
  }),
});

// A hand-over makes the most: it reads the links of each holder of the seat without lag, at two
// requests each, and all the successor's tasks for her first daily email.
it("form submissions make the same number of database requests regardless of data volume", () =>
  expectFewReads(deps, meter, formActions(deps), { requests: 36 }));
