import { ArnFormat, Stack } from "aws-cdk-lib";
import type { MachineName } from "#workflows/definitions.ts";
import type { Buckets } from "./constructs/buckets.ts";
import type { Keys } from "./constructs/keys.ts";
import type { Tables } from "./constructs/tables.ts";
import type { Sender } from "./mail-stack.ts";

/** The ARNs of every resource that a manifest grant can refer to. */
export interface ResourceArns {
  readonly tables: { readonly work: string; readonly ballots: string };
  readonly buckets: { readonly dossiers: string; readonly decisions: string };
  readonly machines: Readonly<Record<MachineName, string>>;
  readonly keys: Readonly<Record<"records" | "ballots" | "stamps" | "access" | "checkpoints" | "decisions", string>>;
  readonly sender: Sender;
  readonly trialMailBucket?: string | undefined;
  /** The services that may use the records key on a caller's behalf (`kms:ViaService`). */
  readonly services: readonly string[];
}

/** The constructs whose ARNs are used in grants. */
export interface StackResources {
  readonly keys: Keys;
  readonly tables: Tables;
  readonly buckets: Buckets;
  readonly sender: Sender;
}

/** Collects the ARNs of a stack's tables, buckets, keys and state machines. */
export function collectResourceArns({ keys, tables, buckets, sender }: StackResources): ResourceArns {
  const stack = Stack.of(keys);
  return {
    tables: { work: tables.work.tableArn, ballots: tables.ballots.tableArn },
    buckets: { dossiers: buckets.dossiers.bucketArn, decisions: buckets.decisions.bucketArn },
    machines: machineArns(stack),
    keys: {
      records: keys.records.keyArn,
      ballots: keys.ballots.keyArn,
      stamps: keys.stamps.keyArn,
      access: keys.access.keyArn,
      checkpoints: keys.checkpoints.keyArn,
      decisions: keys.decisions.keyArn,
    },
    sender,
    trialMailBucket: buckets.trialMail?.bucketArn,
    services: ["dynamodb", "s3"].map((service) => `${service}.${stack.region}.amazonaws.com`),
  };
}

/** Returns a state machine's name on AWS, prefixed with the stack name. */
export const deployedMachineName = (stack: Stack, machine: MachineName): string => `${stack.stackName}-${machine}`;

/**
 * Builds the ARNs from names instead of references. State machines refer to their functions and functions to the
 * machines they resume, which would be a circular dependency in CloudFormation.
 */
function machineArns(stack: Stack): Readonly<Record<MachineName, string>> {
  const arn = (machine: MachineName) =>
    stack.formatArn({
      service: "states",
      resource: "stateMachine",
      resourceName: deployedMachineName(stack, machine),
      arnFormat: ArnFormat.COLON_RESOURCE_NAME,
    });
  return { nomination: arn("nomination"), session: arn("session"), decision: arn("decision") };
}
