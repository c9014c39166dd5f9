import type { Cluster, Organisation } from "../../registry/registry.ts";
import {
  normaliseRegistrationNumber,
  normaliseUnitForMatch,
  stripTitles,
  toSearchWords,
} from "../../values/normalise-text.ts";

/** `formerly` keeps earlier names and addresses in full. These facts leave only a fingerprint. */
const fingerprintedFacts = ["registrationNumber", "representative", "phone", "until"] as const;

export const unitFacts = ["name", "place", ...fingerprintedFacts] as const;
export type UnitFact = (typeof unitFacts)[number];

type Hasher = (text: string) => string;

const normalisers: Readonly<Record<UnitFact, (value: string) => string>> = {
  name: normaliseUnitForMatch,
  place: (value) => toSearchWords(value).join(" "),
  registrationNumber: normaliseRegistrationNumber,
  representative: (value) => toSearchWords(stripTitles(value)).join(" "),
  phone: (value) => value.replaceAll(/\D/gu, "").replace(/^(?:84(?=\d{9})|0)/u, ""),
  until: (value) => value,
};

export const isSameFact = (fact: UnitFact, value: string, other: string | undefined): boolean =>
  value === other || (other !== undefined && normalisers[fact](value) === normalisers[fact](other));

/** Only 16 bits: thousands of phone numbers share them, so an erased one cannot be recovered. */
const fingerprint = (unitId: string, fact: UnitFact, value: string, hasher: Hasher): string =>
  `${fact} ${hasher(`${unitId} ${normalisers[fact](value)}`).slice(0, 4)}`;

/** Returns the unit to store over `stored`, with fingerprints of what the write replaces or clears. */
export function withReplacedFacts(next: Organisation, stored: Organisation | undefined, hasher: Hasher): Organisation {
  const added = fingerprintedFacts.flatMap((fact) => {
    const value = stored?.[fact];
    return value === undefined || isSameFact(fact, value, next[fact])
      ? []
      : [fingerprint(next.id, fact, value, hasher)];
  });
  const replaced = [...new Set([...(stored?.replaced ?? []), ...added])];
  return replaced.length > 0 ? { ...next, replaced } : next;
}

export const listFormerNames = ({ calledBefore = [], formerly = [] }: Organisation): string[] => [
  ...calledBefore,
  ...formerly.map(({ name }) => name),
];

/** Whether a unit once had this value, and somebody has replaced or cleared it. */
export function isReplacedFact(unit: Organisation, fact: UnitFact, value: string, hasher: Hasher): boolean {
  if (value === unit[fact]) return false;
  const isCurrent = isSameFact(fact, value, unit[fact]);
  if (fact !== "name" && fact !== "place")
    return !isCurrent && unit.replaced?.includes(fingerprint(unit.id, fact, value, hasher)) === true;
  const former = fact === "name" ? listFormerNames(unit) : (unit.formerly ?? []).map(({ place }) => place);
  // A corrected accent or capital is a replacement too.
  return former.some((one) => one === value || (!isCurrent && isSameFact(fact, value, one)));
}

const listParts = ({ members, leader, deputy }: Cluster): string[] => [
  ...members.map((id) => `member ${id}`),
  `leader ${leader}`,
  ...(deputy === undefined ? [] : [`deputy ${deputy}`]),
];

/** Returns the cluster or bloc to store over `stored`. A copy for another year starts without a past. */
export function withReplacedParts({ replaced: _copied, ...next }: Cluster, stored: Cluster | undefined): Cluster {
  if (!stored || stored.dissolved) return next;
  const current = new Set(listParts(next));
  const replaced = [...(stored.replaced ?? []), ...listParts(stored)].filter((part) => !current.has(part));
  return replaced.length > 0 ? { ...next, replaced } : next;
}

export const hasLostPart = (
  { replaced = [] }: Cluster,
  part: "deputy" | "leader" | "member",
  organisationId: string,
): boolean => replaced.includes(`${part} ${organisationId}`);
