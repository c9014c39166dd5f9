import { paginateGetExecutionHistory, type SFNClient } from "@aws-sdk/client-sfn";
import { machineArn } from "#infra/local/host/local-config.ts";

/** Counts a nomination's state transitions from its execution's history. */
export async function countTransitions(client: SFNClient, nominationId: string) {
  const executionArn = `${machineArn("nomination").replace(":stateMachine:", ":execution:")}:${nominationId}`;
  const entered: string[] = [];
  for await (const { events = [] } of paginateGetExecutionHistory({ client }, { executionArn }))
    entered.push(...events.flatMap(({ stateEnteredEventDetails }) => stateEnteredEventDetails?.name ?? []));
  return entered.length;
}
