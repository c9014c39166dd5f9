import { StaleWrite } from "#functions/platform/pure/errors.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";

/**
 * Builds the precondition of a registry write: the record is still the one that the form was compared with. Under
 * `retryOnConflict`, the form is otherwise compared again.
 */
export const assertUnchanged =
  <Row extends object>(before: Row | undefined, load: () => Promise<Row | undefined>) =>
  async (): Promise<void> => {
    if (canonicalJson((await load()) ?? {}) !== canonicalJson(before ?? {}))
      throw new StaleWrite("The registry record changed during the edit");
  };
