import { deriveBallotId, deriveEntryCode } from "#functions/adapters/crypto/encrypt-ballot.ts";
import { createBrowser, type Form, type BrowserPage, type SimulatedBrowser } from "#infra/scenarios/demo/browser.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { findReceipt } from "#infra/scenarios/demo/steps/vote.ts";
import type { VoteChoice } from "#schemas/votes/ballot-answer.ts";

/** Picks a voter's choice for a nominee, given the nominee's name. */
export type ChoicePicker = (nominee: string) => VoteChoice;

/** A ballot together with its voter, a link that only the test knows. */
export type KnownBallot = {
  readonly voter: string;
  readonly receipt: string;
  readonly id: string;
  readonly choices: Readonly<Record<string, VoteChoice>>;
};

export const returnReason = "Báo cáo chưa nêu số liệu năm 2022, đề nghị bổ sung.";

/** Returns the choice for each nomination that a ballot page offers. */
export const pickAnswers = (page: BrowserPage, choose: ChoicePicker) =>
  [...page.html.matchAll(/<h[23] id="name-([^"]+)">\d+\. ([^<]+)<\/h[23]>/g)]
    .map(([, id = "", name = ""]) => ({ id, choice: choose(name) }))
    .filter(({ id }) => page.html.includes(`name="choice-${id}"`));

/** Converts answers to ballot form fields. A "return" choice gets `returnReason`. */
export const toBallotFields = (answers: ReturnType<typeof pickAnswers>): Record<string, string> =>
  Object.fromEntries(
    answers.flatMap(({ id, choice }) => [
      [`choice-${id}`, choice] as const,
      ...(choice === "return" ? [[`reason-${id}`, returnReason] as const] : []),
    ]),
  );

/** Fills in, reviews and casts the ballot on a page. Returns the receipt, and the choices by nomination id. */
const castOnPage = async (who: SimulatedBrowser, page: BrowserPage, choose: ChoicePicker) => {
  const answers = pickAnswers(page, choose);
  const isBallotForm = ({ action, method, multipart }: Form) => action === page.url && method === "POST" && !multipart;
  const review = await who.send(page, isBallotForm, { step: "review", ...toBallotFields(answers) });
  if (review.status !== 200) throw new Error(`not reviewed: ${review.text}`);
  const done = await who.send(review, isBallotForm, { step: "cast" });
  if (done.status !== 200) throw new Error(`not cast: ${done.text}`);
  return {
    receipt: findReceipt(done) ?? "",
    choices: Object.fromEntries(answers.map(({ id, choice }) => [id, choice])),
  };
};

/** Votes through the emailed link and reads the receipt from the screen. */
export const voteByMail = async (
  home: string,
  address: string,
  about: { readonly id: string; readonly title: string; readonly round?: number },
  choose: ChoicePicker,
): Promise<KnownBallot> => {
  const { id, title, round = 1 } = about;
  const voter = createBrowser(home);
  const link = await waitForEmailedLink(home, address, "ballot", title);
  const { receipt, choices } = await castOnPage(voter, await voter.open(link), choose);
  return { voter: address, receipt, id: deriveBallotId(id, round, receipt), choices };
};

/**
 * Returns every string that could identify a ballot: its id, its receipt in each format and its
 * published codes.
 */
export const ballotIdentifiers = ({ id, receipt, choices }: KnownBallot): string[] => [
  id,
  receipt,
  receipt.replace(/(.{4})(?=.)/g, "$1 "),
  receipt.replace(/(.{4})(?=.)/g, "$1-"),
  ...Object.keys(choices).map((nomination) => deriveEntryCode(receipt, nomination)),
];
