import type { DossierFile } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { FactName, type Writing } from "../../../schemas/writing.ts";
import { canonical } from "../../../schemas/values/audit-chain.ts";

/** One fact of a dossier as it is now, and what the cooperative has said of it. */
export type Fact = {
  readonly name: FactName;
  readonly digest: string;
  readonly state: "open" | "confirmed" | "wrong";
  /** Who said so. */
  readonly by?: string;
  readonly wrong?: string | undefined;
};

/**
 * The facts of a dossier that somebody else wrote; none of one that its own cooperative writes. What was changed
 * since it was confirmed is open again.
 */
export const factsOf = (
  { writing, ...nomination }: Nomination,
  files: readonly DossierFile[],
  sha256: (text: string) => string,
): readonly Fact[] =>
  writing === undefined
    ? []
    : FactName.options.map((name) =>
        factOf(name, sha256(canonical(valueOf(name, nomination, files))), writing),
      );

const factOf = (name: FactName, digest: string, { checked }: Writing): Fact => {
  const said = checked[name];
  if (said?.digest !== digest) return { name, digest, state: "open" };
  const { personId: by, wrong } = said;
  return { name, digest, by, wrong, state: wrong === undefined ? "confirmed" : "wrong" };
};

const valueOf = (
  name: FactName,
  { award, nominee, achievements, earlierAwards }: Omit<Nomination, "writing">,
  files: readonly DossierFile[],
) => {
  switch (name) {
    case "nominee":
      return [award, nominee.kind, nominee.name, nominee.position ?? ""];
    case "achievements":
      return [achievements];
    case "earlierAwards":
      return [earlierAwards];
    case "papers":
      return files
        .flatMap((file) => (file.state === "accepted" && !file.removed ? [file] : []))
        .map(({ slot, sha256 }) => `${slot} ${sha256}`)
        .sort();
  }
};
