import * as z from "zod";
import { awardCodes, awardOf } from "../../schemas/catalogue/awards.ts";
import { slotNames, slots } from "../../schemas/catalogue/slots.ts";
import { isStage, stageOf, stages } from "../../schemas/catalogue/stages.ts";
import {
  AwardCodeSchema,
  NomineeKindSchema,
  SlotSchema,
  StageNameSchema,
} from "../../schemas/nomination.ts";
import { Bilingual, LocalDate } from "../../schemas/primitives.ts";
import { VoteRegulation } from "../../schemas/vote-regulation.ts";
import { VoteRule } from "../../schemas/vote-rule.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { councilRule, ruleFor } from "../votes/applicable-rule.rules.ts";
import type { World } from "../ports/deps.ts";
import { operation } from "./operation.ts";

/** The catalogue of awards, with the rules of votes on a day. */
export const listAwards = ({ clock, registry }: Pick<World, "clock" | "registry">) =>
  operation({
    name: "listAwards",
    method: "GET",
    path: "/awards",
    summary: {
      vi: "Danh mục khen thưởng, kèm quy tắc bỏ phiếu có hiệu lực vào ngày được hỏi (mặc định: hôm nay)",
      en: "The catalogue of awards, with the rules of votes in force on a day (today, unless said)",
    },
    for: "everyone",
    keptFor: 300,
    params: z.strictObject({ day: LocalDate.optional() }),
    answer: AwardsAnswer,
    act: async ({ day = dayOf(clock.now()) }) => ({
      day,
      regulations: (await registry.regulations()).filter(({ from }) => from <= day),
      awards: awardCodes.map((code) => {
        const { required, optional, ...award } = awardOf(code);
        return {
          code,
          ...award,
          voteRule: councilRule(code, day),
          ...(award.perCluster && { clusterRule: ruleFor({ body: "cluster" }, code, day, []) }),
          required: [...required],
          optional: [...optional],
          for: [...award.for],
          routes: {
            annual: [...award.routes.annual],
            thematic: [...award.routes.thematic],
            "ad-hoc": [...award.routes["ad-hoc"]],
          },
        };
      }),
      papers: slotNames.map((code) => ({ code, name: slots[code] })),
      stages: Object.keys(stages)
        .filter(isStage)
        .map((code) => {
          const { title, kind, workingDays } = stageOf(code);
          return { code, name: title, kind, workingDays };
        }),
    }),
  });

const share = z.object({ parts: z.int().positive(), of: z.int().positive() });
const route = z.array(StageNameSchema);

/** How the council counts a vote on an award on the day that was asked for. */
const VoteRuleAnswer = z.object({
  from: LocalDate,
  until: LocalDate.optional(),
  passing: z.union([z.literal("majority"), z.object({ percent: z.int().positive() })]),
  quorum: share,
  returning: share,
  basis: z.enum(["without-recused", "all-members"]),
  rounds: z.int().positive(),
  source: z.string(),
  decree: z.string(),
  /** What nobody has compared with the text of the law yet. */
  unconfirmed: z.string().optional(),
});

/** The catalogue: every award with its papers and ways, and how a vote on it is counted on a day. */
export const AwardsAnswer = z.object({
  day: LocalDate,
  /** Entered by hand since: what they change of the awards' rules, for the bodies that they name. */
  regulations: z.array(VoteRegulation.omit({ proposal: true, withdrawn: true })),
  awards: z.array(
    z.object({
      code: AwardCodeSchema,
      name: Bilingual,
      for: z.array(NomineeKindSchema),
      required: z.array(SlotSchema),
      optional: z.array(SlotSchema),
      routes: z.object({ annual: route, thematic: route, "ad-hoc": route }),
      signedFor: z.enum(["executive-committee", "chairman"]),
      once: z.boolean(),
      perCluster: z.boolean(),
      voteRule: VoteRuleAnswer,
      /** The default rule of clusters, for an award that they vote on. */
      clusterRule: VoteRule.optional(),
    }),
  ),
  papers: z.array(z.object({ code: SlotSchema, name: Bilingual })),
  stages: z.array(
    z.object({
      code: StageNameSchema,
      name: Bilingual,
      kind: z.enum(["review", "vote", "signature"]),
      workingDays: z.int().positive(),
    }),
  ),
});
export type AwardsAnswer = z.infer<typeof AwardsAnswer>;
