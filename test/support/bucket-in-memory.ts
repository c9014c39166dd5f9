import { createHash } from "node:crypto";
import type { LockedMarks } from "#functions/adapters/s3/s3-locked-marks.ts";
import type { LockedTexts } from "#functions/adapters/s3/s3-locked-texts.ts";
import type { DecisionArchive } from "#functions/ports/decisions.ts";
import type { ParticipationLog } from "#functions/ports/votes/ballots.ts";
import type { IssuedFile } from "#schemas/decision.ts";
import { canonicalJson } from "#schemas/values/audit-chain.ts";

/** Creates an in-memory store of write-once texts. */
export const lockedTextsInMemory = () => {
  const stored = new Map<string, string>();
  const texts: LockedTexts = {
    putIfAbsent: (key, text) => {
      if (!stored.has(key)) stored.set(key, text);
      return Promise.resolve();
    },
    find: (key) => Promise.resolve(stored.get(key)),
    listKeys: (prefix) => Promise.resolve([...stored.keys()].filter((key) => key.startsWith(prefix)).toSorted()),
  };
  return { texts, stored };
};

/** Creates an in-memory write-once archive: the first file stored under a name wins. */
export const memoryArchive = () => {
  const kept = new Map<string, { file: IssuedFile; bytes: Uint8Array }>();
  const archive: DecisionArchive = {
    saveIfAbsent: (name, bytes) => {
      const sha256 = createHash("sha256").update(bytes).digest("hex");
      const file = { key: name, versionId: "v1", sha256, size: bytes.length };
      if (!kept.has(name)) kept.set(name, { file, bytes });
      return Promise.resolve(kept.get(name)!.file);
    },
    read: async ({ key, versionId }) => {
      const found = await Promise.resolve(kept.get(key));
      if (!found) throw new Error("NoSuchKey");
      if (found.file.versionId !== versionId) throw new Error("NoSuchVersion");
      return found.bytes;
    },
    listByPrefix: (name) =>
      Promise.resolve(
        [...kept.keys()]
          .filter((key) => name === "" || key.startsWith(`${name}/`))
          .toSorted()
          .map((key) => kept.get(key)!.file),
      ),
  };
  return { archive, kept };
};

/** Creates in-memory write-once marks. As with a signed one, only the scope that added a mark finds it. */
export function marksInMemory(marks = new Set<string>()): LockedMarks {
  return {
    add: (scope, personId) => {
      marks.add(canonicalJson(scope) + personId);
      return Promise.resolve();
    },
    listPersonIds: (scope) => {
      const prefix = canonicalJson(scope);
      return Promise.resolve([...marks].flatMap((mark) => (mark.startsWith(prefix) ? mark.slice(prefix.length) : [])));
    },
  };
}

/** Creates an in-memory log of who voted, which keeps its marks in `casts`. */
export function participationLogInMemory(casts: Set<string>): ParticipationLog {
  const marks = marksInMemory(casts);
  return {
    add: (sessionId, round, personId, at) => marks.add({ folder: sessionId, of: { round } }, personId, at),
    listVoterIds: (sessionId, round) => marks.listPersonIds({ folder: sessionId, of: { round } }),
  };
}
