import { expect, it } from "vitest";
import { describeOpened } from "#functions/home/sent.rules.ts";
import { aSession } from "#test/support/a-session.ts";

it("says which part of a vote its opener has done, because she may still owe her ballot", () => {
  const session = aSession();
  expect(describeOpened([session], session.opensAt, "en")).toMatchObject([{ caption: "You opened this vote" }]);
});
