import { SFNClient } from "@aws-sdk/client-sfn";
import type { Host } from "#infra/local/host/host.ts";
import { readDemoNominees } from "#infra/scenarios/demo/nominees.ts";
import { countTransitions } from "#test/journeys/support/count-transitions.ts";
import { operatorClientConfig } from "#test/journeys/support/season-host.ts";
import type { Figure } from "./support/figure.ts";

const returnedNomineeId = "htx-dan-len-quy-anh";

/** Counts the state transitions of the selected nominations from their execution histories. */
export const measureTransitions = async (host: Host, nominations: readonly string[]): Promise<Figure[]> => {
  const client = new SFNClient(operatorClientConfig(host, "states"));
  const chosen = readDemoNominees().flatMap(({ id, standing }, at) =>
    standing === "put-forward" ? [{ id, nomination: nominations[at] ?? "" }] : [],
  );
  const straight: number[] = [];
  const back: number[] = [];
  for (const { id, nomination } of chosen) {
    (id === returnedNomineeId ? back : straight).push(await countTransitions(client, nomination));
  }
  client.destroy();
  const figure = { subject: "a flag season", unit: "count" } as const;
  return [
    {
      ...figure,
      figure: "transitions, upload to decision",
      isHeadline: true,
      value: Math.max(...straight),
      aim: 15,
    },
    { ...figure, figure: "transitions, returned once", value: Math.max(...back) },
  ];
};
