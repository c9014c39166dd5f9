import type * as z from "zod";
import { Nomination } from "../nominations/nomination.ts";
import { type HoldFields, onHoldSince } from "../rules/blocks.rules.ts";
import { awaitsDispatch } from "../rules/provincial.rules.ts";

type Progress = Pick<Nomination, "current" | "provinceSubmission" | "route" | "state">;

/**
 * Whether a province has appraised an open nomination for a national award and not yet submitted it. An alliance's own
 * dossier and a national unit's have no provincial appraisal, and bring their own submission.
 */
export const lacksSubmission = ({ route, current, state, provinceSubmission }: Progress): boolean =>
  provinceSubmission === undefined &&
  state === "in-stage" &&
  route.at(-1)?.name !== "dispatch" &&
  route.slice(0, current).some(({ name }) => name === "province-review");

/** Whether a new submission may list a nomination. A hold keeps it from going to another grantor. */
export const canBeSubmitted = (nomination: Progress & HoldFields) =>
  lacksSubmission(nomination) ||
  (awaitsDispatch(nomination) && nomination.provinceSubmission === undefined && onHoldSince(nomination) === undefined);

export const UnsubmittedNomination = Nomination.pick({
  id: true,
  seasonId: true,
  award: true,
  blocResult: true,
  nominee: true,
  merit: true,
  dossierVersion: true,
  createdAt: true,
  // Only the mark of a duplicate. A row from before format 22 lacks it, so its form ticks the dossier and refuses it.
  noted: true,
});
export type UnsubmittedNomination = z.infer<typeof UnsubmittedNomination>;
