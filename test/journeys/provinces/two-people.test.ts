// @module-tag long

import { expect, it } from "vitest";
import { startHost } from "#infra/local/host/host.ts";
import { closeBrowsers, signedInBrowser, type SimulatedBrowser } from "#infra/scenarios/demo/browser.ts";
import { fetchEmailsTo, findLinkPath } from "#infra/scenarios/demo/mailbox.ts";
import { appointAdministrator, loadBaseRegistry } from "#infra/scenarios/demo/start-demo.ts";
import {
  commendByList,
  expectAccepted,
  postForm,
  recordMeeting,
  sendProposal,
} from "#infra/scenarios/demo/steps/province.ts";
import { castByMail, openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { allianceUsers } from "#infra/scenarios/season/clusters.ts";
import { readBlocs, readConfirmedAwards, readUnits } from "#infra/scenarios/season/provinces/read-pages.ts";
import {
  allianceIdOf,
  answerProposal,
  confirmAwards,
  importUnits,
  nominateForFlag,
  openProvinceSeason,
  sampleSigner as signer,
  sampleUnits,
} from "#infra/scenarios/season/provinces/reviewer-steps.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";

const province = "Bắc Giang";
const alliance = allianceIdOf(province);
const year = 2020;
const adminEmail = "quan-tri@lienminh.example";
const reviewerEmail = allianceUsers({ province }).reviewer;
const title = "Bình xét thi đua năm 2020";
const units = sampleUnits(province, "cooperative", 8).map((unit, index) => ({
  ...unit,
  bloc: index < 5 ? "1" : "2",
}));
const [byBallot, byMeeting] = [units[0]!, units[5]!];

/** Sends the first form that posts to its own page. */
const answerAs = async (user: SimulatedBrowser, path: string, values: Record<string, string>) => {
  const page = await user.open(path);
  expectAccepted(await user.send(page, ({ action }) => action === page.url, values));
};

it("finishes a province's year with one administrator, one new reviewer and no desk", async () => {
  await using folder = await createTempFolder();
  const clockStart = Date.parse("2021-01-04T02:00:00Z");
  const host = await startHost({ dataDir: folder.path, port: 0, clockStart });
  try {
    const { url } = host;
    await loadBaseRegistry(host);
    await appointAdministrator(host, adminEmail);
    const admin = await signedInBrowser(url, adminEmail);
    await postForm(admin, `/registry/organisations/${alliance}/people`, "email", {
      role: ["reviewer"],
      name: "Lý Thị Thẩm",
      email: reviewerEmail,
    });
    const reviewer = await signedInBrowser(url, reviewerEmail);
    await importUnits(reviewer, { province, year }, units);
    const awards = ["FLAG_PROVINCE", "MERIT_PROVINCE", "COMMENDATION"] as const;
    const season = await openProvinceSeason(reviewer, { year, awards });
    const ids = await nominateForFlag(url, { province, season }, [byBallot, byMeeting]);
    const [first, second] = await readBlocs(reviewer, year);
    await host.settled();

    await openSession(url, {
      opener: reviewerEmail,
      season,
      body: "cluster",
      bloc: first!.id,
      title,
      candidates: [byBallot.name],
      date: "2021-01-07",
      time: "17:00",
      note: "",
    });
    await host.settled();
    const moved = { from: units[1]!.officer, to: "moi@mau.example" };
    const { id: unitId } = (await readUnits(reviewer)).find(({ name }) => name === units[1]!.name)!;
    const { links } = await reviewer.open(`/registry/organisations/${unitId}`);
    const correction = links.find(({ href }) => href.includes("/registry/people/"))!.href;
    const proposed = await postForm(reviewer, correction, "email", {
      email: moved.to,
      reason: "Đổi hộp thư",
    });
    expect(proposed.text).toContain("đã được gửi và đang chờ người thứ hai");
    const request = (await fetchEmailsTo(url, adminEmail)).find(({ subject }) => subject.startsWith("Gấp"));
    await answerAs(admin, findLinkPath(request!, "seat")!, { answer: "agreed" });
    const sentBefore = (await fetchEmailsTo(url, moved.from)).length;
    for (const voter of [moved.to, ...units.slice(2, 5).map(({ officer }) => officer)])
      await castByMail(url, voter, title, () => "agree");
    await host.settled();
    expect(await fetchEmailsTo(url, moved.from)).toHaveLength(sentBefore);

    const meeting = await recordMeeting(reviewer, {
      season,
      bloc: second!.id,
      date: "2021-01-04",
      present: 3,
      ranking: [ids.get(byMeeting.name)!],
    });
    await host.settled();
    expect((await admin.open("/")).text).toContain("Xác nhận kết quả cuộc họp");
    await answerAs(admin, meeting, { checked: "yes" });

    const proposal = await sendProposal(reviewer, { alliance, season, signer, dossiers: 2 });
    const granted = [...ids.values()];
    await answerProposal(reviewer, proposal, { number: "01/QĐ-UBND", date: "2021-01-04", granted });
    await commendByList(reviewer, season, { lines: units[7]!.name, number: "01", signer });
    await host.settled();
    await confirmAwards(url, adminEmail);
    expect(await readConfirmedAwards(reviewer, await readUnits(reviewer))).toHaveLength(3);
  } finally {
    closeBrowsers();
    await host.close();
  }
});
