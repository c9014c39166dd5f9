import { NationalStageNameSchema } from "#schemas/catalogue-codes.ts";
import type { WebhookPayload, ChangeFeedEntry } from "#schemas/messaging/webhook.ts";
import { NationalEnding, type Nomination } from "#schemas/nominations/nomination.ts";

/** Maximum number of registered webhooks. */
export const maxWebhooks = 20;

/**
 * Returns the normalised webhook URL, or undefined if it is not allowed. It must use HTTPS and a domain name, with no
 * credentials or fragment. `localhost` is allowed only when this system itself runs on localhost.
 */
export function parseWebhookUrl(input: string, publicUrl: string): string | undefined {
  if (input.length > 500 || !URL.canParse(input)) return undefined;
  const { protocol, hostname, username, password, hash, href } = new URL(input);
  if (username !== "" || password !== "" || hash !== "") return undefined;
  const hasDomainName = /^[a-z\d.-]+\.[a-z][a-z\d-]*$/u.test(hostname);
  const isLocalDevelopment = hostname === "localhost" && new URL(publicUrl).hostname === "localhost";
  return isLocalDevelopment || (protocol === "https:" && hasDomainName) ? href : undefined;
}

/** Builds the webhook payload for a nomination change. It holds ids for fetching the details, and no personal names. */
export function buildWebhookPayload(
  { kind, at, facts }: ChangeFeedEntry,
  { id, award, seasonId, ownerId }: Nomination,
): WebhookPayload {
  const stage = NationalStageNameSchema.safeParse(facts["stage"]);
  const ending = NationalEnding.safeParse(facts["ending"]);
  const decision = facts["number"];
  return {
    type: `nomination.${kind}`,
    timestamp: at,
    data: {
      nomination: id,
      award,
      season: seasonId,
      organisation: ownerId,
      ...(stage.success && { stage: stage.data }),
      ...(ending.success && { ending: ending.data }),
      ...(decision !== undefined && { decision }),
    },
  };
}
