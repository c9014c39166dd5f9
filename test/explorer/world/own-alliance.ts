import { readOwnAlliance } from "#infra/local/host/own-alliance.ts";
import { OwnAlliance } from "#schemas/runtime/env.ts";
import { ownProvince } from "./registry.ts";
import type { World } from "./world.ts";

/** Finds the one province that the host serves, if any. An administrator's choice overrides the host's setting. */
export function findOwnAlliance({ records, traits }: World): OwnAlliance | undefined {
  const [chosen] = records.all("ownAlliance");
  if (chosen) return chosen.alliance;
  if (!traits.includes("two-people")) return undefined;

  return OwnAlliance.parse(JSON.parse(readOwnAlliance({ PROVINCE: ownProvince })));
}
