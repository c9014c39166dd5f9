import { afterEach, beforeEach, expect, it } from "vitest";
import { listNominations } from "#functions/nominations/list/list-nominations.handler.ts";
import { sendDailyDigestNow } from "#functions/work/digest/send-daily-digest.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { routes } from "#schemas/routes/routes.ts";
import { aSignedInRequest } from "#test/support/a-request.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { signedInAs } from "#test/support/sample-registry.ts";
import { runWorkSource } from "#test/support/work-sources.ts";
import { homeFixture } from "./home-fixture.ts";

let deps: Awaited<ReturnType<typeof homeFixture>>;
beforeEach(async () => {
  deps = await homeFixture();
  await deps.applyToJoin(1);
  const roles = [{ role: "officer", organisationId: "o-1", personId: "khac", from: "2022-10-10" }];
  await deps.importRegistryFile(RegistryFile.parse({ roles }));
});
afterEach(() => deps.close());

it("shows a newcomer where the request to join is, and calls its deadline missed", async () => {
  const place = "Đang chờ Liên minh HTX Kon Tum xác nhận.";
  expect((await deps.home("khac")).text).toContain(`${place} Hạn 17/10/2022`);
  deps.setNow("2022-12-29T03:00:00.000Z");
  expect((await deps.home("khac")).text).toContain(`${place} Đã hết hạn 17/10/2022`);
});

it("asks a newcomer to correct a refused request", async () => {
  const unit = (await deps.registry.findOrganisation("o-1"))!;
  const by = { personId: "lan", name: "Lan" };
  const answer = { given: "refused", by, at: deps.clock.now(), settled: true } as const;
  await deps.registry.saveJoinRequest({
    ...unit,
    joining: { ...unit.joining!, answer, version: 2 },
  });
  expect(await deps.rows("khac")).toContain("Sửa và gửi lại đơn đăng ký: HTX Mới 1");
  expect((await deps.home("khac")).text).not.toContain("Đang chờ Liên minh");
});

it("the province's late reminders call the deadline missed", async () => {
  await deps.enterEarlierAward(1);
  deps.setNow("2022-10-18T03:00:00.000Z");
  await runWorkSource(deps, "Remind of join requests");
  await runWorkSource(deps, "Remind of earlier awards");
  await sendDailyDigestNow(deps, signedInAs("lan").person);
  const texts = deps.mails.map(({ subject, text }) => `${subject} ${text}`.replaceAll(/\s+/gu, " "));
  expect(texts.join()).toContain("Cần xác nhận, quá hạn 17/10/2022: HTX Mới 1");
  expect(texts.join()).toContain("trước đây, quá hạn 17/10/2022: HTX Pô Kô");
});

it("offers an officer no new nomination once her unit has ended", async () => {
  const findOffers = async () => {
    const overview = parsePage(await listNominations(deps, aSignedInRequest(signedInAs("hoa"))));
    return [await deps.home("hoa"), overview].map(({ links }) =>
      links.some(({ href }) => href === routes.newNomination()),
    );
  };
  expect(await findOffers()).toEqual([true, true]);

  const organisations = [{ ...(await deps.registry.findOrganisation("htx-po-ko")), until: "2022-10-01" }];
  await deps.importRegistryFile(RegistryFile.parse({ organisations }));
  expect(await findOffers()).toEqual([false, false]);
});
