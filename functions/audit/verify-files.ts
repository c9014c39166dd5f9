import type { Check } from "../../schemas/verification.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import type { World } from "../ports/deps.ts";
import type { NominationRecord } from "./check-nominations.rules.ts";
import { differing } from "./differing.rules.ts";
import { readable } from "./read-records.ts";

/** Reads every file of submitted dossiers from the store, and makes its digest again. */
export const verifyFiles =
  ({ files: store }: Pick<World, "files">) =>
  async (records: readonly NominationRecord[]): Promise<Check> => {
    const sealed = records.flatMap(({ dossiers, files }) => {
      const ids = new Set(dossiers.flatMap(({ fileIds }) => fileIds));
      return files.filter((file) => file.state === "accepted").filter(({ id }) => ids.has(id));
    });
    const differences = await fewAtOnce(
      sealed,
      async (file) => {
        const what = `the file ${file.name} (${file.id})`;
        const read = await readable(what, () => store.digestOf(file));
        if (read.outcome === "spoilt") return [read.why];
        return differing([{ what, recorded: file.sha256, found: read.found }]);
      },
      4,
    );
    return {
      checked: `${sealed.length} files of submitted dossiers: read from the store, and each digest made again.`,
      differences: differences.flat(),
    };
  };
