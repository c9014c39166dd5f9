import { expect, it } from "vitest";
import type { Host } from "#infra/local/host/host.ts";
import { signedInBrowser, createBrowser } from "#infra/scenarios/demo/browser.ts";
import { currentDataFormat, formatMarkerKey } from "#schemas/runtime/data-format.ts";
import { isErasedAddress } from "#schemas/values/erased.ts";
import { sum } from "#schemas/values/sum.ts";
import { readFormatMarker, type Row, readRows } from "./old-folder.ts";
import { verifyAll, type Upgraded } from "./upgraded-host.ts";

/** Opens every link in the mailbox, and returns the status of each by path. */
export const openEmailedLinks = async ({ url }: Host) => {
  const mailbox = await fetch(`${url}/_local/mail?limit=1000`, {
    headers: { accept: "application/json" },
  });
  const paths = ((await mailbox.json()) as { text: string }[]).flatMap(
    ({ text }) => text.match(/\/[a-z]+\/[\w-]{43}(?![\w-])/gu) ?? [],
  );
  const statuses: Record<string, number> = {};
  for (const path of new Set(paths)) statuses[path] = (await createBrowser(url).open(path)).status;
  return statuses;
};

const sumCounters = (row: Row | undefined) =>
  sum(Object.entries(row ?? {}).flatMap(([name, value]) => (name.includes(" ") ? Number(value) : [])));

const withoutIndexKeys = (row: Row) =>
  Object.fromEntries(Object.entries(row).filter(([name]) => !/^[a-z]+[PS]K$/u.test(name)));

export function itOpensWhole(upgraded: Upgraded, seatCount: number) {
  it("records the current format in the folder and in the table", () => {
    const marker = {
      format: currentDataFormat,
      writtenBy: expect.stringMatching(/^\d+\.\d+\.\d+/u) as string,
    };
    expect(readFormatMarker(upgraded.folder.data)).toMatchObject(marker);
    expect(upgraded.after.find(({ PK }) => PK === formatMarkerKey.PK)).toMatchObject(marker);
  });

  it("keeps every row and every ballot", () => {
    const { before, after, ballotsBefore, folder } = upgraded;
    for (const row of before.filter(({ PK, ttl }) => ttl === undefined && PK !== formatMarkerKey.PK)) {
      const migrated = after.find(({ PK, SK }) => PK === row.PK && SK === row.SK);
      // The counters are counted again under new names.
      if (row.PK === "OPEN-COUNTS") {
        expect(sumCounters(migrated), row.SK).toBe(sumCounters(row));
        continue;
      }
      // An issued decision gains the mode of its signed file, and the status row notes the go-live.
      const isResaved = migrated?.["signedMode"] !== undefined || row.PK === "OPERATION";
      const liveSince = "liveSince" in row && { liveSince: expect.any(String) as string };
      // A start adds the moment before its first visitor.
      const periods = "unreachablePeriods" in row && {
        unreachablePeriods: expect.arrayContaining(row["unreachablePeriods"] as unknown[]) as unknown[],
      };
      const resaved = isResaved && { version: expect.any(Number) as number, ...liveSince, ...periods };
      expect(migrated).toMatchObject({ ...withoutIndexKeys(row), ...resaved });
    }
    expect(readRows(folder.data, "ballots")).toEqual(ballotsBefore);
  });

  it("finds every person by address, with their seats", async () => {
    const { before, after, host } = upgraded;
    const seats = before.filter(({ PK }) => PK.startsWith("SEAT#"));
    expect(seats).toHaveLength(seatCount);
    for (const { personId, role, organisationId, from, until, givenBy } of seats) {
      const row = after.find(({ PK, SK }) => PK === `PERSON#${String(personId)}` && SK === "SEATS");
      expect(Object.values(row ?? {})).toContainEqual({
        personId,
        role,
        organisationId,
        from,
        until,
        givenBy,
      });
    }
    for (const { email } of before.filter(({ SK }) => SK === "PERSON")) {
      if (isErasedAddress(String(email))) continue;
      await expect(signedInBrowser(host.url, String(email))).resolves.toBeDefined();
    }
  });

  it("verifies every record", async () => {
    expect(await verifyAll(upgraded.host)).toEqual([]);
  });

  it("lists every stored award in the register, and links a decided one to its dossier", async () => {
    const { before, host } = upgraded;
    const { personId } = before.find(({ PK, role }) => PK.startsWith("SEAT#") && role === "administrator")!;
    const { email } = before.find(({ SK, id }) => SK === "PERSON" && id === personId)!;
    const browser = await signedInBrowser(host.url, String(email));
    const awards = upgraded.after.filter(({ PK, SK }) => PK.startsWith("ORG#") && SK.startsWith("AWARD#"));
    expect(awards).not.toEqual([]);
    for (const [year, rows] of Map.groupBy(awards, (row) => Number(row["year"]))) {
      const { text } = await browser.open(`/awards?year=${year}`);
      for (const { nominee, correctedTo = nominee } of rows) expect(text).toContain(correctedTo);
    }
    expect(awards.filter(({ decidedHere, dossier }) => decidedHere && !dossier)).toEqual([]);
    const entries = upgraded.after.filter(({ SK, state }) => SK.startsWith("AWARD-ENTRY#") && state === "confirmed");
    for (const { year, holderPK } of entries) expect(holderPK).toBe(`ENTRIES#${String(year)}`);
  });

  it("still shows the award from the old registry file on the public page", async () => {
    const browser = createBrowser(upgraded.host.url);
    const { text } = await browser.open("/units/lien-minh-htx-dak-nong/awards");
    expect(text).toMatch(/Ghi theo hồ sơ cũ.*178\/QĐ-LMHTXVN/su);
  });
}

export async function expectLinksToOutlastSweep({ host, folder }: Upgraded, before: Record<string, number>) {
  expect(Object.values(before)).toContain(200);
  const invitations = () => readRows(folder.data).filter(({ kind }) => kind === "pledge-asked");
  const invitedBefore = invitations();
  await host.invoke("SweepDeadlines", {});
  await host.settled();

  const countMails = () => readRows(folder.data).filter(({ SK }) => SK === "MAIL").length;
  const mailsBefore = countMails();
  expect(await openEmailedLinks(host)).toMatchObject(before);
  expect(countMails(), "opening a link sends no email").toBe(mailsBefore);
  expect(invitations()).toEqual(invitedBefore);
}
