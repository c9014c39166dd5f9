import type { DeployedTrial } from "#infra/aws/trial/deployed-trial.ts";
import type { Host } from "#infra/local/host/host.ts";
import { fetchEmailsTo } from "#infra/scenarios/demo/mailbox.ts";

/** Lets the trial's steps run on the embedded host. */
export function connectToLocalTrial(host: Host): DeployedTrial {
  return {
    url: host.url,
    findLogGroup: () => undefined,
    listBounced: () => Promise.resolve([]),
    invoke: (name, input) => host.invoke(name, input),
    readMails: (limit, address = "") => fetchEmailsTo(host.url, address, { limit }),
  };
}
