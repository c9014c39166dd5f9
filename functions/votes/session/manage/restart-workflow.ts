import type { Deps } from "#functions/ports/deps.ts";
import type { ExecutionStatus } from "#functions/ports/workflows.ts";
import { secondsBetween } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";

/** Starts a session's missing execution, or the next one. Throws `StaleWrite` if the session has changed. */
export async function restartSessionWorkflow(
  { clock, executions, sessions }: Pick<Deps, "clock" | "executions" | "sessions">,
  session: Session,
  status: ExecutionStatus,
): Promise<void> {
  // Save the run count first: if the start fails, the next sweep finds the execution absent and starts it.
  const next = status === "absent" ? session : await sessions.save({ ...session, runs: (session.runs ?? 1) + 1 });
  await executions.startSession(next, secondsBetween(clock.now(), session.closesAt));
}
