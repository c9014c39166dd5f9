import type { FunctionSpec } from "#functions/manifest.ts";
import type { Access } from "../access.ts";
import type { SendDynamodbRequest } from "../emulators/dynamodb/authorizer.ts";
import type { Mailbox } from "../emulators/mail/mailbox.ts";
import type { ExecutionInfo } from "../emulators/states/api/states-service.ts";
import type { InvokeTask } from "../emulators/states/invoke.ts";
import type { VirtualClock } from "./clock.ts";
import type { ExternalCode } from "./functions/function-runner.ts";
import type { AroundRoute, GatewayLimits } from "./gateway/gateway.ts";
import type { HostPages } from "./gateway/host-paths.ts";
import type { Figure } from "./monitoring/figures.ts";
import type { ServerMode } from "./server/server-mode.ts";
import type { Endpoints } from "./settings.ts";

type Functions = Readonly<Record<string, FunctionSpec>>;

export type HostOptions = {
  readonly dataDir: string;
  /** 0 reuses the previous port, or picks a free one. */
  readonly port: number;
  /** The epoch milliseconds at which a new data folder's clock starts. Defaults to now. */
  readonly clockStart?: number;
  /** Serves real people: email over SMTP, and no `/_local` or Invoke path. The host disposes it. */
  readonly serverMode?: ServerMode | undefined;
  /** Replaces the product's function manifest. */
  readonly functions?: Functions;
  /** External service endpoints and other settings. Defaults to `process.env`. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Replaces the endpoints given to the functions, for example with proxies. */
  readonly overrideEndpoints?: (endpoints: Endpoints) => Promise<Endpoints>;
  /** Wraps the workflows' calls to Lambda, for example to inject its errors. */
  readonly wrapTaskCaller?: (callTask: InvokeTask) => InvokeTask;
  /** Wraps a function's in-process requests to the tables, for example to measure them. */
  readonly wrapDatabase?: (send: SendDynamodbRequest, functionName: string) => SendDynamodbRequest;
  /** Runs the functions instead of the host's own bundle. They then use the real SDK. */
  readonly code?: ExternalCode;
  /** Replaces limits beyond which the gateway answers 503. */
  readonly gatewayLimits?: GatewayLimits;
  /** Called with an error that the host cannot recover from, such as a full disk. */
  readonly onFatalError?: (error: unknown) => void;
};

/** Pages below `/_local` and a wrapper around the product's routes. The guided tour is one. */
export type HostExtension = { readonly pages: HostPages; readonly aroundRoute: AroundRoute };

/** The running embedded host: the whole product on local emulators of AWS. */
export type Host = {
  readonly url: string;
  /** The data folder, as a real path. */
  readonly folder: string;
  /** Whether the data folder contains the demo's invented people and seasons. */
  readonly demo: boolean;
  readonly endpoints: Endpoints;
  readonly clock: VirtualClock;
  readonly access: Access;
  /**
   * Invokes a function as an operator does, and lets lagging indexes catch up. If it fails, throws an error with the
   * same name.
   */
  readonly invoke: (name: string, payload: unknown) => Promise<unknown>;
  /** The sent emails. Undefined in server mode and with an external SES endpoint. */
  readonly mailbox: Mailbox | undefined;
  readonly executions: () => readonly ExecutionInfo[];
  /** The dashboard's figures and the state of their alarms. */
  readonly figures: () => readonly Figure[];
  /** The number of in-process DynamoDB requests; 0 if the functions use an external or proxied database. */
  readonly tableRequests: () => number;
  /** Resolves when no work is left that does not wait for a user or the clock, and no index lags. */
  readonly settled: () => Promise<void>;
  readonly extend: (extension: HostExtension) => void;
  readonly close: () => Promise<void>;
};
