import * as z from "zod";
import type { StatesService } from "../../../emulators/states/api/states-service.ts";
import { Definition } from "../../../emulators/states/language/definition.ts";

const EpochSeconds = z.number().transform((seconds) => new Date(Math.round(seconds * 1000)).toISOString());

const Details = z
  .object({ name: z.string(), input: z.string(), parameters: z.string(), output: z.string() })
  .extend({ timeoutInSeconds: z.number(), error: z.string(), cause: z.string() })
  .partial();

/** The API names an event's details after its type, as in `taskScheduledEventDetails`. */
const HistoryEvent = z.looseObject({ type: z.string(), timestamp: EpochSeconds }).transform((event) => ({
  type: event.type,
  at: event.timestamp,
  details: Details.parse(Object.entries(event).find(([key]) => key.endsWith("EventDetails"))?.[1] ?? {}),
}));
export type HistoryEvent = z.infer<typeof HistoryEvent>;

const HistoryPage = z.object({ events: z.array(HistoryEvent), nextToken: z.string().optional() });

/** One stay in a state, with its events. */
export type StateVisit = {
  readonly state: string;
  readonly enteredAt: string;
  /** Undefined while the execution is in this state. */
  readonly leftAt: string | undefined;
  readonly events: readonly HistoryEvent[];
};

const Description = z.object({ input: z.string(), startDate: EpochSeconds, stopDate: EpochSeconds.optional() });

export type ExecutionDetails = z.infer<typeof Description> & {
  /** As it was when the execution started. */
  readonly definition: Definition;
  readonly visits: readonly StateVisit[];
};

/** Reads through the Step Functions API, whose histories hold no task token. */
export function readExecution(call: StatesService["call"], executionArn: string): ExecutionDetails {
  const description = Description.parse(call("DescribeExecution", { executionArn }));
  const { definition } = call("DescribeStateMachineForExecution", { executionArn });
  const readEvents = (nextToken?: string): readonly HistoryEvent[] => {
    const page = HistoryPage.parse(call("GetExecutionHistory", { executionArn, nextToken, maxResults: 1000 }));
    return page.nextToken === undefined ? page.events : [...page.events, ...readEvents(page.nextToken)];
  };
  const events = readEvents();
  const entries = [...events.entries()].filter(([, { type }]) => type.endsWith("StateEntered"));
  const visits = entries.map(([start, { at, details }], index) => {
    const [end, next] = entries[index + 1] ?? [];
    return {
      state: details.name ?? "",
      enteredAt: at,
      leftAt: next?.at ?? description.stopDate,
      events: events.slice(index === 0 ? 0 : start, end),
    };
  });
  return { ...description, definition: Definition.parse(JSON.parse(String(definition))), visits };
}
