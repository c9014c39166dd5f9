import type { Account } from "./account.ts";
import { describeCall, evaluate, type AwsCall } from "./evaluate.ts";
import { checkForbiddenCalls } from "./forbidden-calls.ts";
import type { AwsRequest } from "./record-requests.ts";
import { callsFor } from "./requests-to-calls.ts";

type Variables = Readonly<Record<string, string>>;

export type AccessCheck = {
  /** `hostVariables` are the function's variables on the host, whose values the request contains. */
  readonly record: (name: string, hostVariables: Variables, request: AwsRequest) => void;
  readonly evaluate: () => Promise<{
    calls: number;
    callsByAction: Record<string, number>;
    forbiddenCalls: number;
    problems: string[];
  }>;
};

/** Calls that differ only in an object's name below its top folder, or in an execution's, count as one. */
const identify = (call: AwsCall) =>
  JSON.stringify(call)
    .replaceAll(/(:::[^/"]+\/[^/"]+\/|"s3:prefix":"[^/"]+\/)[^"]*/gu, "$1")
    .replace(/(:execution:[^:]+:)[^"]+/u, "$1");

/** Collects the functions' AWS requests, to evaluate each distinct one against the template's policies. */
export function createAccessCheck(account: Account): AccessCheck {
  const calls = new Map<string, AwsCall>();
  const problems = new Set<string>();
  const add = (call: AwsCall) => calls.set(identify(call), call);

  // Lambda and Step Functions make these calls themselves.
  for (const { role, logStream } of account.functions.values())
    add({ role, action: "logs:PutLogEvents", resource: logStream });
  for (const { role, functionArns } of account.machines)
    for (const resource of functionArns) add({ role, action: "lambda:InvokeFunction", resource });

  return {
    record: (name, hostVariables, request) => {
      const { role = "", variables = {} } = account.functions.get(name) ?? {};
      const deployed = (hostValue: string): string => {
        const found = Object.entries(variables).find(([key]) => hostVariables[key] === hostValue);
        if (!found) throw new Error(`None of its variables names ${hostValue}`);
        return found[1];
      };
      try {
        for (const call of callsFor(request, { account, deployed })) add({ ...call, role });
      } catch (error) {
        problems.add(`${name} made a request that cannot be evaluated: ${String(error)}`);
      }
    },
    evaluate: async () => {
      for (const call of calls.values()) {
        const result = await evaluate(account, call);
        if (result !== "Allowed") problems.add(`IAM refuses (${result}) ${describeCall(call)}`);
      }
      const forbidden = await checkForbiddenCalls(account);
      return {
        calls: calls.size,
        callsByAction: Object.fromEntries(
          [...Map.groupBy(calls.values(), ({ action }) => action)].map(([action, list]) => [action, list.length]),
        ),
        forbiddenCalls: forbidden.count,
        problems: [...problems, ...forbidden.problems],
      };
    },
  };
}
