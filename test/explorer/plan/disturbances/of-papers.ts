import type { SubmissionEntry } from "#schemas/submissions/province-submission.ts";
import { inventAddress, inventName } from "../../forms/answers.ts";
import type { Move } from "../../moves/step.ts";
import { findPerson } from "../../world/directory.ts";
import { national } from "../../world/registry.ts";
import { administrator, desk, send, task } from "../scenes.ts";
import { type Aim, approval, type Disturbances } from "./target.ts";

const chairman = `chairman@${national}`;

/** Makes a change while an approved decision awaits its paper or its confirmation, and then files the paper. */
const underPaper =
  (change: (aim: Aim) => Move[]) =>
  (aim: Aim): Move[] | false =>
    aim.waiting.kind === "decision" &&
    aim.waiting.state === "signing" && [...change(aim), { move: "file-paper", decision: aim.waiting.id }];

export const ofPapers: Disturbances = {
  "correct a line of a recorded paper": [
    60,
    ({ world: { records }, chooser, waiting, reviewer }) => {
      const entry = records.find("earlierAward", waiting.id);
      const paper = records.find("submission", entry?.source?.submissionId);
      if (!entry || !paper) return false;
      const isOfUnit = ({ nominee }: SubmissionEntry) => nominee?.organisationId === entry.organisationId;
      const line = paper.entries.findIndex(isOfUnit);
      const path = `/units/${entry.organisationId}/earlier-awards?submission=${paper.id}&line=${line}`;
      const change = chooser.chance("number", 0.4)
        ? { number: [String(chooser.integer("new number", 1, 900))] }
        : { name: [inventName(chooser)] };
      return [send(reviewer, path, { reason: ["Ghi nhầm (mẫu)."], ...change })];
    },
  ],
  "withdraw a list of old awards": [
    30,
    ({ world: { records }, waiting, reviewer }) => {
      const listId = records.find("earlierAward", waiting.id)?.listed?.listId;
      return (
        listId !== undefined && [send(reviewer, `/province/old-awards/${listId}`, { reason: ["Nạp nhầm (mẫu)."] })]
      );
    },
  ],
  "correct a filed number": [
    20,
    ({ world: { records }, chooser, waiting, reviewer }) => {
      const paperId = records.find("nomination", waiting.id)?.provinceSubmission?.id ?? waiting.id;
      const paper = records.find("submission", paperId);
      if (paper?.state !== "issued" || paper.kind === "decision") return false;
      const number = [String(chooser.integer("number", 1, 900))];
      return [send(reviewer, `/submissions/${paper.id}?renumber`, { number, reason: ["Ghi nhầm số (mẫu)."] })];
    },
  ],
  "change the law under a paper": [
    20,
    underPaper(({ world, chooser, day }) => [
      send(desk, "/registry/law/basis/new", {
        title: ["Thông tư hướng dẫn công tác khen thưởng"],
        number: [`${chooser.integer("number", 1, 999)}/${world.year}/TT-BNV`],
        date: day(-60),
        from: day(-30),
        until: [""],
        citedAs: ["guidance"],
        confirmed: ["yes"],
      }),
    ]),
  ],
  "replace the chairman under a paper": [
    20,
    underPaper(({ world, chooser }) => [
      send(administrator, `/registry/roles/${national}/chairman`, {
        from: [findPerson(world, chairman)?.id ?? ""],
        email: [inventAddress(chooser)],
        name: [inventName(chooser)],
      }),
      approval,
      { move: "wait", hours: 26 },
    ]),
  ],
  "let the system number decisions under a paper": [
    20,
    underPaper(({ world, waiting, day }) => {
      // The number that the system would give next.
      const plain = world.records.all("decision").flatMap(({ number }) => (typeof number === "number" ? number : []));
      const entry = { number: [String(Math.max(0, ...plain) + 1)], date: day(0) };
      return [
        send(desk, `/decisions/${waiting.id}/issue`, entry),
        { move: "switch-seal-mode" },
        task(desk, "decision"),
        task(chairman, "sign"),
        { move: "switch-seal-mode" },
      ];
    }),
  ],
};
