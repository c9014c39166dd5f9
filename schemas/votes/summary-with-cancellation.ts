import type * as z from "zod";
import { Session, SessionSummary } from "./session.ts";

/** Enough of a session to tell whether its ballot must be repeated. */
export const SummaryWithCancellation = SessionSummary.extend({ cancelled: Session.shape.cancelled });
export type SummaryWithCancellation = z.infer<typeof SummaryWithCancellation>;
