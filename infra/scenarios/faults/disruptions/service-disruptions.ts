import { setTimeout as sleep } from "node:timers/promises";
import * as z from "zod";
import { ServiceError } from "#infra/local/aws-call.ts";
import type { Host } from "#infra/local/host/host.ts";
import { faultTimeoutSeconds } from "../disrupted-host.ts";
import { ensure, type DisruptionContext, type DisruptionKind } from "../disruption.ts";
import { faultableServices, pause, type Fault, type FaultableService } from "../fault-proxies.ts";
import { only } from "../scenes.ts";
import { watchAlarms } from "./naming.ts";
import { bystander, requestPage } from "./user-actions.ts";

/*
 * Faults of one service while users work. A fault that meets no request harms nobody and raises no alarm, so each one
 * also gets a probe: an ordinary request that needs the service.
 */

const openPublicPage = async (host: Host) => (await requestPage(host, "/verify/9/2022")).status;
const requestCode = async (host: Host) => (await requestPage(host, "/sign-in", { email: bystander })).status;

/** No page depends on Step Functions alone. The `Errors` alarm reports a sweep that timed out. */
async function runSweep(host: Host) {
  await host.invoke("SweepDeadlines", {}).catch((error: unknown) => {
    if (!(error instanceof ServiceError)) throw error;
  });
  return undefined;
}

type Probe = {
  /** Returns the page's status, if the probe is a page. */
  readonly send: (host: Host) => Promise<number | undefined>;
  readonly alarms: readonly string[];
};

const probes: Readonly<Record<FaultableService, Probe>> = {
  dynamodb: { send: openPublicPage, alarms: ["ServerErrors"] },
  s3: { send: openPublicPage, alarms: ["ServerErrors"] },
  states: { send: runSweep, alarms: ["SweepFailures", "Errors"] },
  ses: { send: requestCode, alarms: ["ServerErrors", "BackgroundFailures"] },
  kms: { send: requestCode, alarms: ["ServerErrors"] },
};

/** Plays a fault that the product must treat as temporary: pages say 503, and workflows retry. */
async function playFault(
  { disrupted, seconds }: DisruptionContext,
  service: FaultableService,
  fault: Fault,
): Promise<string[]> {
  const { host } = disrupted;
  const { send, alarms } = probes[service];
  const fired = watchAlarms(host);
  using active = new DisposableStack();
  active.use(disrupted.shortenTimeouts());
  active.use(disrupted.beginFault(service, fault));

  // At most just over a function timeout passes in real time, and the rest on the virtual clock.
  const realMs = Math.min(seconds * 100, (faultTimeoutSeconds + 0.3) * 1_000);
  const [status = 503] = await Promise.all([send(host), sleep(realMs)]);
  await host.clock.advance(seconds * 1_000);

  // On a busy machine the function can time out before it has rendered its 503.
  const hasTimedOut = status === 500 && fired("Errors").length > 0;
  ensure(status === 503 || hasTimedOut, `a page answered ${status} instead of 503`);
  ensure(fired("WorkflowFailures").length === 0, "a workflow failed instead of retrying");
  return fired(...alarms);
}

const usesS3 = only("dossiers", "resubmission", "provinceSubmission", "councilBallots", "signing");

const serviceDisruption = (service: FaultableService, what: string, fault: Fault): DisruptionKind => ({
  service,
  what,
  timing: "during",
  ...(service === "s3" && { fitsScene: usesS3 }),
  duration: (random) => Math.round(300 ** random),
  play: (context) => playFault(context, service, fault),
});

/** Errors after which AWS documents a retry, with their status codes. */
const retryableErrors = [
  ["s3", "ConditionalRequestConflict", 409],
  ["s3", "InternalError", 500],
  ["s3", "RequestTimeout", 400],
  ["kms", "DependencyTimeoutException", 500],
  ["kms", "KeyUnavailableException", 500],
] as const;

/** More than the 15 minutes that S3 allows between signing a request and receiving it. */
const clockJumpMs = 16 * 60_000;

/** The clock jumps while the first request is under way, and S3 then rejects the requests' time. */
const clockMoved: DisruptionKind = {
  service: "s3",
  what: "clock-moved",
  timing: "during",
  fitsScene: usesS3,
  duration: () => 20,
  play: async (context) => {
    let jump: Promise<void> | undefined;
    const namedBy = await playFault(context, "s3", () => {
      jump ??= context.disrupted.host.clock.advance(clockJumpMs);
      return { status: 403, error: "RequestTimeTooSkewed" };
    });
    await jump;
    return namedBy;
  },
};

const Write = z.union([
  z.object({ TransactItems: z.array(z.unknown()) }),
  z.object({ Item: z.object({}) }),
  z.object({ UpdateExpression: z.string() }),
]);

/** Fails every other write with a conflict, which the embedded database never does, because it is serial. */
const writesConflict: DisruptionKind = {
  service: "dynamodb",
  what: "conflicts",
  timing: "during",
  duration: () => 3,
  play: async ({ disrupted, seconds }) => {
    const fired = watchAlarms(disrupted.host);
    const conflicts = createWriteConflicts();
    using active = new DisposableStack();
    active.use(disrupted.beginFault("dynamodb", conflicts.fault));

    const [status] = await Promise.all([requestCode(disrupted.host), sleep(seconds * 1_000)]);
    ensure(status < 500, `a page answered ${status} instead of retrying`);

    const alarms = fired("ServerErrors", "Errors", "WorkflowFailures");
    ensure(alarms.length === 0, `a conflict was not retried, and raised ${alarms.join(", ")}`);
    return conflicts.countWrites() > 0 ? ["no alarm, as retries absorbed it"] : [];
  },
};

function createWriteConflicts(): { readonly fault: Fault; readonly countWrites: () => number } {
  let writes = 0;
  const fault: Fault = (body) => {
    const { data: write } = Write.safeParse(JSON.parse(body.toString()));
    if (!write) return { forward: body };

    writes += 1;
    if (writes % 2 === 0) return { forward: body };
    if (!("TransactItems" in write)) return { status: 400, error: "TransactionConflictException" };

    const CancellationReasons = write.TransactItems.map(() => ({ Code: "TransactionConflict" }));
    return { status: 400, error: "TransactionCanceledException", details: { CancellationReasons } };
  };
  return { fault, countWrites: () => writes };
}

const hourMs = 3_600_000;

/** Lambda fails every task until the workflows run out of retries. The sweep then restarts them. */
const lambdaTimesOut: DisruptionKind = {
  service: "lambda",
  what: "ClientExecutionTimeoutException",
  timing: "around",
  fitsScene: only("appraisal"),
  play: async ({ disrupted, playScene }) => {
    const { host } = disrupted;
    const fired = watchAlarms(host);
    using fault = new DisposableStack();
    fault.use(disrupted.failTasks("Lambda.ClientExecutionTimeoutException"));
    await playScene();
    await host.clock.advance(hourMs);
    ensure(fired("WorkflowFailures").length === 0, "a workflow failed instead of retrying");
    for (let hours = 1; hours < 9 && fired("WorkflowFailures").length === 0; hours += 1)
      await host.clock.advance(hourMs);
    return fired("WorkflowFailures");
  },
};

export const serviceDisruptions: readonly DisruptionKind[] = [
  ...faultableServices.flatMap((service) => [
    serviceDisruption(service, "paused", pause),
    serviceDisruption(service, "refused", () => "drop"),
    serviceDisruption(service, "throttled", () =>
      service === "s3" ? { status: 503, error: "SlowDown" } : { status: 400, error: "ThrottlingException" },
    ),
  ]),
  ...retryableErrors.map(([service, error, status]) => serviceDisruption(service, error, () => ({ status, error }))),
  writesConflict,
  clockMoved,
  lambdaTimesOut,
];
