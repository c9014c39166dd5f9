import { globSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";

const claimsOfSending = [
  /(?:đã|vừa) được (?:báo|gửi thư)|đã được mời [^.]*qua thư|["`]Đã gửi thư (?!mời theo)|thư (?:mời )?đã (?:được gửi|gửi;)/giu,
  /(?<!not |nobody )(?:was|were|been) (?:emailed|notified|(?:asked|invited) by email)/giu,
  /(?:an email|a new link|"a reminder|the invitations) (?:was|ha(?:s|ve) been) sent(?! today)|title: "Reminder sent"/giu,
];

/** These pages learn from the mailer whether the email has left, and have other words if it has not. */
const informedPages = ["functions/votes/ballot/ballot.messages.ts", "functions/home/home.messages.ts"];

it("calls no email sent that may only be queued", () => {
  const files = globSync("functions/**/*.messages.ts").filter((file) => !informedPages.includes(file));
  const claims = files.flatMap((file) => {
    const source = readFileSync(file, "utf8");
    return claimsOfSending.flatMap((pattern) => source.match(pattern) ?? []).map((claim) => `${file}: ${claim}`);
  });
  expect(files).not.toEqual([]);
  expect(claims).toEqual([]);
});
