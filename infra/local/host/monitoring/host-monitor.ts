import * as z from "zod";
import type { Execution } from "../../emulators/states/execution.ts";
import type { Invoke } from "../functions/invocation.ts";
import { createFigureStore, type FigureStore } from "./figures.ts";
import type { LogFile } from "./log-file.ts";

/** Measures on the embedded host what CloudWatch measures on AWS. */
export type HostMonitor = Pick<FigureStore, "figures"> & {
  /** Counts the requests and embedded metrics among the lines written to a log. */
  readonly watchLog: (log: LogFile) => LogFile;
  /** Counts invocations, errors and throttles. */
  readonly watchInvocations: (invoke: Invoke) => Invoke;
  /** Counts the death of the previous host process, which took its running functions with it. */
  readonly onCrashFound: () => void;
  /** Counts a connection that the host had no room for. */
  readonly onConnectionDropped: () => void;
  /** Counts a failed, timed-out or aborted execution, and names it on stderr. */
  readonly onExecutionFailed: (execution: Execution) => void;
};

/** CloudWatch's embedded metric format: `_aws` names the fields that hold values. */
const EmbeddedMetrics = z.looseObject({
  _aws: z.object({
    CloudWatchMetrics: z.array(z.object({ Metrics: z.array(z.object({ Name: z.string() })) })),
  }),
});

export function createHostMonitor(now: () => number): HostMonitor {
  const { record, figures } = createFigureStore(now);

  const recordEmbedded = (text: string) => {
    const { data } = EmbeddedMetrics.safeParse(JSON.parse(text));
    if (!data) return;
    for (const { Name } of data._aws.CloudWatchMetrics.flatMap(({ Metrics }) => Metrics)) {
      for (const value of [data[Name]].flat()) if (typeof value === "number") record(Name, value);
    }
  };
  const recordRequest = (status: number) => {
    record("Requests");
    if (status >= 500) record("ServerErrors");
    if (status === 429) record("ThrottledRequests");
  };

  return {
    figures,
    watchLog: (log) => ({
      ...log,
      write: (line) => {
        log.write(line);
        const { text, status, route, refused } = line;
        if (refused === true) record("Throttles");
        if (typeof text === "string" && text.startsWith('{"_aws":')) recordEmbedded(text);
        if (typeof status === "number" && !String(route).endsWith(" /_local")) recordRequest(status);
      },
    }),
    watchInvocations: (invoke) => async (name, payload) => {
      record(`Invocations of ${name}`);
      const invocation = await invoke(name, payload);
      if (invocation.outcome === "failed") record("Errors");
      if (invocation.outcome === "throttled") record("Throttles");
      return invocation;
    },
    onCrashFound: () => {
      record("Errors");
    },
    onConnectionDropped: () => {
      record("Throttles");
    },
    onExecutionFailed: ({ arn, status, state, error }) => {
      record("WorkflowFailures");
      const reason = error ? `: ${error}` : "";
      console.error(`suy-ton: execution ${arn} ended ${status} in state "${state}"${reason}`);
    },
  };
}
