import { SFNClient } from "@aws-sdk/client-sfn";
import type { Access, AccessKeys } from "#infra/local/access.ts";
import type { InvokeTask } from "#infra/local/emulators/states/invoke.ts";
import { startStates, type UnknownCallers } from "#infra/local/emulators/states/start-states.ts";
import type { VirtualClock } from "#infra/local/host/clock.ts";
import { frozenClock } from "./frozen-clock.ts";

type Options = {
  readonly file?: string;
  readonly clock?: VirtualClock;
  readonly access?: Access;
  readonly unknownCallers?: UnknownCallers;
  readonly invoke?: InvokeTask;
};

/** Starts the Step Functions emulator on a free port, with a factory of SDK clients for it. */
export const startEmbeddedStates = async (options: Options = {}) => {
  const { file = ":memory:", clock = frozenClock(), access, invoke = () => Promise.resolve({ payload: {} }) } = options;
  const states = await startStates({ ...options, file, clock, access, invoke });
  const clients: SFNClient[] = [];

  const clientOf = (credentials: AccessKeys = { accessKeyId: "any", secretAccessKey: "any" }) => {
    const client = sfnClient(states.url, credentials);
    clients.push(client);
    return client;
  };

  return {
    ...states,
    clock,
    clientOf,
    close: async () => {
      for (const client of clients) client.destroy();
      await states.close();
    },
  };
};

/** Creates a Step Functions client without retries, so that tests see errors at once. */
export const sfnClient = (endpoint: string, credentials: AccessKeys): SFNClient =>
  new SFNClient({ endpoint, region: "ap-southeast-1", credentials, maxAttempts: 1 });
