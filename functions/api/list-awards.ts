import * as z from "zod";
import type { Deps } from "#functions/ports/deps.ts";
import { councilRule, resolveVoteRule } from "#functions/votes/session/applicable-rule.rules.ts";
import {
  NationalAwardCodeSchema,
  NomineeKindSchema,
  SlotSchema,
  NationalStageNameSchema,
} from "#schemas/catalogue-codes.ts";
import { nationalAwardCodes, getAward } from "#schemas/catalogue/awards.ts";
import { singleSlots, slots } from "#schemas/catalogue/documents/slots.ts";
import { getStageRule, nationalStageNames } from "#schemas/catalogue/stages.ts";
import { ballotRule } from "#schemas/catalogue/votes/vote-rules.ts";
import { Bilingual, LocalDate } from "#schemas/primitives.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { VoteRegulation } from "#schemas/votes/vote-regulation.ts";
import { VoteRule } from "#schemas/votes/vote-rule.ts";
import { defineOperation } from "./operation.ts";

/** API operation that returns the award catalogue, with the voting rules in force on a given day. */
export const listAwards = ({ clock, registry }: Pick<Deps, "clock" | "registry">) =>
  defineOperation({
    name: "listAwards",
    method: "GET",
    path: "/awards",
    summary: {
      vi: "Danh mục khen thưởng, kèm quy tắc bỏ phiếu có hiệu lực vào ngày được hỏi (mặc định: hôm nay)",
      en: "The award catalogue, with the voting rules in force on a given day (default: today)",
    },
    for: "everyone",
    cacheSeconds: 300,
    params: z.strictObject({ day: LocalDate.optional() }),
    answer: AwardsResponse,
    act: async ({ day = toLocalDate(clock.now()) }) => ({
      day,
      regulations: (await registry.listRegulations()).filter(({ from }) => from <= day),
      awards: nationalAwardCodes.map((code) => {
        const { required, optional, ...award } = getAward(code);
        return {
          code,
          ...award,
          voteRule: { ...councilRule(code, day), ...ballotRule },
          ...(award.perCluster && {
            clusterRule: { ...resolveVoteRule({ body: "cluster" }, code, day, []), ...ballotRule },
          }),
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
      papers: singleSlots.map((code) => ({ code, name: slots[code] })),
      stages: nationalStageNames.map((code) => {
        const { title, kind, workingDays } = getStageRule(code);
        return { code, name: title, kind, workingDays };
      }),
    }),
  });

const share = z.object({ parts: z.int().positive(), of: z.int().positive() });
const route = z.array(NationalStageNameSchema);

/** The council's voting rule for an award on the requested day. */
const VoteRuleResponse = z.object({
  from: LocalDate,
  until: LocalDate.optional(),
  passing: z.union([z.literal("majority"), z.object({ percent: z.int().positive() })]),
  quorum: share,
  returning: share,
  secondChance: VoteRule.shape.secondChance,
  basis: z.enum(["without-recused", "all-members"]),
  rounds: z.int().positive(),
  source: z.string(),
  decree: z.string(),
  /** Describes any part of the rule that has not been checked against the legal text. */
  unconfirmed: z.string().optional(),
});

/** Response of `GET /awards`: every award with its documents, approval routes and voting rule on a given day. */
export const AwardsResponse = z.object({
  day: LocalDate,
  /** Manually entered regulations that override the awards' voting rules for the bodies they name. */
  regulations: z.array(VoteRegulation.omit({ proposal: true, withdrawn: true })),
  awards: z.array(
    z.object({
      code: NationalAwardCodeSchema,
      name: Bilingual,
      for: z.array(NomineeKindSchema),
      required: z.array(SlotSchema),
      optional: z.array(SlotSchema),
      routes: z.object({ annual: route, thematic: route, "ad-hoc": route }),
      signedFor: z.enum(["executive-committee", "chairman"]),
      once: z.boolean(),
      perCluster: z.boolean(),
      voteRule: VoteRuleResponse,
      /** The default cluster voting rule. Present only for awards that clusters vote on. */
      clusterRule: VoteRule.optional(),
    }),
  ),
  papers: z.array(z.object({ code: SlotSchema, name: Bilingual })),
  stages: z.array(
    z.object({
      code: NationalStageNameSchema,
      name: Bilingual,
      kind: z.enum(["review", "vote", "signature"]),
      workingDays: z.int().positive(),
    }),
  ),
});
export type AwardsResponse = z.infer<typeof AwardsResponse>;
