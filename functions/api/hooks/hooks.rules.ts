import type { Hook, HookCall, ListedChange } from "../../../schemas/hook.ts";
import { Ending, type Nomination, StageNameSchema } from "../../../schemas/nomination.ts";

/** So many offices may be told. */
export const mostHooks = 20;

/** What is wrong with an address that was typed. */
export type HookProblem = "address" | "known" | "many";

/**
 * An address that may be called: over TLS, at a name that the whole world knows. A system on one's own machine may
 * tell others there.
 */
export const readHookUrl = (typed: string, publicUrl: string): string | undefined => {
  if (typed.length > 500 || !URL.canParse(typed)) return undefined;
  const { protocol, hostname, username, password, hash, href } = new URL(typed);
  if (username !== "" || password !== "" || hash !== "") return undefined;
  const named = /^[a-z\d.-]+\.[a-z][a-z\d-]*$/u.test(hostname);
  const besideUs = hostname === "localhost" && new URL(publicUrl).hostname === "localhost";
  return besideUs || (protocol === "https:" && named) ? href : undefined;
};

/** The address typed by somebody, or what keeps it from being told. */
export const newHookUrl = (
  typed: string,
  known: readonly Pick<Hook, "url">[],
  publicUrl: string,
): { readonly url: string } | { readonly problem: HookProblem } => {
  const url = readHookUrl(typed.trim(), publicUrl);
  if (url === undefined) return { problem: "address" };
  if (known.some((one) => one.url === url)) return { problem: "known" };
  return known.length >= mostHooks ? { problem: "many" } : { url };
};

/** What an office is told of a change: enough to ask for the rest, and no name of a person. */
export const callOf = (
  { kind, at, facts }: ListedChange,
  { id, award, seasonId, ownerId }: Nomination,
): HookCall => {
  const stage = StageNameSchema.safeParse(facts["stage"]);
  const ending = Ending.safeParse(facts["ending"]);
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
};
