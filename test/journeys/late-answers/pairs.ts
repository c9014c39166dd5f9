import { decisionPairs } from "./decision-pairs.ts";
import { dossierPairs } from "./dossier-pairs.ts";
import { registryPairs } from "./registry-pairs.ts";
import { votePairs } from "./vote-pairs.ts";

export const pairs = [...dossierPairs, ...decisionPairs, ...votePairs, ...registryPairs];
