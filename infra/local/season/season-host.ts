import * as z from "zod";
import { awsCall } from "../aws-call.ts";
import { loadBase } from "../demo/start-demo.ts";
import { guardProcess } from "../functions/guard-process.ts";
import { type Host, startHost } from "../host.ts";
import { machineArn } from "../product.ts";
import { reasonOf } from "../reason-of.ts";
import { Asking, type HostCount, type Telling } from "./start-season-host.ts";

/**
 * A program of its own, so that the product has a processor and a memory to itself: runs the host of
 * a season, and ends with whoever started it, however that ended.
 */
const [dataDir = "", clockStart = ""] = process.argv.slice(2);

const tell = (telling: Telling) => process.send?.(telling);

let starting: Promise<Host> | undefined;
const end = () => {
  const stop = () => process.exit();
  void Promise.resolve(starting)
    .then((host) => host?.close())
    .then(stop, stop);
};
const fell = (error: unknown) => {
  tell({ tell: "fell", why: reasonOf(error) });
  process.exitCode = 1;
  end();
};
process.on("disconnect", end);
process.on("SIGTERM", end);
guardProcess(fell);

const count = async (host: Host): Promise<HostCount> => {
  await host.settled();
  const executions = host.executions();
  return {
    mails: host.mailbox?.size() ?? 0,
    tableRequests: host.tableRequests(),
    stateTransitions: await countTransitions(host),
    executions: executions.length,
    failed: executions.filter(({ status }) => status !== "SUCCEEDED").length,
  };
};

try {
  starting = startHost({
    dataDir,
    port: 0,
    clockStart: Date.parse(clockStart),
    fell,
    outside: {},
  });
  const host = await starting;
  await loadBase(host);
  process.on("message", (asked) => {
    if (!Asking.safeParse(asked).success) return;
    count(host).then((counted) => tell({ tell: "counted", count: counted }), fell);
  });
  tell({ tell: "ready", url: host.url });
} catch (error) {
  fell(error);
}

const History = z.object({
  events: z.array(z.object({ type: z.string() })),
  nextToken: z.string().optional(),
});

/** State transitions of all executions of a host, read from the history of each. */
const countTransitions = async (host: Host): Promise<number> => {
  const service = { url: host.endpoints.states, name: "states", target: "AWSStepFunctions" };
  const call = awsCall(service, host.access);
  let entered = 0;
  for (const { machine, name } of host.executions()) {
    const executionArn = `${executionsOf(machine)}:${name}`;
    let nextToken: string | undefined;
    do {
      const input = {
        executionArn,
        maxResults: 1000,
        ...(nextToken !== undefined && { nextToken }),
      };
      const history = History.parse(await call("GetExecutionHistory", input));
      entered += history.events.filter(({ type }) => type.endsWith("StateEntered")).length;
      nextToken = history.nextToken;
    } while (nextToken !== undefined);
  }
  return entered;
};

const executionsOf = (machine: string) =>
  machineArn("any").replace(/:stateMachine:.*$/, `:execution:${machine}`);
