import { expect } from "vitest";
import { closeBrowsers, signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { submitNomination } from "#infra/scenarios/demo/steps/nominate.ts";
import { reviewByLink } from "#infra/scenarios/demo/steps/reviews.ts";
import { Decision } from "#schemas/decision.ts";
import { officeFor } from "#test/journeys/decisions/office.ts";
import { accepted } from "#test/rehearsal/cases.ts";
import type { FixtureName } from "./old-folder.ts";
import { createApiClient, type Upgraded, linksOf, readState } from "./upgraded-host.ts";

async function showsUnsignedPledge({ host }: Upgraded) {
  const voter = await signedInBrowser(host.url, demoUsers.voters["Kon Tum"]);
  expect((await voter.open("/")).text).toContain("Đăng ký thi đua: 2023");
}

async function acceptsSingleReviewLink(upgraded: Upgraded) {
  const link = linksOf(upgraded, "review").find((path) => path.startsWith("/review/X7l-UJ")) ?? "";
  const answer = { answer: "return", slot: "score-sheet", reason: "Thiếu chữ ký." } as const;
  expect((await reviewByLink(upgraded.host.url, link, answer)).title).toContain("Đã ghi ý kiến");
  await expect.poll(() => readState(upgraded, "n-et1uq5efsokzwl3g")).toBe("returned");
}

async function confirmsFiledCopy({ host, after }: Upgraded) {
  const { id, external } = Decision.parse(
    after.find((row) => row["state"] === "signing" && Decision.parse(row).external?.filing),
  );
  const entry = { number: "6", date: external?.entry?.date ?? "" };
  accepted(await officeFor(host, `/decisions/${id}`).confirm(demoUsers.administrator, entry));
  const get = await createApiClient(host, demoUsers.desk);
  await expect.poll(() => get("decisions/6/2022")).toMatchObject({ state: "published", proof: "confirmed" });
}

async function countsTimelyPress(upgraded: Upgraded) {
  const { host, after } = upgraded;
  const id = "n-dqbttwwqmqg5hlsi";
  const officer = after.find(({ PK, SK }) => PK === "PERSON#p-htx-cong-bang-po-ko" && SK === "PERSON");
  // To half past midnight after the season's closing day.
  await host.clock.advance(Date.parse("2022-10-11T00:30+07:00") - host.clock.now());
  // The cached sign-ins have expired meanwhile.
  closeBrowsers();
  await submitNomination(host.url, id, String(officer?.["email"]));
  await expect.poll(() => readState(upgraded, id)).toBe("in-stage");
}

export type Sample = {
  readonly name: FixtureName;
  readonly seats: number;
  /** How many members of all open votes have yet to vote. */
  readonly openBallots: number;
  /** The API leaves out a province's own votes, so `facts.json` does not list these. */
  readonly blocSessionIds: readonly string[];
  /** The nominees that the remaining voters oppose, so that a contested list does not end in a tie. */
  readonly opposed?: readonly string[];
  /** The number that the waiting decision gets. */
  readonly nextDecision: number;
  /** Checks of what only some samples hold. */
  readonly checks: readonly ((upgraded: Upgraded) => Promise<void>)[];
};

const plain = { seats: 31, openBallots: 3, blocSessionIds: [], nextDecision: 2, checks: [showsUnsignedPledge] };

/** Oldest first. */
export const samples: readonly Sample[] = [
  { ...plain, name: "format-1-open-vote", checks: [acceptsSingleReviewLink] },
  { ...plain, name: "format-2-open-vote" },
  { ...plain, name: "format-4-open-vote" },
  { ...plain, name: "format-5-open-vote", seats: 36, openBallots: 6, blocSessionIds: ["s-ac3wyge5t6atdt27"] },
  { ...plain, name: "format-6-open-vote", seats: 37, openBallots: 17, blocSessionIds: ["s-2jin7woo5djfn399"] },
  {
    name: "format-7-open-vote",
    seats: 36,
    openBallots: 14,
    blocSessionIds: ["s-6t2426tab73i11vt"],
    nextDecision: 7,
    checks: [showsUnsignedPledge, confirmsFiledCopy],
  },
  {
    ...plain,
    name: "format-8-open-vote",
    seats: 36,
    nextDecision: 7,
    checks: [showsUnsignedPledge, confirmsFiledCopy, countsTimelyPress],
  },
  { ...plain, name: "format-11-open-vote", seats: 37 },
  {
    ...plain,
    name: "format-12-open-vote",
    seats: 37,
    openBallots: 6,
    blocSessionIds: ["s-kd8o82z2hzim6eh0"],
    opposed: ["HTX lúa gạo Mẫu", "HTX mắc ca Mẫu"],
  },
  { ...plain, name: "format-13-open-vote", seats: 36, openBallots: 12 },
  { ...plain, name: "format-14-open-vote", seats: 36 },
  { ...plain, name: "format-15-open-vote", seats: 36 },
  { ...plain, name: "format-16-open-vote", seats: 36 },
  { ...plain, name: "format-17-open-vote", seats: 36 },
  { ...plain, name: "format-18-open-vote", seats: 37 },
  { ...plain, name: "format-19-open-vote", seats: 36 },
  { ...plain, name: "format-20-open-vote", seats: 37 },
  { ...plain, name: "format-21-open-vote", seats: 38 },
  { ...plain, name: "format-22-open-vote", seats: 36, nextDecision: 6 },
  { ...plain, name: "format-23-open-vote", seats: 36 },
];
