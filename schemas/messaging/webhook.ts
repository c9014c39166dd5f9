import * as z from "zod";
import { NationalStageNameSchema } from "../catalogue-codes.ts";
import { EventKind, NominationEvent } from "../nominations/event.ts";
import { NationalEnding } from "../nominations/nomination.ts";
import { Id, Instant, Slug, NonNegativeInt } from "../primitives.ts";

/** A webhook subscription that notifies an external system when a nomination progresses. */
export const Webhook = z.object({
  id: Id,
  url: z.url(),
  /** The shared secret that signs each delivery. */
  secret: z.string().regex(/^whsec_[A-Za-z0-9+/]{43}=$/),
  by: z.object({ personId: Slug, name: z.string() }),
  since: Instant,
  /** The cursor of the last change delivered. */
  told: z.string(),
  toldAt: Instant.optional(),
  /** Set while the next delivery fails. It is retried until it succeeds. */
  failing: z.object({ since: Instant, why: z.string() }).optional(),
  ended: z.literal(true).optional(),
  version: NonNegativeInt,
});
export type Webhook = z.infer<typeof Webhook>;

/** The event kinds sent to webhooks. They show a nomination's status, but not who reviewed it or how. */
export const WebhookEventKind = EventKind.extract([
  "submitted",
  "stage-opened",
  "returned",
  "resubmitted",
  "decided",
  "closed",
  "amended",
  "revoked",
]);

/** An entry in the change feed that webhooks deliver. `placeSK` is its cursor. */
export const ChangeFeedEntry = NominationEvent.pick({
  nominationId: true,
  number: true,
  at: true,
  facts: true,
}).extend({ kind: WebhookEventKind, placeSK: z.string() });
export type ChangeFeedEntry = z.infer<typeof ChangeFeedEntry>;

/** The body of a webhook delivery, in the format of https://www.standardwebhooks.com. */
export const WebhookPayload = z.object({
  type: z
    .templateLiteral(["nomination.", WebhookEventKind])
    .or(z.literal("test"))
    .describe("What happened. An administrator can send a `test`"),
  timestamp: Instant.describe("When it happened"),
  data: z
    .object({
      nomination: Id.optional().describe("The id in `/nominations/{id}`"),
      award: z.string().optional().describe("The award's code, as in `/awards`"),
      season: Slug.optional().describe("The season's id"),
      organisation: Slug.optional().describe("The nominating unit's id"),
      stage: NationalStageNameSchema.optional().describe("The stage that opened, or that returned the dossier"),
      ending: NationalEnding.optional().describe("How the nomination ended"),
      decision: z.string().optional().describe("The decision's number, in the format that `/verify` accepts"),
    })
    .describe("The nomination's facts. Empty in a test"),
});
export type WebhookPayload = z.infer<typeof WebhookPayload>;
