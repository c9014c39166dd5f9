import { AsyncLocalStorage } from "node:async_hooks";
import type { Agent } from "node:http";
import type { SendDynamodbRequest } from "../../emulators/dynamodb/authorizer.ts";

/** What distinguishes the instances of functions that share one copy of the code. */
export type Instance = {
  readonly name: string;
  readonly env: NodeJS.ProcessEnv;
  /** Set if the database emulator runs in this process. */
  readonly database: SendDynamodbRequest | undefined;
  /** Receives each line that the function logs. */
  readonly print: (level: string, text: string) => void;
  /** The HTTP agents that the instance created. */
  readonly agents: Agent[];
};

const instances = new AsyncLocalStorage<Instance>();

export function runInInstance<Result>(instance: Instance, run: () => Result): Result {
  return instances.run(instance, run);
}

/** Code that has lost its async context gets no credentials and no database. */
export function getCurrentInstance(): Instance {
  return (
    instances.getStore() ?? {
      name: "A function",
      env: {},
      database: undefined,
      print: (level, text) => {
        console.error(level, text);
      },
      agents: [],
    }
  );
}
