// @module-tag premerge

import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { inspectFile } from "#functions/adapters/inspection/inspect-file.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { confirmReport } from "#functions/nominations/achievement-report/head-confirmation/confirm-report.handler.ts";
import { manageReportConfirmation } from "#functions/nominations/achievement-report/head-confirmation/manage-report-confirmation.handler.ts";
import { submitNomination } from "#functions/nominations/submit/submit-nomination.handler.ts";
import { showDossier } from "#functions/tracking/show-dossier.handler.ts";
import { loadWorkOfLink } from "#functions/work/records/load-linked-work.ts";
import { loadTasks } from "#functions/work/records/load-tasks.ts";
import { copyLink } from "#schemas/auth/link.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { toVacatedAddress } from "#schemas/values/vacated-address.ts";
import {
  mailbox,
  mailboxFormDriver,
  successorName,
} from "#test/functions/registry/people/passed-mailbox/mailbox-forms.ts";
import { aDraft, anAcceptedFile } from "#test/support/a-nomination.ts";
import { aSignedInRequest, linkRequestBuilder } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { filesInMemory } from "#test/support/officer-fixture.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { withoutWrites } from "#test/support/refusals.ts";

const id = anId("n", 1);

async function setUp() {
  const fixture = await deskFixture();
  await fixture.importRegistryFile(
    RegistryFile.parse({
      people: [{ id: "van-thu", name: "Y Thư", email: "thu@poko.example" }],
      roles: [{ role: "officer", organisationId: "htx-po-ko", personId: "van-thu", from: "2020-01-01" }],
    }),
  );
  await fixture.nominations.save({
    after: aDraft({ id, achievements: "Liên kết 45 hộ nuôi ong" }),
    events: [],
    files: [anAcceptedFile(id, "achievement-report")],
  });
  return Object.assign(fixture, { files: filesInMemory(), inspector: inspectFile });
}

let deps: Awaited<ReturnType<typeof setUp>>;
let forms: ReturnType<typeof mailboxFormDriver>;
beforeEach(async () => {
  deps = await setUp();
  forms = mailboxFormDriver(deps);
});
afterEach(() => deps.close());

function passMinute() {
  deps.setNow(addSeconds(deps.clock.now(), 60));
}

async function openAsClerk(
  page: typeof manageReportConfirmation | typeof showDossier | typeof submitNomination,
  fields?: Record<string, string>,
) {
  const request = { method: fields ? "POST" : "GET", params: { id }, form: new URLSearchParams(fields) } as const;
  return parsePage(await page(deps, aSignedInRequest(await forms.viewer("van-thu"), request)));
}

/** Returns the token of the new link. */
async function askHead(headName: string, headEmail = mailbox): Promise<string> {
  passMinute();
  const shown = (await openAsClerk(manageReportConfirmation)).hidden("shown");
  await openAsClerk(manageReportConfirmation, { who: "other", headName, headEmail, shown });
  passMinute();
  return deps.mailedTokens("report").at(-1)!;
}

const openLink = async (token: string, fields?: Record<string, string>) =>
  parsePage(await confirmReport(deps, linkRequestBuilder("report")(token, fields)));

async function confirmAndReadSigner(token: string): Promise<string | undefined> {
  const { hidden } = await openLink(token);
  await openLink(token, { seen: hidden("seen"), documents: hidden("documents"), consent: "yes" });
  const letter = (await deps.nominations.listFiles(id)).find(({ slot }) => slot === "submission-letter");
  return letter?.state === "accepted" ? letter.confirmed?.by : undefined;
}

const listTasks = async (token: string) => loadWorkOfLink(deps, (await deps.links.find(token))!);

const moveHoa = (email: string) => forms.correct("admin", "hoa", { email });

it("lists a head's task for her, and not for the successor who has her mailbox", async () => {
  const listKinds = async () => {
    const { id: personId } = (await deps.registry.findPersonByEmail(mailbox))!;
    return (await loadTasks(deps, await forms.viewer(personId))).rows.map(({ kind }) => kind);
  };
  await askHead("Y Hoa");
  expect(await listKinds()).toContain("report");

  await forms.handOver();

  expect(await listKinds()).not.toContain("report");
});

describe.each([
  ["leaves her mailbox to a successor", () => forms.handOver()],
  [
    "leaves it to a successor who is not stored yet",
    () =>
      deps.importRegistryFile(
        RegistryFile.parse({ people: [{ id: "hoa", name: "Y Hoa", email: toVacatedAddress("hoa") }] }),
      ),
  ],
  ["moves to another address, while no successor is stored yet", () => moveHoa("hoa@rieng.example")],
  [
    "moves to another address, and a successor gets the old one",
    async () => {
      await moveHoa("hoa@rieng.example");
      return forms.handOver({ consent: "" });
    },
  ],
])("a head who is asked and then %s", (_change, leave) => {
  async function askAndLeave() {
    const token = await askHead("Y Hoa");
    const seen = (await openLink(token)).hidden("seen");
    expect(await listTasks(token)).toHaveLength(1);
    await leave();
    return { token, seen };
  }

  it("has no task, and nobody can read, confirm or return the report by her link", async () => {
    const { token, seen } = await askAndLeave();
    for (const fields of [undefined, { seen, consent: "yes" }, { answer: "return", reason: "Sai số liệu" }])
      expect((await withoutWrites(deps, () => openLink(token, fields))).status).toBe(410);
    expect(await listTasks(token)).toEqual([]);
  });

  it("gets no live link when hers is sent again", async () => {
    const { token } = await askAndLeave();
    passMinute();
    expect((await openLink(await deps.tokenOf(copyLink((await deps.links.find(token))!)))).status).toBe(410);
  });

  it("is no longer awaited on the draft's pages", async () => {
    await askAndLeave();
    for (const page of [showDossier, manageReportConfirmation])
      expect((await openAsClerk(page)).text).toContain("Cần xin xác nhận lại");
    for (const page of [showDossier, manageReportConfirmation, submitNomination])
      expect((await openAsClerk(page)).text).not.toMatch(/đang chờ (Y Hoa|người đứng đầu)/iu);
    expect((await openAsClerk(manageReportConfirmation)).html).not.toContain('value="Y Hoa"');
  });

  it("is replaced by a new request to the same mailbox, which does not revive her link", async () => {
    const { token } = await askAndLeave();
    const newToken = await askHead(successorName);
    expect((await openLink(token)).status).toBe(410);
    expect(await confirmAndReadSigner(newToken)).toBe(successorName);
  });
});

it("ends the link of a head who had changed her address once before", async () => {
  await moveHoa("vanthu@poko.example");
  const token = await askHead("Y Hoa", "vanthu@poko.example");
  await forms.handOver({ email: "vanthu@poko.example" });
  expect((await openLink(token)).status).toBe(410);
});

it("ends the link of a head who had sent the report back", async () => {
  const token = await askHead("Y Hoa");
  await openLink(token, { answer: "return", reason: "Sai số liệu" });
  await forms.handOver();
  expect((await openLink(token)).status).toBe(410);
});

it.each([
  [true, []],
  [false, [mailbox]],
])("reminds the head's mailbox unless it has passed on: %s", async (hasPassed, reminded) => {
  await askHead("Y Hoa");
  if (hasPassed) await forms.handOver();
  deps.setNow("2022-12-29T02:00:00.000Z");
  deps.mails.length = 0;
  await sweepDeadlines(deps);
  expect(deps.mails.filter(({ text }) => text.includes("/report/")).map(({ to }) => to.email)).toEqual(reminded);
});

it("lets a head without an account confirm after the officer's mailbox has passed on", async () => {
  const token = await askHead("A Khai", "khai@htx.example");
  await forms.handOver();
  expect(await confirmAndReadSigner(token)).toBe("A Khai");
});

it("lets a head without an account confirm after the officer has moved away from their shared mailbox", async () => {
  const token = await askHead("A Khai");
  await moveHoa("hoa@rieng.example");
  expect(await confirmAndReadSigner(token)).toBe("A Khai");
});

it("lets a head who has moved confirm when she is asked at her new address", async () => {
  const token = await askHead("Y Hoa");
  await moveHoa("hoa@rieng.example");
  expect((await openLink(token)).text).toContain("trước lần đổi địa chỉ");
  expect(await confirmAndReadSigner(await askHead("Y Hoa", "hoa@rieng.example"))).toBe("Y Hoa");
});

it("lets a head confirm whose own account has moved to the address at which she was asked", async () => {
  const token = await askHead("Y Hoa", "hoa@rieng.example");
  await moveHoa("hoa@rieng.example");
  expect(await confirmAndReadSigner(token)).toBe("Y Hoa");
});
