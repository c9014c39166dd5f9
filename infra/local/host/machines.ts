import { stateMachines, type MachineName } from "#workflows/definitions.ts";
import type { Access } from "../access.ts";
import { createAwsCaller, ServiceError } from "../aws-call.ts";
import { functionArn, machineArn, machineName, localConfig } from "./local-config.ts";

/** The ARN of each of the product's state machines. */
export type MachineArns = Readonly<Record<MachineName, string>>;

/** Creates the product's state machines, or updates their definitions if they exist. */
export async function ensureMachines(url: string, access: Access): Promise<MachineArns> {
  const call = createAwsCaller({ url, name: "states", target: "AWSStepFunctions" }, access);
  const roleArn = `arn:aws:iam::${localConfig.account}:role/suy-ton`;

  const ensureMachine = async (machine: MachineName) => {
    const { source, tasks } = stateMachines[machine];
    const definition = substituteArns(source, tasks);
    try {
      const created = await call("CreateStateMachine", {
        name: machineName(machine),
        definition,
        roleArn,
      });
      return typeof created["stateMachineArn"] === "string" ? created["stateMachineArn"] : machineArn(machine);
    } catch (error) {
      const exists = error instanceof ServiceError && error.name === "StateMachineAlreadyExists";
      if (!exists) throw error;
      const stateMachineArn = /arn:[^'"\s]+/.exec(error.message)?.[0] ?? machineArn(machine);
      await call("UpdateStateMachine", { stateMachineArn, definition });
      return stateMachineArn;
    }
  };
  return {
    nomination: await ensureMachine("nomination"),
    session: await ensureMachine("session"),
    decision: await ensureMachine("decision"),
  };
}

const substituteArns = (source: string, tasks: readonly string[]) =>
  tasks.reduce((text, task) => text.replaceAll(`\${${task}Arn}`, functionArn(task)), source);
