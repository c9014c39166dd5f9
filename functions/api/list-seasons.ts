import * as z from "zod";
import { isAwardCode } from "../../schemas/catalogue/awards.ts";
import { AwardCodeSchema } from "../../schemas/nomination.ts";
import { Season } from "../../schemas/registry.ts";
import { dayOf, inForce } from "../../schemas/values/dates.ts";
import type { World } from "../ports/deps.ts";
import { operation } from "./operation.ts";

/** The seasons of nominations. */
export const listSeasons = ({ registry, clock }: Pick<World, "clock" | "registry">) =>
  operation({
    name: "listSeasons",
    method: "GET",
    path: "/seasons",
    summary: {
      vi: "Các đợt xét khen thưởng, thời hạn nhận hồ sơ và danh hiệu được đề nghị trong đợt",
      en: "The seasons, the days on which they take nominations, and their awards",
    },
    for: "signed-in",
    params: z.strictObject({}),
    answer: SeasonsAnswer,
    act: async () => {
      const day = dayOf(clock.now());
      return {
        items: (await registry.seasons()).map(({ awards, opens, closes, ...season }) => ({
          ...season,
          opens,
          closes,
          awards: awards.filter(isAwardCode),
          open: inForce({ from: opens, until: closes }, day),
        })),
      };
    },
  });

/** The seasons, and whether one may nominate in them today. */
export const SeasonsAnswer = z.object({
  items: z.array(
    Season.omit({ awards: true, campaignId: true }).extend({
      awards: z.array(AwardCodeSchema),
      open: z.boolean(),
    }),
  ),
});
export type SeasonsAnswer = z.infer<typeof SeasonsAnswer>;
