import type { SignedInRequest } from "#functions/platform/page.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { excludeOwnCase, isBarredAtDesk } from "#functions/work/load-judge.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { administratorSeat, deskSeat } from "#schemas/work/obligation.ts";
import { OwnCasePage } from "./own-case.page.tsx";

/** Answers a desk's act on the viewer's own case with who may do it instead. Undefined for any other case. */
export async function refuseOwnCase(
  deps: Pick<Deps, "clock" | "registry">,
  { pageContext, viewer }: Pick<SignedInRequest, "pageContext" | "viewer">,
  nomination: Nomination,
): Promise<Reply | undefined> {
  if (!(await isBarredAtDesk(deps, nomination, viewer))) return undefined;
  const today = toLocalDate(deps.clock.now());
  const seats = [deskSeat, administratorSeat].map((seat) => deps.registry.listSeatHolders(seat, today));
  const others = await excludeOwnCase(deps, nomination, (await Promise.all(seats)).flat());
  const names = [...new Set(others.map(({ person }) => person.name))];
  return htmlReply(pageContext, OwnCasePage, { id: nomination.id, names }, 403);
}
