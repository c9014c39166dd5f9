import { expect, it } from "vitest";
import { ballotForm, parseBallotAnswers } from "#functions/votes/ballot/ballot-form.rules.ts";
import { BallotPage } from "#functions/votes/ballot/ballot.page.tsx";
import { type BallotPaper, buildBallotPaper } from "#functions/votes/ballot/ballot.rules.ts";
import { withGroups } from "#functions/votes/ballot/groups/groups.rules.ts";
import { copyAnswers } from "#infra/scenarios/tour/other-voters.ts";
import type { Session } from "#schemas/votes/session.ts";
import { aCandidate, aSession, aVoter } from "#test/support/a-session.ts";
import { renderPage } from "#test/support/render-component.tsx";

/** The choices, in list order, that the product reads from another member's ballot. */
function copyChoices(session: Session, paper: BallotPaper, own: Record<string, string>) {
  const props = { session, paper, form: ballotForm("vi", paper).blank() };
  const html = renderPage(BallotPage, props, { language: "vi", path: "/ballot/t", csrfToken: "t", mock: true });
  const parsed = parseBallotAnswers("vi", paper, new URLSearchParams(copyAnswers(html, new URLSearchParams(own))));
  if (parsed.outcome !== "complete") throw new Error(`The copied ballot is ${parsed.outcome}`);
  const choices = new Map(parsed.answers.map(({ nominationId, choice }) => [nominationId, choice]));
  return session.candidates.map(({ nominationId }) => choices.get(nominationId));
}

const fieldOf = (number: number) => `choice-${aCandidate(number).nominationId}`;

it.each([
  { own: {}, expected: ["agree", "agree", "disagree"] },
  { own: { [fieldOf(3)]: "agree" }, expected: ["agree", "disagree", "agree"] },
  { own: { [fieldOf(1)]: "abstain" }, expected: ["abstain", "agree", "agree"] },
])("agrees where the visitor gave no answer, within the places: $expected", ({ own, expected }) => {
  const candidates = [1, 2, 3].map((number) => aCandidate(number, { award: "FLAG_VCA" }));
  const session = aSession({}, { candidates, flagPlaces: 2 });
  expect(copyChoices(session, buildBallotPaper(session, aVoter(1), 1), own)).toEqual(expected);
});

it("copies a list's answer and its exceptions", () => {
  const candidates = Array.from({ length: 14 }, (_, index) => aCandidate(index + 1, { award: "MEDAL_COOP" }));
  const session = aSession({}, { body: "council", candidates });
  const paper = withGroups(buildBallotPaper(session, aVoter(1), 1), []);
  const choices = copyChoices(session, paper, { "group-MEDAL_COOP": "disagree", [fieldOf(1)]: "agree" });
  expect(choices).toEqual(["agree", ...Array.from({ length: 13 }, () => "disagree")]);
});
