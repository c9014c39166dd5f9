import { CfnResource, Stack } from "aws-cdk-lib";
import { PolicyStatement } from "aws-cdk-lib/aws-iam";
import { RetentionDays } from "aws-cdk-lib/aws-logs";
import { DefinitionBody, LogLevel, StateMachine } from "aws-cdk-lib/aws-stepfunctions";
import { Construct } from "constructs";
import { stateMachines, type MachineName, type TaskName } from "#workflows/definitions.ts";
import { acknowledge } from "../acknowledge.ts";
import { deployedMachineName } from "../resource-arns.ts";
import type { ProductFunctions } from "./product-functions.ts";
import { createVendedLogGroup } from "./vended-log-group.ts";

/** The nomination, session and decision state machines, wired to their task functions. */
export class Machines extends Construct {
  readonly all: ReadonlyMap<MachineName, Machine>;

  constructor(scope: Construct, id: string, { functions }: { functions: ProductFunctions }) {
    super(scope, id);

    const names = ["nomination", "session", "decision"] as const;
    this.all = new Map(names.map((name) => [name, this.#addMachine(name, functions)]));
  }

  #addMachine(name: MachineName, functions: ProductFunctions): Machine {
    const { source, tasks } = stateMachines[name];
    return new Machine(this, name, {
      stateMachineName: deployedMachineName(Stack.of(this), name),
      source,
      tasks: new Map(tasks.map((task) => [task, functions.named(task).lambda.functionArn])),
    });
  }
}

interface MachineProps {
  readonly stateMachineName: string;
  readonly source: string;
  /** The ARN of the Lambda behind each placeholder of the source. */
  readonly tasks: ReadonlyMap<TaskName, string>;
}

/** A Step Functions state machine with logging, tracing and permission to invoke its tasks. */
export class Machine extends Construct {
  readonly stateMachine: StateMachine;

  constructor(scope: Construct, id: string, { stateMachineName, source, tasks }: MachineProps) {
    super(scope, id);

    this.stateMachine = new StateMachine(this, "Resource", {
      stateMachineName,
      definitionBody: DefinitionBody.fromString(source),
      definitionSubstitutions: Object.fromEntries([...tasks].map(([task, arn]) => [`${task}Arn`, arn])),
      logs: {
        destination: createVendedLogGroup(this, "Log", RetentionDays.THREE_MONTHS),
        level: LogLevel.ALL,
        includeExecutionData: false, // Payloads hold tokens.
      },
      tracingEnabled: true,
    });
    this.stateMachine.addToRolePolicy(
      new PolicyStatement({ actions: ["lambda:InvokeFunction"], resources: [...tasks.values()] }),
    );

    // cfn-lint accepts only a number as a timeout; Step Functions also accepts a JSONata expression.
    const { defaultChild: definition } = this.stateMachine.node;
    if (CfnResource.isCfnResource(definition))
      definition.addMetadata("cfn-lint", { config: { ignore_checks: ["E3601"] } });
    acknowledge(this.stateMachine, {
      "AwsSolutions-IAM5[Resource::*]": "X-Ray and the delivery of logs are granted under no other resource than *.",
    });
  }
}
