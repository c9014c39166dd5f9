import { setTimeout as pause } from "node:timers/promises";
import type { Context } from "aws-lambda";
import { expect, it } from "vitest";
import * as z from "zod";
import { step } from "#functions/serving/step.ts";

const Done = z.object({ done: z.boolean() });

it("leaves a slow step's timeout to Lambda, whose error the state machines retry", async () => {
  const slow = Promise.withResolvers<z.infer<typeof Done>>();
  const handler = step({
    name: "slow-step",
    input: z.object({}),
    output: Done,
    run: () => slow.promise,
  });
  const context = { getRemainingTimeInMillis: () => 10 } as Context;
  const result = Promise.resolve(handler({}, context)).catch((error: unknown) => error);
  await pause(40); // Four times the remaining time has passed, so an early timeout would have fired.
  slow.resolve({ done: true });
  expect(await result).toEqual({ done: true });
});
