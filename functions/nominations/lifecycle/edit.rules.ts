import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { StageRecord } from "#schemas/nominations/stage.ts";

/** Only a move changes these. `holder`, `due` and `wait` are not among them, because reassigning is an edit. */
export const lifecycleFields = [
  "state",
  "route",
  "current",
  "visit",
  "since",
  "returnReasons",
  "resubmittedTo",
  "dossierVersion",
  "dossierHash",
  "ending",
  "endingReason",
  "lapsedWithoutPlace",
] as const;

/** A nomination after an edit. An object that names a lifecycle field does not compile as one. */
export type Edited = Omit<Nomination, (typeof lifecycleFields)[number]>;

export type Edit = {
  readonly before: Nomination;
  readonly after: Edited;
  /** The open stage, with a new holder for example. Passing it unchanged saves a read when the deadline moves. */
  readonly stage?: Omit<StageRecord, "answer" | "answeredAt" | "answeredBy">;
};

/** Throws if an edit does what only a move may. The compiler misses a field that arrives through a variable. */
export function checkEdit<Change extends Edit>(edit: Change): asserts edit is Change & { readonly after: Nomination } {
  const { before, stage } = edit;
  const after: Edited & Partial<Nomination> = edit.after;
  const changed = lifecycleFields.filter((field) => JSON.stringify(after[field]) !== JSON.stringify(before[field]));
  if (changed.length > 0) throw new Error(`Only a move may change ${changed.join(", ")} of nomination ${before.id}`);

  if (!stage) return;
  const isNewStage = stage.version === 0;
  if (isNewStage || "answer" in stage) {
    throw new Error(`Only a move may open or answer stage ${stage.visit} of nomination ${before.id}`);
  }
}
