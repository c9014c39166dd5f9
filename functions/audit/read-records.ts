import type { Nomination } from "../../schemas/nomination.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { Check } from "../../schemas/verification.ts";
import { StaleWrite } from "../platform/pure/errors.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { retryOnConflict } from "../platform/retry-on-conflict.ts";
import type { World } from "../ports/deps.ts";
import type { NominationRecord } from "./check-nominations.rules.ts";

/** The records that could be read, and a check that failed when some could not. */
type Records = {
  readonly records: readonly NominationRecord[];
  readonly checks: readonly Check[];
};

/** Reads the records of many nominations; what is missing or spoilt is a difference. */
export const readRecords =
  (world: Pick<World, "nominations">) =>
  async (ids: readonly Id[]): Promise<Records> => {
    const read = await fewAtOnce([...new Set(ids)], async (id) => ({
      id,
      record: await readable(`the nomination ${id}`, () => readRecord(world)(id)),
    }));
    const differences = read.flatMap(({ id, record }) => {
      if (record.outcome === "spoilt") return [record.why];
      return record.found ? [] : [`the nomination ${id} is not there`];
    });
    return {
      records: read.flatMap(({ record }) =>
        record.outcome === "read" ? (record.found ?? []) : [],
      ),
      checks:
        differences.length > 0
          ? [{ checked: `Records of ${ids.length} nominations.`, differences }]
          : [],
    };
  };

/** Reads a nomination with all that its proof rests on, as it stood at one moment. */
const readRecord =
  ({ nominations }: Pick<World, "nominations">) =>
  (id: Id): Promise<NominationRecord | undefined> =>
    retryOnConflict(async () => {
      const nomination = await nominations.find(id);
      if (!nomination) return undefined;
      const record = await readParts(nominations, nomination);
      if ((await nominations.find(id))?.version === nomination.version) return record;
      throw new StaleWrite(`Nomination ${id} changed while it was being read`);
    });

const readParts = async (
  nominations: World["nominations"],
  nomination: Nomination,
): Promise<NominationRecord> => {
  const { id, dossierVersion, visit } = nomination;
  const visits = Array.from({ length: visit }, (_, at) => ({ id, visit: at + 1 }));
  const [events, files, stages, dossiers] = await Promise.all([
    nominations.events(id),
    nominations.files(id),
    nominations.stagesOf(visits),
    Promise.all(Array.from({ length: dossierVersion }, (_, at) => nominations.dossier(id, at + 1))),
  ]);
  return { nomination, events, files, stages, dossiers: dossiers.flatMap((one) => one ?? []) };
};

/** What was read, or that something lies there which is not what was written. */
type Read<Thing> =
  | { readonly outcome: "read"; readonly found: Thing }
  | { readonly outcome: "spoilt"; readonly why: string };

/** Failures of the way to the store, or of ourselves; they say nothing of what lies in it. */
const elsewhere =
  /^(Unavailable|AccessDenied.*|CredentialsProviderError|TypeError|RangeError|ReferenceError)$/u;

/** Reads what may have been tampered with: that it cannot be read is an answer. */
export const readable = async <Thing>(
  what: string,
  read: () => Promise<Thing>,
): Promise<Read<Thing>> => {
  try {
    return { outcome: "read", found: await read() };
  } catch (error) {
    const name = error instanceof Error ? error.name : "unknown";
    if (elsewhere.test(name)) throw error;
    return { outcome: "spoilt", why: `${what} cannot be read as it was written (${name})` };
  }
};
