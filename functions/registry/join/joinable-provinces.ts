import { toLocalDate, isInForce } from "../../../schemas/values/dates.ts";
import { compareNames } from "../../../schemas/values/name-order.ts";
import type { Deps } from "../../ports/deps.ts";

/** Lists the provinces that currently have an alliance, which can confirm join requests. */
export const listJoinableProvinces = async ({
  registry,
  clock,
}: Pick<Deps, "clock" | "registry">): Promise<readonly string[]> => {
  const today = toLocalDate(clock.now());
  return (await registry.listAlliances())
    .filter((alliance) => isInForce(alliance, today))
    .map(({ province }) => province)
    .toSorted(compareNames);
};
