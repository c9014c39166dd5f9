import type * as z from "zod";
import { Nomination } from "../nominations/nomination.ts";

type Progress = Pick<Nomination, "current" | "provinceSubmission" | "route" | "state">;

/**
 * Whether a province has appraised an open nomination and not yet submitted it. An alliance's own
 * dossier and a national unit's have no provincial appraisal, and bring their own submission.
 */
export const lacksSubmission = ({ route, current, state, provinceSubmission }: Progress): boolean =>
  provinceSubmission === undefined &&
  state === "in-stage" &&
  route.slice(0, current).some(({ name }) => name === "province-review");

export const UnsubmittedNomination = Nomination.pick({
  id: true,
  seasonId: true,
  award: true,
  nominee: true,
  merit: true,
  dossierVersion: true,
  createdAt: true,
});
export type UnsubmittedNomination = z.infer<typeof UnsubmittedNomination>;
