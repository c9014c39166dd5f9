import * as z from "zod";
import { Email, Slug } from "../primitives.ts";

/** Whom a request for personal data is about: an account, an objector, or a unit's nominee. */
export const DataSubjectKey = z.union([
  z.object({ person: Slug }),
  // Offices share mailboxes, so `objector` names one of those who wrote from the address.
  z.object({ email: Email, objector: z.string().max(200).exactOptional() }),
  z.object({ organisation: Slug, nominee: z.string().max(200), namesake: z.string().max(200) }),
]);
export type DataSubjectKey = z.infer<typeof DataSubjectKey>;
