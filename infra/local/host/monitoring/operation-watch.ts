import { commandLineFor } from "#infra/installation.ts";
import { WatchOperationInput, WatchOperationOutput } from "#schemas/runtime/operation.ts";
import type { RestoreAmendmentsInput } from "#schemas/runtime/restore-file.ts";
import { describeError, StartFailure } from "../../errors.ts";
import { deleteLossNote, readLossNote } from "../backup/loss-note.ts";
import { readSendingState, writeSendingState } from "../backup/sending-state.ts";
import type { VirtualClock } from "../clock.ts";
import type { Invocation, Invoke } from "../functions/invocation.ts";
import type { LineWatch } from "../server/line-watch.ts";
import type { DowntimeLog } from "./downtime-log.ts";

const watchFunction = "WatchOperation";
const tickMs = 2_000;
/** After a failed check the next one comes sooner, to find the end of the outage. */
const firstRetryMs = 30_000;
const maxRetryMs = 3_600_000;

type WatchOptions = {
  readonly folder: string;
  readonly clock: VirtualClock;
  readonly downtime: DowntimeLog;
  /** Invokes a function directly, even before the host serves requests. */
  readonly invoke: Invoke;
  /** If not, a copy of the folder is no copy of the data. */
  readonly hasOwnDatabase: boolean;
  /** Whether the host refuses every form, and so every ballot. */
  readonly refusesForms: () => boolean;
  /** Only a server has an internet line. */
  readonly line?: LineWatch | undefined;
  /** While it is not, no beat or outage is recorded and no vote is counted. */
  readonly isClockTrusted: () => boolean;
  readonly onFatalError: (error: unknown) => void;
};

export type OperationWatch = {
  /** Like `invoke`, but it supplies the outages to scheduled checks, and checks before each count. */
  readonly invoke: Invoke;
  /** Notes a request from outside. If that ends an outage of the line, it resolves once the votes are extended. */
  readonly noteVisitor: () => Promise<void>;
  /** Whether the data is a copy that has not been declared live. */
  readonly isHeld: () => boolean;
  readonly isCertificateExpired: () => boolean;
  readonly stop: () => void;
};

const unavailable: Invocation = {
  outcome: "failed",
  error: { errorType: "Unavailable", errorMessage: "Downtime could not be checked" },
};

/**
 * Tells `WatchOperation` what only the host knows: when it or its line was down, whether its data is a copy, and what a
 * restore lost. Start it before any workflow runs, so that an overdue vote is extended and a copy sends nothing.
 */
export async function startOperationWatch(options: WatchOptions): Promise<OperationWatch> {
  const { folder, clock, downtime, invoke, hasOwnDatabase, line, onFatalError } = options;
  let downSince: number | undefined;
  let isStopped = false;
  let latest: WatchOperationOutput | undefined;
  let cancelRetry: () => void = () => undefined;

  let lineRecovery = Promise.resolve();

  const check = async (sending?: "live" | "held"): Promise<Invocation> => {
    // A copy sends nothing, and is an outage anyway. Before the first answer, a vote may be open.
    const isCopy = (sending ?? latest?.sending) === "held";
    if (isCopy || latest?.hasOpenVote === false) line?.assumeUp();
    else await line?.probe();
    return report(sending);
  };

  const report = async (sending?: "live" | "held"): Promise<Invocation> => {
    if (!options.isClockTrusted()) return unavailable;
    downtime.noteGap();

    const startedAt = clock.now();
    if (downSince !== undefined) downtime.add(downSince);
    const outages = downtime.unreported();
    const lost = readLossNote(folder);
    const lineDownSince = toInstant(line?.downSince());
    const invocation = await invoke(watchFunction, JSON.stringify({ sending, outages, lineDownSince, lost }));
    if (isStopped) return invocation;

    const isAnswered = invocation.outcome === "answered";
    if (isAnswered) downtime.markReported(outages);
    if (isAnswered && lost !== undefined) deleteLossNote(folder);

    cancelRetry();
    const output = isAnswered ? WatchOperationOutput.parse(JSON.parse(invocation.payload)) : undefined;
    latest = output ?? latest;
    if (output?.isVotingPossible === true && !options.refusesForms()) {
      downSince = undefined;
    } else {
      downSince ??= startedAt;
      const waitMs = Math.min(maxRetryMs, Math.max(firstRetryMs, (startedAt - downSince) / 4));
      cancelRetry = clock.at(clock.now() + waitMs, check);
    }
    return invocation;
  };

  const goLive = async () => {
    if ((await check("live")).outcome !== "answered") return false;
    writeSendingState(folder, "live");
    // Sends the held emails. It is not awaited, because there may be thousands.
    invoke("SweepDeadlines", "{}").catch(onFatalError);
    return true;
  };

  if (options.isClockTrusted()) downtime.noteGap();
  const storedState = readSendingState(folder);
  if (storedState === undefined) writeSendingState(folder, "live");
  let isHeld = storedState === "declared" || (storedState === "held" && hasOwnDatabase);
  if (isHeld) await restoreAmendments(invoke);
  if (storedState === "declared") {
    // It was declared live before it ever ran, so the table does not know yet that it is a copy.
    if (hasOwnDatabase) await check("held");
    isHeld = !(await goLive());
  } else if (isHeld) {
    if ((await check("held")).outcome !== "answered")
      throw new StartFailure(`${folder} is a copy, and its emails could not be held: see its logs`);
    console.error(
      `suy-ton: ${folder} is a restored or copied data folder. It sends no email and calls no webhook until you run: ${commandLineFor(folder, "go-live")}`,
    );
  } else if (downtime.unreported().length > 0 || readLossNote(folder) !== undefined) {
    await check();
  }
  // Otherwise a new dossier could get the reference of a lost one.
  if (readLossNote(folder) !== undefined)
    throw new StartFailure(`${folder} was restored, and its loss could not be recorded: see its logs, and start again`);

  const tick = async () => {
    if (!options.isClockTrusted()) return;
    const hadGap = downtime.noteGap();
    downtime.beat();
    if (hadGap) await check();
    if (!isHeld || readSendingState(folder) !== "declared") return;
    isHeld = false;
    isHeld = !(await goLive());
  };
  let hasTickFailed = false;
  const ticker = setInterval(() => {
    tick().catch((error: unknown) => {
      if (!hasTickFailed) console.error(`suy-ton: cannot record uptime: ${describeError(error)}`);
      hasTickFailed = true;
    });
  }, tickMs).unref();

  return {
    invoke: async (name, payload) => {
      if (name === watchFunction) return check(WatchOperationInput.parse(JSON.parse(payload)).sending);
      // A count waits until every outage is stored. The workflow retries the failure.
      if (name === "TallySession" && (await check()).outcome !== "answered") return unavailable;
      return invoke(name, payload);
    },
    noteVisitor: () => {
      if (line?.noteVisitor() === true) {
        lineRecovery = report().then(() => undefined, onFatalError);
        // Until the mail server has answered, a second failure of the line would be taken for that server's own.
        line.probe().catch(onFatalError);
      }
      return lineRecovery;
    },
    isHeld: () => latest?.sending === "held",
    isCertificateExpired: () => {
      const expiresAt = latest?.certificateExpiresAt;
      return expiresAt !== undefined && Date.parse(expiresAt) < clock.now();
    },
    stop: () => {
      isStopped = true;
      clearInterval(ticker);
      cancelRetry();
    },
  };
}

const toInstant = (ms: number | undefined) => (ms === undefined ? undefined : new Date(ms).toISOString());

/** Without this, a restored copy would print a revoked award's certificate until the next hourly run. */
async function restoreAmendments(invoke: Invoke): Promise<void> {
  const input: RestoreAmendmentsInput = { only: "amendments" };
  const { outcome } = await invoke("SealRecords", JSON.stringify(input));
  if (outcome !== "answered")
    console.error(
      "suy-ton: could not look for amendments after the backup: see the logs. It is tried again every hour",
    );
}
