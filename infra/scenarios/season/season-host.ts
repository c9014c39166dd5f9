import * as z from "zod";
import { createAwsCaller } from "#infra/local/aws-call.ts";
import { measurePeakMegabytes } from "#infra/local/emulators/dynamodb/processes.ts";
import { describeError } from "#infra/local/errors.ts";
import { routeUncaughtErrors } from "#infra/local/host/functions/guard-process.ts";
import { type Host, startHost } from "#infra/local/host/host.ts";
import { machineArn } from "#infra/local/host/local-config.ts";
import { loadBaseRegistry } from "../demo/start-demo.ts";
import { HostRequest, type HostCount, type HostMessage } from "./start-season-host.ts";

/**
 * Runs a season's host in its own process, so that its CPU and memory are separate from the simulated users'. It exits
 * when its parent does, for any reason.
 */
const [dataDir = "", clockStart = ""] = process.argv.slice(2);

const sendToParent = (message: HostMessage) => process.send?.(message);

let starting: Promise<Host> | undefined;
function shutDown() {
  const stop = () => process.exit();
  void Promise.resolve(starting)
    .then((host) => host?.close())
    .then(stop, stop);
}
function onFatalError(error: unknown) {
  sendToParent({ tell: "fell", why: describeError(error) });
  process.exitCode = 1;
  shutDown();
}
process.on("disconnect", shutDown);
process.on("SIGTERM", shutDown);
routeUncaughtErrors(onFatalError);

const mailsPerRead = 200;

async function findLongestMail({ mailbox }: Host): Promise<HostCount["longestMail"]> {
  let longest = { subject: "", words: 0 };
  if (!mailbox) return longest;
  for (let skip = 0; skip < mailbox.size(); skip += mailsPerRead) {
    for (const { subject, text } of await mailbox.list({ skip, limit: mailsPerRead })) {
      const words = text.trim().split(/\s+/u).length;
      if (words > longest.words) longest = { subject, words };
    }
  }
  return longest;
}

async function count(host: Host): Promise<HostCount> {
  await host.settled();
  const executions = host.executions();
  return {
    mails: host.mailbox?.size() ?? 0,
    tableRequests: host.tableRequests(),
    stateTransitions: await countTransitions(host),
    executions: executions.length,
    peakMegabytes: await measurePeakMegabytes(),
    longestMail: await findLongestMail(host),
    failed: executions
      .filter(({ status }) => status !== "SUCCEEDED")
      .map(
        ({ machine, name, status, currentState }) => `${name} of ${machine} is ${status} in state "${currentState}"`,
      ),
  };
}

try {
  starting = startHost({
    dataDir,
    port: 0,
    clockStart: Date.parse(clockStart),
    onFatalError,
    // Without DEMO=0, a later start on this folder would add the demonstration to the season.
    env: {
      DEMO: "0",
      INDEX_LAG_MS: process.env["INDEX_LAG_MS"],
      SCAN_LAG_MS: process.env["SCAN_LAG_MS"],
    },
  });
  const host = await starting;
  await loadBaseRegistry(host);
  process.on("message", (request) => {
    if (!HostRequest.safeParse(request).success) return;
    count(host).then((counted) => sendToParent({ tell: "counted", count: counted }), onFatalError);
  });
  sendToParent({ tell: "ready", url: host.url });
} catch (error) {
  onFatalError(error);
}

const History = z.object({
  events: z.array(z.object({ type: z.string() })),
  nextToken: z.string().optional(),
});

/** Counts the state transitions of all executions, from their histories. */
async function countTransitions(host: Host): Promise<number> {
  const service = { url: host.endpoints.states, name: "states", target: "AWSStepFunctions" };
  const call = createAwsCaller(service, host.access);
  let entered = 0;
  for (const { machine, name } of host.executions()) {
    const executionArn = `${executionArnPrefix(machine)}:${name}`;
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
}

const executionArnPrefix = (machine: string) => machineArn("any").replace(/:stateMachine:.*$/, `:execution:${machine}`);
