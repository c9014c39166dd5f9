import * as z from "zod";
import { Slug } from "../primitives.ts";

/** The sweep's note of an open proposal. It lets a page say who must approve without reading the proposals. */
export const AwaitedApproval = z.object({
  /** The key of the seat that is to get a holder. */
  seat: z.string().optional(),
  /** The person who is to be corrected or replaced. */
  personId: Slug.optional(),
  /** Their names. */
  approvers: z.array(z.string()),
});
export type AwaitedApproval = z.infer<typeof AwaitedApproval>;
