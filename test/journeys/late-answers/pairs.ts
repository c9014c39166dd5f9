import { decisionPairs } from "./decision-pairs.ts";
import { dossierPairs } from "./dossier-pairs.ts";
import { filePairs } from "./file-pairs.ts";
import { registryPairs } from "./registry-pairs.ts";
import { votePairs } from "./vote-pairs.ts";

export const pairs = [...filePairs, ...dossierPairs, ...decisionPairs, ...votePairs, ...registryPairs];
