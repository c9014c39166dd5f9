import type { IncomingMessage, ServerResponse } from "node:http";
import { text } from "node:stream/consumers";
import * as z from "zod";
import type { Grants } from "#functions/manifest.ts";
import { stateMachines } from "#workflows/definitions.ts";
import type { Access } from "../../access.ts";
import type { VirtualClock } from "../../host/clock.ts";
import { machineName } from "../../host/local-config.ts";
import { type Emulator, startLoopbackServer } from "../emulator.ts";
import { ApiError } from "./api/operation.ts";
import { openStatesService, type StatesService } from "./api/states-service.ts";
import type { Execution } from "./execution.ts";
import type { InvokeTask } from "./invoke.ts";
import { fromJson } from "./language/payload.ts";

/**
 * What a request with an unknown access key may do: nothing, use state machines of its own, or also read the product's
 * executions.
 */
export type UnknownCallers = "refused" | "own-machines" | "read-executions";

type Options = {
  /** The SQLite file that stores machines, executions and histories. */
  readonly file: string;
  readonly syncsCommits?: boolean;
  readonly clock: VirtualClock;
  /** The callers' credentials and grants. If omitted, every request is allowed. */
  readonly access?: Access | undefined;
  readonly unknownCallers?: UnknownCallers;
  readonly invoke: InvokeTask;
  readonly onFailed?: (execution: Execution) => void;
  readonly port?: number;
};

/** The running Step Functions emulator. */
export type StatesEmulator = Emulator & Pick<StatesService, "call" | "executions" | "settled">;

/** Starts the Step Functions emulator and resumes the executions stored in its file. */
export async function startStates({
  port = 0,
  access,
  unknownCallers = "own-machines",
  ...serviceOptions
}: Options): Promise<StatesEmulator> {
  // Bind the port first: opening the file locks it and immediately resumes its executions.
  const opened = Promise.withResolvers<StatesService>();
  const server = await startLoopbackServer(
    async (request, response) =>
      handleRequest(await opened.promise, access && { access, unknownCallers }, request, response),
    port,
  );
  const service = await openService(serviceOptions, server);
  opened.resolve(service);
  return {
    url: server.url,
    call: service.call,
    executions: service.executions,
    settled: service.settled,
    close: async () => {
      await server.close();
      await service.close();
    },
  };
}

async function openService(serviceOptions: Parameters<typeof openStatesService>[0], server: Emulator) {
  try {
    return openStatesService(serviceOptions);
  } catch (error) {
    await server.close();
    throw error;
  }
}

async function handleRequest(
  service: StatesService,
  policy: Policy | undefined,
  request: IncomingMessage,
  response: ServerResponse,
) {
  const send = (status: number, body: unknown) => {
    response.writeHead(status, { "content-type": "application/x-amz-json-1.0" });
    response.end(JSON.stringify(body));
  };
  try {
    const operation = parseOperation(request);
    const body = await readJsonBody(request);
    if (policy) assertAuthorized(policy, request.headers.authorization, operation, body);
    send(200, service.call(operation, body));
  } catch (thrown) {
    const known = thrown instanceof ApiError;
    if (!known) console.error("the states service failed", thrown);
    const { name, message } = known ? thrown : { name: "InternalFailure", message: "see the log" };
    send(known ? 400 : 500, { __type: name, message });
  }
}

const parseOperation = ({ headers }: IncomingMessage) =>
  /^AWSStepFunctions\.(\w+)$/u.exec(String(headers["x-amz-target"]))?.[1] ?? "";

async function readJsonBody(request: IncomingMessage): Promise<unknown> {
  const body = await text(request);
  try {
    return fromJson(body === "" ? "{}" : body);
  } catch {
    throw new ApiError("SerializationException", "the request is not JSON");
  }
}

type Policy = { readonly access: Access; readonly unknownCallers: UnknownCallers };

type MachineGrants = NonNullable<Grants["machines"]>;

/** Throws AccessDeniedException unless the caller has a grant for the operation. */
function assertAuthorized(
  { access, unknownCallers }: Policy,
  authorization: string | undefined,
  operation: string,
  request: unknown,
): void {
  const keyId = /Credential=([^/,\s]+)\//u.exec(authorization ?? "")?.[1];
  const caller = keyId === undefined ? undefined : access.findCaller(keyId);
  if (keyId !== undefined && !caller && isOpenToUnknownCallers(unknownCallers, operation, request)) return;
  if (keyId === undefined) throw new ApiError("AccessDeniedException", "the request is not signed");
  if (caller && (caller.grants === "everything" || isGranted(caller.grants.machines ?? [], operation, request))) return;
  const who = caller ? `User: ${caller.name}` : "An unknown access key";
  throw new ApiError("AccessDeniedException", `${who} is not authorized to perform: states:${operation}`);
}

function isGranted(granted: MachineGrants, operation: string, request: unknown): boolean {
  if (operation.startsWith("SendTask")) return granted.includes("resume");
  if (/^(Describe|List|GetExecutionHistory)/u.test(operation)) return granted.includes("describe");
  if (operation !== "StartExecution") return false;
  const machine = requestedMachineArn(request);
  return granted
    .filter((grant) => grant.startsWith("start "))
    .some((grant) => machine.endsWith(grant.slice("start ".length)));
}

const executionReads = ["ListExecutions", "DescribeExecution", "GetExecutionHistory"];
const productMachines = Object.keys(stateMachines).map(machineName);

/** SendTask* needs no grant, because the token is a secret known only to the machine's functions. */
function isOpenToUnknownCallers(rule: UnknownCallers, operation: string, request: unknown): boolean {
  if (rule === "refused") return false;
  if (operation.startsWith("SendTask")) return true;
  if (rule === "read-executions" && executionReads.includes(operation)) return true;
  const { name, stateMachineArn, executionArn } = MachineReference.safeParse(request).data ?? {};
  // An operation ignores the fields that it does not take, so every machine named must be the caller's.
  const machines = [
    operation === "CreateStateMachine" ? name : undefined,
    stateMachineArn?.split(":").at(-1),
    executionArn?.split(":").at(-2),
  ].filter((machine) => machine !== undefined);
  const needsNoMachine = operation === "ListStateMachines";
  return !needsNoMachine && machines.length > 0 && !machines.some((machine) => productMachines.includes(machine));
}

const MachineReference = z.object({
  name: z.string().optional(),
  stateMachineArn: z.string().optional(),
  executionArn: z.string().optional(),
});

const requestedMachineArn = (request: unknown) =>
  typeof request === "object" && request !== null && "stateMachineArn" in request
    ? String(request.stateMachineArn)
    : "";
