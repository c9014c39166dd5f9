import type { DossierVersion } from "#schemas/files/dossier.ts";
import type { EventContent } from "#schemas/nominations/event.ts";
import type { Nomination, NominationEnding, ReturnReason, StageOutcome } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";
import type { Season } from "#schemas/registry/registry.ts";

/** `moving` is not stored. It means that no stage is open, and the workflow acts next. */
type Phase = Nomination["state"] | "moving";

type MoveRule = {
  readonly from: readonly Phase[];
  readonly to: Phase;
  /** What the move records on the open stage. The workflow continues with it. */
  readonly answer?: StageOutcome["outcome"];
  /** One person may make it only if `mayEndAlone` allows that, or with an `Authority`. */
  readonly isGuarded?: true;
};

/** Every way in which a nomination advances or ends. A test draws the README's diagram from it. */
export const moves: Readonly<Record<Move["name"], MoveRule>> = {
  submit: { from: ["draft"], to: "moving" },
  resubmit: { from: ["returned"], to: "moving", answer: "advanced" },
  advance: { from: ["in-stage"], to: "moving", answer: "advanced" },
  return: { from: ["in-stage"], to: "moving", answer: "returned" },
  reject: { from: ["in-stage"], to: "moving", answer: "rejected", isGuarded: true },
  "pass-over": { from: ["in-stage"], to: "moving", answer: "not-chosen" },
  lapse: { from: ["in-stage", "returned"], to: "moving", answer: "lapsed" },
  withdraw: { from: ["draft", "in-stage", "returned"], to: "closed", answer: "withdrawn", isGuarded: true },
  refuse: { from: ["in-stage", "returned"], to: "closed", answer: "rejected", isGuarded: true },
  "open-stage": { from: ["moving"], to: "in-stage" },
  "open-revision": { from: ["moving"], to: "returned" },
  close: { from: ["moving"], to: "closed" },
};

/** What lets a person end a dossier that `mayEndAlone` protects. The caller has checked it. */
type Authority = "established-officer" | "second-person";

/** A review, a vote or a signature. Each has facts of its own, so the caller supplies the event. */
export type Verdict = { readonly event: EventContent } & (
  | { readonly name: "advance" }
  | { readonly name: "return"; readonly reasons: readonly ReturnReason[] }
  | { readonly name: "reject" | "pass-over"; readonly reason: string }
);

export type Opening = {
  readonly name: "open-stage" | "open-revision";
  readonly current: number;
  readonly stage: Pick<StageRecord, "due" | "holder" | "kind" | "recused" | "stage" | "taskToken" | "visit">;
  /** What the new wait starts with. */
  readonly wait?: Nomination["wait"];
  /** For a revision, whose notice may name the council's day. */
  readonly season?: Season | undefined;
};

export type Submitting = {
  readonly name: "submit" | "resubmit";
  readonly dossier: DossierVersion;
  readonly route: Nomination["route"];
  readonly reply?: string | undefined;
};

export type Move =
  | Verdict
  | Opening
  | Submitting
  | { readonly name: "lapse"; readonly reason?: string }
  | { readonly name: "withdraw"; readonly reason?: string | undefined; readonly authority?: Authority | undefined }
  | { readonly name: "refuse"; readonly reason: string; readonly authority?: Authority | undefined }
  | { readonly name: "close"; readonly ending: NominationEnding; readonly reason: string };

export function findPhase({ state }: Pick<Nomination, "state">, stage: StageRecord | undefined): Phase {
  if (state === "draft" || state === "closed") return state;

  const hasOpenStage = stage !== undefined && !stage.answer;
  return hasOpenStage ? state : "moving";
}

type MoveGrounds = Pick<Move, "name"> & {
  readonly reason?: string | undefined;
  readonly reasons?: readonly ReturnReason[];
};

/** Returns the outcome that a move records on the open stage, if it answers one. */
export function toStageOutcome(move: Move): StageOutcome | undefined {
  const outcome = moves[move.name].answer;
  const { reason = "", reasons = [] }: MoveGrounds = move;

  if (outcome === "returned") return { outcome, reasons: [...reasons] };
  if (outcome === "rejected" || outcome === "not-chosen") return { outcome, reason };
  return outcome && { outcome };
}
