import { Hook } from "../../../schemas/hook.ts";
import type { Hooks } from "../../ports/webhooks.ts";
import { keys } from "./keys.ts";
import type { WorkTable } from "./work-table.ts";

/** Who is told of changes; one that was ended stays, unlisted. */
export const dynamoHooks = (table: WorkTable): Hooks => ({
  all: async () => {
    const all = await table.all(Hook, { partition: keys.hook("").PK });
    return all.filter(({ ended }) => !ended);
  },
  save: (hook) =>
    table.write([
      {
        put: { ...keys.hook(hook.id), ...hook, version: hook.version + 1 },
        when: hook.version === 0 ? "absent" : { version: hook.version },
      },
    ]),
});
