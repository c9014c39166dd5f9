import * as z from "zod";
import { Slug } from "../primitives.ts";
import { RoleName } from "./registry.ts";

/** One person's roles at one alliance. */
const StaffHolder = z.object({
  organisationId: Slug,
  name: z.string(),
  /** The name as the sheet has it, if a title was dropped. */
  listedName: z.string().optional(),
  email: z.string(),
  phone: z.string().optional(),
  roles: z.array(RoleName),
  /** The sheet calls the person a cluster's leader or deputy leader. */
  leadsCluster: z.boolean(),
  /** A job title, such as a province's "Chủ tịch", that gives no seat. */
  jobTitle: z.string().optional(),
  /** Cell addresses in the person's first row. */
  cells: z.object({ role: z.string(), email: z.string(), phone: z.string(), name: z.string().optional() }),
});
export type StaffHolder = z.infer<typeof StaffHolder>;

/** What a staff sheet says, once its cells are valid. */
export const StaffList = z.object({
  /** The year of its clusters. */
  year: z.int(),
  holders: z.array(StaffHolder),
  /** One for each alliance whose rows name a cluster or a leading part in it. */
  placements: z.array(
    z.object({
      allianceId: Slug,
      cluster: z.object({ name: z.string(), cell: z.string() }).optional(),
      part: z.object({ name: z.enum(["leader", "deputy"]), cell: z.string() }).optional(),
    }),
  ),
});
export type StaffList = z.infer<typeof StaffList>;
