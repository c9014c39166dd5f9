import type { World } from "../../../../functions/ports/deps.ts";
import type { Criterion } from "../../../../schemas/scale.ts";

const criterion = (id: string, name: string, most: number): Criterion => ({
  id,
  name,
  most,
  unit: "Hợp tác xã",
  source: "Đăng ký kinh doanh",
});

/** By what the cluster of tests scores in 2022. */
export const criteria = [
  criterion("thanh-lap-moi", "Thành lập mới", 60),
  criterion("cung-co", "Củng cố hợp tác xã yếu", 40),
];

/** Gives the cluster its scale. */
export const giveScale = ({ registry }: Pick<World, "registry">): Promise<void> =>
  registry.keepScale(
    { clusterId: "tay-nguyen", year: 2022, criteria },
    { actor: { kind: "system" }, facts: {} },
  );
