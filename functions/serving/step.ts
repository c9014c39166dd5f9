import middy from "@middy/core";
import type { Context } from "aws-lambda";
import * as z from "zod";
import { log, withLogContext } from "#functions/platform/logger.ts";
import { InvalidInput, UpgradeRunning } from "#functions/platform/pure/errors.ts";
import { withRequestCache } from "#functions/platform/request-cache.ts";
import { logInvocation } from "./middleware/log-invocation.ts";
import { refreshCalendar } from "./refresh-calendar.ts";
import { isUpgradeRunning } from "./running-upgrade.ts";

type StepSpec<In extends z.ZodType, Out extends z.ZodType> = {
  readonly name: string;
  readonly input: In;
  readonly output: Out;
  /** For the steps that a deployment runs before it commits the format. */
  readonly runsDuringUpgrade?: true;
  /** `event` is the input as it arrived, with the keys that the schema drops. */
  readonly run: (input: z.output<In>, event: unknown) => Promise<z.input<Out>>;
};

/**
 * Makes the Lambda handler of a workflow task, a schedule or an event. Input and output are validated. Errors are
 * logged and rethrown, because the state machines match on their names.
 */
export function step<In extends z.ZodType, Out extends z.ZodType>(spec: StepSpec<In, Out>) {
  const chain = middy<unknown, z.output<Out> | undefined>(
    (event: unknown) => runStep(spec, event),
    // The state machines retry Lambda's timeout error but not middy's, which would come first and fail the whole
    // execution over one slow call.
    { timeoutEarlyInMillis: 0 },
  ).use(logInvocation());

  return (event: unknown, context: Context): Promise<z.output<Out> | undefined> => {
    const logContext = { handler: spec.name, requestId: context.awsRequestId, recordId: recordIdIn(event) };
    return withLogContext(logContext, async () => chain(event, context));
  };
}

async function runStep<In extends z.ZodType, Out extends z.ZodType>(
  spec: StepSpec<In, Out>,
  event: unknown,
): Promise<z.output<Out> | undefined> {
  if (!spec.runsDuringUpgrade && (await isUpgradeRunning())) {
    // A schedule comes again by itself. Any other caller must learn that nothing was done, so that it retries.
    if (!ScheduledEvent.safeParse(event).success) throw new UpgradeRunning();
    log("info", "Scheduled run left out during an upgrade", {});
    return undefined;
  }

  const parsed = spec.input.safeParse(event);
  if (!parsed.success) throw new InvalidInput(`${spec.name}: ${z.prettifyError(parsed.error)}`);

  await refreshCalendar();
  const output = await withRequestCache(() => spec.run(parsed.data, event));
  return spec.output.parseAsync(output);
}

const ScheduledEvent = z.object({ "detail-type": z.literal("Scheduled Event") });

/** The ids that may be logged. `toMailId` is left out: it ends in the recipient's id, which may be a name. */
const recordIdFields = ["nominationId", "decisionId", "sessionId"];

function recordIdIn(event: unknown): string | undefined {
  if (typeof event !== "object" || event === null) return undefined;
  return recordIdFields.map((field): unknown => Reflect.get(event, field)).find((value) => typeof value === "string");
}
