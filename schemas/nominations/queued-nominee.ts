import type * as z from "zod";
import { Nomination } from "./nomination.ts";

/** The fields that sort a vote's queue by name, and show in which cluster or bloc a nominee competes. */
export const QueuedNominee = Nomination.pick({ id: true, nominee: true, allianceId: true, ownerId: true });
export type QueuedNominee = z.infer<typeof QueuedNominee>;
