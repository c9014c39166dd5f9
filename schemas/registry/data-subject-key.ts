import * as z from "zod";
import { Email, Slug } from "../primitives.ts";

/** Whom a request for personal data is about: an account, an address without one, or a unit's nominee. */
export const DataSubjectKey = z.union([
  z.object({ person: Slug }),
  z.object({ email: Email }),
  z.object({ organisation: Slug, nominee: z.string().max(200), namesake: z.string().max(200) }),
]);
export type DataSubjectKey = z.infer<typeof DataSubjectKey>;
