import * as z from "zod";
import type { VirtualClock } from "../../../host/clock.ts";
import type { CompiledMachine } from "../machine.ts";
import type { StoredMachine, MachineStore } from "../stores.ts";
import {
  ApiError,
  checkName,
  machineArnOf,
  parseMachineName,
  defineOperation,
  paginate,
  pageSize,
  pagingFields,
  toEpochSeconds,
  decodeCursor,
} from "./operation.ts";

type Deps = {
  readonly machines: MachineStore;
  readonly clock: VirtualClock;
  readonly compileDefinition: (definition: string) => CompiledMachine;
};

const stateMachineArn = z.string().min(1).max(256);
const definition = z.string().min(1).max(1_048_576);
const roleArn = z.string().min(1).max(256);

/** Implements Create, Update and DescribeStateMachine and ListStateMachines. Unsupported definitions are rejected. */
export const machineOperations = ({ machines, clock, compileDefinition }: Deps) => ({
  CreateStateMachine: defineOperation(
    z.object({ name: z.string(), definition, roleArn, type: z.literal("STANDARD").optional() }),
    ({ name, definition: text, roleArn: role }) => {
      const arn = machineArnOf(checkName(name));
      compileDefinition(text);
      const existing = machines.find(arn);
      if (existing && (existing.definition !== text || existing.role !== role)) {
        throw new ApiError("StateMachineAlreadyExists", `State Machine Already Exists: '${arn}'`);
      }
      const created = existing?.created ?? clock.now();
      if (!existing) machines.put({ arn, name, role, created, definition: text });
      return { stateMachineArn: arn, creationDate: toEpochSeconds(created) };
    },
  ),

  UpdateStateMachine: defineOperation(
    z.object({ stateMachineArn, definition: definition.optional(), roleArn: roleArn.optional() }),
    ({ stateMachineArn: arn, definition: text, roleArn: role }) => {
      const existing = requireMachine(machines, arn);
      if (text === undefined && role === undefined) {
        throw new ApiError("MissingRequiredParameter", "Either definition or roleArn is required");
      }
      if (text !== undefined) compileDefinition(text);
      const revision = machines.put({
        ...existing,
        definition: text ?? existing.definition,
        role: role ?? existing.role,
      });
      return { updateDate: toEpochSeconds(clock.now()), revisionId: String(revision) };
    },
  ),

  DescribeStateMachine: defineOperation(z.object({ stateMachineArn }), ({ stateMachineArn: arn }) => {
    const existing = requireMachine(machines, arn);
    return {
      ...summary(existing),
      status: "ACTIVE",
      definition: existing.definition,
      roleArn: existing.role,
      revisionId: String(existing.revision),
    };
  }),

  ListStateMachines: defineOperation(z.object(pagingFields), (request) => {
    const size = pageSize(request);
    const found = machines.page(decodeCursor(request, z.string(), ""), size + 1);
    const { items, next } = paginate(found, size, ({ name }) => name);
    return { stateMachines: items.map(summary), ...next };
  }),
});

/** Returns the state machine with this ARN, or throws StateMachineDoesNotExist. */
export function requireMachine(machines: MachineStore, arn: string): StoredMachine {
  parseMachineName(arn);
  const existing = machines.find(arn);
  if (existing) return existing;
  throw new ApiError("StateMachineDoesNotExist", `State Machine Does Not Exist: '${arn}'`);
}

const summary = ({ arn, name, created }: StoredMachine) => ({
  stateMachineArn: arn,
  name,
  type: "STANDARD",
  creationDate: toEpochSeconds(created),
});
