import * as z from "zod";
import { Instant } from "../primitives.ts";
import { Nomination } from "./nomination.ts";

/** The fields of a nomination that the public may read during its objection period. */
export const PublishedNomination = Nomination.pick({
  id: true,
  seasonId: true,
  award: true,
  nominee: true,
  province: true,
  state: true,
}).extend({ published: z.object({ from: Instant, until: Instant }) });
export type PublishedNomination = z.infer<typeof PublishedNomination>;
