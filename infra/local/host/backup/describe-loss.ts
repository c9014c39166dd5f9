import type { Instant } from "#schemas/primitives.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { OpenVote } from "./open-votes.ts";
import type { LaterDecisions } from "./restore-decisions.ts";

export type Loss = {
  /** Undefined if the operator has said that nothing was lost. */
  readonly lostSince: Instant | undefined;
  readonly openVotes: readonly OpenVote[];
  readonly laterDecisions: LaterDecisions;
};

/** Tells the operator what a restore has lost, and what the office must do about it. */
export function describeLoss({ lostSince, openVotes, laterDecisions }: Loss): string[] {
  if (lostSince === undefined) {
    return [
      "NOTHING_LOST is set, so nobody is asked to check her work.",
      ...laterDecisions.withFile.map((number) => `The signed file of ${number} is back in the archive.`),
    ];
  }

  return [
    `All work after ${formatDateTime(lostSince, "en")} (Vietnam time) is lost. After go-live, staff, officers and voters get an email that asks them to check theirs, which uses the mail quota.`,
    "If a deadline has passed since then, the office must extend it for those who have to submit again.",
    ...describeOpenVotes(openVotes),
    ...describeLaterDecisions(laterDecisions),
    "A province's own papers (giấy khen, tờ trình) that were recorded after this backup are not kept. Enter them again from the clerk's register.",
  ];
}

function describeOpenVotes(votes: readonly OpenVote[]): string[] {
  if (votes.length === 0) return ["No vote is open in this backup. One that was opened later must be held again."];

  return [
    "These votes are open in this backup, and their later ballots are lost:",
    ...votes.map(({ id, title }) => `  ${JSON.stringify(title)} (${id})`),
    "A vote that closed after the backup is held again. Ask its organiser whether a result was announced: members may then vote knowing it, and the two counts can expose somebody who voted only once.",
  ];
}

function describeLaterDecisions({ withFile, withoutFile, isLastKnown }: LaterDecisions): string[] {
  const lines: string[] = [];
  if (withFile.length > 0) {
    lines.push(
      `The tables lack the later decisions ${withFile.join(", ")}. Their signed files and numbers are kept; verify "decisions" lists what is missing.`,
    );
  }
  if (withoutFile.length > 0) {
    lines.push(
      `No signed file was found for ${withoutFile.join(", ")}. No number up to there is given again. Before go-live, collect the sealed PDFs of all later decisions and restore again with SIGNED_PDFS=FOLDER, or their QR codes confirm nothing.`,
    );
  }
  if (!isLastKnown) {
    lines.push(
      `If ${lines.length > 0 ? "another" : "a"} national decision was issued after this backup, restore again with its sealed PDF in SIGNED_PDFS=FOLDER, or with its number, such as LAST_DECISION=07/2022. Otherwise that number is used twice.`,
    );
  }
  return lines.length > 0 ? lines : ["No national decision number was used after this backup."];
}
