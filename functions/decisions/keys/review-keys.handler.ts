import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { step } from "#functions/serving/step.ts";
import { ReviewKeysInput, ReviewKeysOutput } from "#schemas/audit/signing-keys.ts";
import { yearOf } from "#schemas/rules/decisions/decision-number.rules.ts";
import { archiveDependencies, isOwnFile } from "../archive/archived-decisions.ts";
import { acceptKey, readArchive } from "./file-receipts.ts";

const dependencies = [...archiveDependencies, providers.checkpoints, providers.decisions];

/**
 * Lists the unknown keys that signed archived files, after accepting one if the operator asks. A checkpoint is only a
 * hint, because it copies its hashes from the table.
 */
export async function reviewKeys(
  deps: DepsFrom<typeof dependencies>,
  { accept }: ReviewKeysInput,
): Promise<ReviewKeysOutput> {
  const acceptedFiles = accept === undefined ? 0 : await acceptKey(deps, accept);
  const unknown = new Map<string, ReviewKeysOutput["unknownKeys"][number]>();
  let checkpointed: ReadonlySet<string> | undefined;
  for await (const file of readArchive(deps)) {
    if (await isOwnFile(deps, file)) continue;
    checkpointed ??= await loadCheckpointedHashes(deps);
    const { signer, sha256, paper } = file;
    const key = unknown.get(signer.publicKey) ?? {
      fingerprint: signer.publicKey,
      name: signer.name,
      files: [],
    };
    const decision = `${paper.number}/${yearOf(paper.date)}`;
    key.files.push({ decision, sha256, isInCheckpoint: checkpointed.has(sha256) });
    unknown.set(key.fingerprint, key);
  }
  return { acceptedFiles, unknownKeys: [...unknown.values()] };
}

async function loadCheckpointedHashes({ checkpoints }: DepsFrom<typeof dependencies>) {
  const heads = (await checkpoints.listAll()).flatMap(({ checkpoint }) => checkpoint?.heads ?? []);
  return new Set(heads.filter(({ kind }) => kind === "decision").map(({ head }) => head));
}

export const handler = step({
  name: "review-keys",
  input: ReviewKeysInput,
  output: ReviewKeysOutput,
  run: inject(dependencies, reviewKeys),
});
