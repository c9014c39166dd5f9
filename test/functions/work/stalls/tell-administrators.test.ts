// @module-tag premerge

import { afterEach, beforeEach, expect, it } from "vitest";
import { recordBounce } from "#functions/jobs/email/record-bounce.handler.ts";
import { sweepDeadlines } from "#functions/jobs/sweep-deadlines.handler.ts";
import { dailyDigestId } from "#functions/work/digest/daily-digest.mails.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { deskFixture } from "#test/support/desk-fixture.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

let deps: Awaited<ReturnType<typeof deskFixture>>;
beforeEach(async () => {
  deps = await deskFixture();
});
afterEach(() => deps.close());

const endSeatsOf = (...ids: string[]) => {
  const roles = sampleRegistry.roles.filter(({ personId }) => ids.includes(personId));
  return deps.importRegistryFile(
    RegistryFile.parse({ roles: roles.map((role) => ({ ...role, until: "2022-09-30" })) }),
  );
};
const nominate = (number: number) =>
  deps.nominate(number, { nominee: { kind: "collective", name: `HTX Số ${number}`, organisationId: "htx-po-ko" } });

async function sweepAt(now: string) {
  deps.setNow(now);
  expect(await sweepDeadlines(deps)).toMatchObject({ failed: 0 });
  return deps.mails.filter(({ kind }) => kind === "notice");
}

it("tells the administrator once of a vacant seat, in working hours, with its oldest dossiers", async () => {
  await endSeatsOf("lan");
  for (const number of [1, 2, 3, 4, 5]) await nominate(number);
  expect(await sweepAt("2022-10-10T15:00:00.000Z")).toEqual([]);
  await sweepAt("2022-10-11T03:00:00.000Z");
  expect(await sweepAt("2022-10-12T03:00:00.000Z")).toMatchObject([
    {
      to: { personId: "admin" },
      mayWait: true,
      subject: expect.stringMatching(/^Hồ sơ vướng, cần người quản trị: .*Kon Tum$/u),
      rowName: "5 hồ sơ đang vướng",
      summary: "Cần gỡ vướng ở Liên minh HTX tỉnh Kon Tum. Nơi đang giữ chưa có ai phụ trách.",
      html: expect.stringContaining(
        "Nơi đang giữ chưa có ai phụ trách. Hồ sơ đang chờ, sớm nhất từ 10/10/2022: HTX Số 1; HTX Số 2; HTX Số 3 và 2 trường hợp khác.",
      ),
    },
  ]);
});

it("waits for tomorrow if the administrator has had today's digest", async () => {
  await endSeatsOf("lan");
  await nominate(1);
  const { id: personId, name, email } = signedInAs("admin").person;
  const digest = { id: dailyDigestId(personId, "2022-10-10"), subject: "-", text: "", html: "", about: [] };
  await deps.mailer.send({ ...digest, kind: "daily", to: { personId, name, email } });
  expect(await sweepAt("2022-10-10T04:00:00.000Z")).toEqual([]);
  expect(await sweepAt("2022-10-11T03:00:00.000Z")).toHaveLength(1);
});

it("tells of a reviewer's address that bounced", async () => {
  await nominate(1);
  await recordBounce(deps, { mailId: deps.mails.find(({ to }) => to.personId === "lan")!.id });
  expect(await sweepAt("2022-10-10T04:00:00.000Z")).toMatchObject([{ summary: expect.stringContaining("Y Lan") }]);
});

it("does not tell of an email that only waits", async () => {
  await nominate(1);
  const waiting = { id: "daily-lan", personId: "lan", name: "Y Lan", about: ["lan"], at: deps.clock.now() };
  const listUndelivered = () => Promise.resolve(new Map([["lan", [{ ...waiting, state: "pending" as const }]]]));
  deps = { ...deps, mailRecords: { ...deps.mailRecords, listUndelivered } };
  expect(await sweepAt("2022-10-10T05:00:00.000Z")).toEqual([]);
  expect(await deps.stalls.listAll()).toMatchObject([{ kind: "unreached" }]);
});

it("tells of a stall that the desk can remove only if there is no desk", async () => {
  const roles = [{ role: "officer", organisationId: "htx-po-ko", personId: "lan", from: "2020-01-01" }];
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
  await nominate(1);
  expect(await sweepAt("2022-10-10T04:00:00.000Z")).toEqual([]);
  await endSeatsOf(...sampleRegistry.roles.filter(({ role }) => role === "desk").map(({ personId }) => personId));
  expect(await sweepAt("2022-10-11T03:00:00.000Z")).toHaveLength(1);
});
