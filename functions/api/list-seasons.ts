import * as z from "zod";
import type { Deps } from "#functions/ports/deps.ts";
import { NationalAwardCodeSchema } from "#schemas/catalogue-codes.ts";
import { isAwardCode, isNationalAward } from "#schemas/catalogue/awards.ts";
import { Season } from "#schemas/registry/registry.ts";
import { toLocalDate, isInForce } from "#schemas/values/dates.ts";
import { describeFields } from "./json-schema.ts";
import { defineOperation } from "./operation.ts";

export const listSeasons = ({ registry, clock }: Pick<Deps, "clock" | "registry">) =>
  defineOperation({
    name: "listSeasons",
    method: "GET",
    path: "/seasons",
    summary: {
      vi: "Các đợt xét khen thưởng, thời hạn nhận hồ sơ và danh hiệu được đề nghị trong đợt",
      en: "Lists the seasons, with their nomination periods and awards",
    },
    for: "signed-in",
    params: z.strictObject({}),
    answer: SeasonsResponse,
    act: async () => {
      const day = toLocalDate(clock.now());
      return {
        items: (await registry.listSeasons()).map(({ awards, opens, closes, ...season }) => ({
          ...season,
          opens,
          closes,
          awards: awards.filter(isAwardCode).filter(isNationalAward),
          open: isInForce({ from: opens, until: closes }, day),
        })),
      };
    },
  });

const seasonTexts = {
  kind: "Decides which of an award's `routes` a dossier takes",
  year: "The year whose achievements are awarded",
  opens: "The first day for submitting",
  closes: "The last day for submitting",
  councilMeets: "The day on which the council plans to meet, if the office has named one",
  openToCooperatives: "Titles that a cooperative grants itself, but may also ask for in this season",
  flagsPerCluster: "The number of emulation flags that each cluster has",
  daysPublished: "The working days for which nominees are published before the council votes. If absent, they are not",
  requiresPledge: "Whether flags and titles need the year's signed pledge. If absent, they do",
  awards: "The codes of the awards that it offers",
  open: "Whether it accepts nominations today",
};

/** Response of `GET /seasons`. */
export const SeasonsResponse = describeFields(
  z.object({
    items: z.array(
      Season.omit({
        allianceId: true,
        awards: true,
        campaignId: true,
        councilDayChange: true,
        meritsPerCluster: true,
        removed: true,
        rescheduledAt: true,
      }).extend({
        awards: z.array(NationalAwardCodeSchema),
        open: z.boolean(),
      }),
    ),
  }),
  seasonTexts,
);
export type SeasonsResponse = z.infer<typeof SeasonsResponse>;
