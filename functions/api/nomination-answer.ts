import * as z from "zod";
import { FileType } from "../../schemas/dossier.ts";
import {
  Ending,
  type ListedNomination,
  Nomination,
  Nominee,
  ReturnReason,
  SlotSchema,
  StageNameSchema,
} from "../../schemas/nomination.ts";
import { Id, Instant, Slug } from "../../schemas/primitives.ts";
import { type Organisation, RoleName, type Season } from "../../schemas/registry.ts";
import { isOverdue } from "../desk/board/desk-filter.rules.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { restsSince } from "../nominations/freeze.rules.ts";
import { citedPath } from "../../schemas/rules/decision-number.rules.ts";
import { RelatedDecision } from "./show-decision.ts";

type Known = {
  readonly seasons: readonly Pick<Season, "id" | "name">[];
  readonly organisations: readonly Pick<Organisation, "id" | "name">[];
  readonly now: Instant;
};

/** A nomination as lists show it; `people` are those in the seat whose turn it is. */
export const nominationRow =
  ({ seasons, organisations, now }: Known) =>
  (
    nomination: ListedNomination,
    people?: readonly string[],
  ): NominationsAnswer["items"][number] => {
    const { id, award, province, state, since, due, nominee, holder, ending } = nomination;
    const named = (among: Known["seasons"], wanted: string) => ({
      id: wanted,
      name: among.find((one) => one.id === wanted)?.name ?? "",
    });
    const stage =
      state === "in-stage" || state === "returned"
        ? nomination.route[nomination.current]?.name
        : undefined;
    const number = nomination.decisionNumber;
    const rest = restsSince(nomination);
    return {
      id,
      award,
      province,
      state,
      since,
      due,
      nominee,
      stage,
      ending,
      season: named(seasons, nomination.seasonId),
      organisation: named(organisations, nomination.ownerId),
      overdue: state !== "closed" && isOverdue(nomination, now),
      ...(rest !== undefined && { frozenSince: rest }),
      ...(holder &&
        state !== "closed" && {
          holder: {
            role: holder.role,
            organisation: named(organisations, holder.organisationId),
            ...(people && { people: [...people] }),
          },
        }),
      ...(number !== undefined && {
        decision: { number, path: citedPath(number, dayOf(since)) },
      }),
    };
  };

const Named = z.object({ id: Slug, name: z.string() });
const { id, award, province, state, since, due } = Nomination.shape;

/** A nomination as lists show it. */
const row = {
  id,
  award,
  province,
  state,
  since,
  due,
  nominee: Nominee.pick({ kind: true, name: true, position: true }),
  season: Named,
  /** Whose nomination it is. */
  organisation: Named,
  /** The stage in which it stands, or which returned it. */
  stage: StageNameSchema.optional(),
  overdue: z.boolean(),
  /** Since when it rests while something is cleared up; absent when it goes on. */
  frozenSince: Instant.optional(),
  ending: Ending.optional(),
  decision: z.object({ number: z.string(), path: z.string() }).optional(),
};

/** The seat whose turn it is, and who sits in it, as far as the page names them. */
const Holder = z.object({
  role: RoleName,
  organisation: Named,
  people: z.array(z.string()).optional(),
});

/** A part of a list; `next` asks for the part after it. */
export const NominationsAnswer = z.object({
  list: z.enum(["own", "waiting", "open"]),
  items: z.array(
    z.object({
      ...row,
      holder: Holder.optional(),
      /** For the desk: who among the holders was not reached by the last mail. */
      unreached: z.array(z.string()).optional(),
    }),
  ),
  next: z.string().optional(),
});
export type NominationsAnswer = z.infer<typeof NominationsAnswer>;

/** Where one nomination is, with whom, since when, and what comes next. */
export const NominationAnswer = z.object({
  ...row,
  holder: Holder.optional(),
  /** Working days; negative when it is overdue. */
  daysLeft: z.int().optional(),
  /** The stage that comes next; absent at the last one, and at the end. */
  next: StageNameSchema.optional(),
  track: z.array(
    z.object({
      stage: z.union([z.literal("prepare"), StageNameSchema]),
      state: z.enum(["done", "current", "todo", "stopped"]),
    }),
  ),
  endingReason: z.string().optional(),
  /** Why it came back, while it is with the cooperative. */
  returnReasons: z.array(ReturnReason),
  /** What still stops the submission; for those who may send it in, while they may. */
  missing: z.object({ fields: z.array(z.string()), papers: z.array(SlotSchema) }).optional(),
  /** In reading order: by slot, and within a slot page by page. */
  files: z.array(
    z.object({
      id: Id,
      slot: SlotSchema,
      name: z.string(),
      type: FileType,
      size: z.int().nonnegative(),
      pages: z.int().positive().nullable(),
    }),
  ),
  amendedBy: z.array(RelatedDecision),
  /** Newest first, in the language that was asked for. */
  timeline: z.array(
    z.object({
      at: Instant,
      title: z.string(),
      by: z.string().optional(),
      lines: z.array(z.string()),
    }),
  ),
});
export type NominationAnswer = z.infer<typeof NominationAnswer>;
