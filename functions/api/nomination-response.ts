import * as z from "zod";
import { isOverdue } from "#functions/desk/board/desk-filter.rules.ts";
import { SlotSchema, NationalStageNameSchema, NationalAwardCodeSchema } from "#schemas/catalogue-codes.ts";
import { FileType } from "#schemas/files/dossier.ts";
import {
  NationalEnding,
  type ListedNomination,
  Nomination,
  Nominee,
  ReturnReason,
} from "#schemas/nominations/nomination.ts";
import { Id, Instant, Slug } from "#schemas/primitives.ts";
import { type Organisation, RoleName, type Season } from "#schemas/registry/registry.ts";
import { onHoldSince } from "#schemas/rules/blocks.rules.ts";
import { verifyPathForCitation } from "#schemas/rules/decisions/decision-number.rules.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { RelatedDecision } from "./show-decision.ts";

type RowContext = {
  readonly seasons: readonly Pick<Season, "id" | "name">[];
  readonly organisations: readonly Pick<Organisation, "id" | "name">[];
  readonly now: Instant;
};

/** Maps a nomination to its API list item. `people` names the holders of the seat that must act next. */
export const toNominationListItem =
  ({ seasons, organisations, now }: RowContext) =>
  (nomination: ListedNomination, people?: readonly string[]): NominationsResponse["items"][number] => {
    const { id, award, province, state, since, due, holder, ending } = nomination;
    const withName = (records: RowContext["seasons"], recordId: string) => ({
      id: recordId,
      name: records.find((record) => record.id === recordId)?.name ?? "",
    });
    const stage = state === "in-stage" || state === "returned" ? nomination.route[nomination.current]?.name : undefined;
    const number = nomination.decisionNumber;
    const frozenSince = onHoldSince(nomination);
    return {
      id,
      award,
      province,
      state,
      since,
      due,
      nominee: printedNominee(nomination),
      stage,
      ending: NationalEnding.optional().parse(ending),
      season: withName(seasons, nomination.seasonId),
      organisation: withName(organisations, nomination.ownerId),
      overdue: state !== "closed" && isOverdue(nomination, now),
      ...(frozenSince !== undefined && { frozenSince }),
      ...(holder &&
        state !== "closed" && {
          holder: {
            role: holder.role,
            organisation: withName(organisations, holder.organisationId),
            ...(people && { people: [...people] }),
          },
        }),
      ...(number !== undefined && {
        decision: { number, path: verifyPathForCitation(number, toLocalDate(since)) },
      }),
    };
  };

const NamedRef = z.object({ id: Slug, name: z.string() });
const { id, province, state, since, due } = Nomination.shape;

const commonFields = {
  id,
  award: NationalAwardCodeSchema,
  province,
  state,
  since,
  due,
  nominee: Nominee.pick({ kind: true, name: true, position: true }),
  season: NamedRef,
  /** The organisation that owns the nomination. */
  organisation: NamedRef,
  /** The current stage, or the stage that returned the nomination. */
  stage: NationalStageNameSchema.optional(),
  overdue: z.boolean(),
  /** When the nomination was frozen pending clarification. Absent unless it is frozen. */
  frozenSince: Instant.optional(),
  ending: NationalEnding.optional(),
  decision: z.object({ number: z.string(), path: z.string() }).optional(),
};

/** The seat that must act next, and its holders where the web page names them too. */
const Holder = z.object({
  role: RoleName,
  organisation: NamedRef,
  people: z.array(z.string()).optional(),
});

/** Response of `GET /nominations`: one page of a list. `next` is the cursor of the next page. */
export const NominationsResponse = z.object({
  list: z.enum(["own", "waiting", "open", "all"]),
  items: z.array(
    z.object({
      ...commonFields,
      holder: Holder.optional(),
      /** For the desk only: holders to whom the last email was not delivered. */
      unreached: z.array(z.string()).optional(),
    }),
  ),
  next: z.string().optional(),
});
export type NominationsResponse = z.infer<typeof NominationsResponse>;

/** Response of `GET /nominations/{id}`: the nomination's stage, holder, deadline, files and timeline. */
export const NominationResponse = z.object({
  ...commonFields,
  holder: Holder.optional(),
  /** Working days until the deadline; negative when overdue. */
  daysLeft: z.int().optional(),
  /** The next stage. Absent at the last stage and after the nomination has closed. */
  next: NationalStageNameSchema.optional(),
  track: z.array(
    z.object({
      stage: z.union([z.literal("prepare"), NationalStageNameSchema]),
      state: z.enum(["done", "current", "todo", "stopped"]),
    }),
  ),
  endingReason: z.string().optional(),
  /** Why the nomination was returned. Empty unless its state is `returned`. */
  returnReasons: z.array(ReturnReason),
  /** What must be added before submission. Present only for the owner, while the nomination is editable. */
  missing: z.object({ fields: z.array(z.string()), papers: z.array(SlotSchema) }).optional(),
  /** Ordered by slot, then by page within a slot. */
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
  /** Newest first, in the requested language. */
  timeline: z.array(
    z.object({
      at: Instant,
      title: z.string(),
      by: z.string().optional(),
      lines: z.array(z.string()),
    }),
  ),
});
export type NominationResponse = z.infer<typeof NominationResponse>;
