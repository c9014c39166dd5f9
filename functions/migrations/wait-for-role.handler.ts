import { setTimeout as sleep } from "node:timers/promises";
import * as z from "zod";
import { deploymentStep } from "#functions/serving/deployment-step.ts";
import { step } from "#functions/serving/step.ts";

const Wait = z.object({ seconds: z.number().min(0).max(600) });

/** Holds back part of a deployment while a new IAM role propagates. CloudFormation has no delay. */
export const handler = deploymentStep(
  step({
    name: "wait-for-role",
    input: Wait,
    output: Wait,
    run: async (wait) => sleep(wait.seconds * 1000, wait),
  }),
);
