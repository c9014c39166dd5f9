import type { PledgingUnit } from "#functions/ports/registry/pledges.ts";
import { Pledge } from "#schemas/registry/pledge.ts";
import { toUnitSortKey } from "#schemas/values/name-order.ts";
import { sum } from "#schemas/values/sum.ts";
import { indexPartitions } from "../index-partitions.ts";
import { keys } from "../keys.ts";
import type { TableWrite } from "../table-writes.ts";
import type { WorkTable } from "../work-table.ts";

/** `before` is undefined for a new pledge. */
type PledgeChange = { readonly before: Pledge | undefined; readonly after: Pledge };

const isListed = ({ movedTo, isRefused }: Pledge): boolean => movedTo === undefined && !isRefused;

const countOf = (pledge: Pledge | undefined, allianceId: string): number =>
  Number(pledge?.allianceId === allianceId && pledge.signed !== undefined && isListed(pledge));

/** Builds the writes of one year's pledges, and of their alliances' totals. */
export function buildPledgeWrites(...changes: readonly [PledgeChange, ...PledgeChange[]]): TableWrite[] {
  const allianceIds = new Set(changes.flatMap(({ before, after }) => [(before ?? after).allianceId, after.allianceId]));
  const sums = [...allianceIds].map((allianceId) => ({
    at: keys.pledgeSum(changes[0].after, allianceId),
    set: { allianceId },
    add: { pledged: sum(changes.map(({ before, after }) => countOf(after, allianceId) - countOf(before, allianceId))) },
  }));
  return [...changes.map((change) => buildPledgePut(change)), ...sums];
}

/** Builds the writes that take a refused applicant's pledge off its alliance's list. */
export const buildRefusedPledgeWrites = (pledge: Pledge): TableWrite[] =>
  buildPledgeWrites({ before: pledge, after: { ...pledge, isRefused: true } });

function buildPledgePut({ before, after }: PledgeChange): TableWrite {
  const { organisationId, allianceId, name } = after;
  const listKeys = isListed(after) && {
    placePK: indexPartitions.placeOfPledges(after, allianceId),
    placeSK: `${toUnitSortKey(name)}#${organisationId}`,
  };
  return {
    put: { ...keys.pledge(after, organisationId), ...listKeys, ...after, version: (before?.version ?? 0) + 1 },
    when: before ? { version: before.version } : "absent",
  };
}

/** The applicant's row stays, because the functions that confirm her may delete nothing. */
export async function movePledge(table: WorkTable, pledge: Pledge, unit: PledgingUnit): Promise<void> {
  if (pledge.movedTo !== undefined) return;
  const { isRefused, ...standing } = pledge;
  const moved = { ...standing, ...unit };
  if (pledge.organisationId === unit.organisationId) {
    const isUnchanged = !isRefused && pledge.name === unit.name && pledge.allianceId === unit.allianceId;
    if (!isUnchanged) await table.write(buildPledgeWrites({ before: pledge, after: moved }));
    return;
  }

  const own = await table.get(Pledge, keys.pledge(pledge, unit.organisationId));
  const retired = { before: pledge, after: { ...pledge, movedTo: unit.organisationId } };
  const doesOwnStand = own !== undefined && (own.signed !== undefined || pledge.signed === undefined);
  await table.write(
    doesOwnStand
      ? buildPledgeWrites(retired)
      : buildPledgeWrites(retired, { before: own, after: { ...own, ...moved } }),
  );
}
