import * as z from "zod";
import type { Deps } from "#functions/ports/deps.ts";
import { listVisibleSessions } from "#functions/votes/session/view/visible-sessions.ts";
import { sessionDisplayState } from "#schemas/rules/votes/rounds.rules.ts";
import { defineOperation } from "./operation.ts";
import { SessionsResponse } from "./show-session.ts";

/** API operation that returns a page of the voting sessions visible to the caller. */
export const listSessions = (deps: Pick<Deps, "clock" | "registry" | "sessions">) =>
  defineOperation({
    name: "listSessions",
    method: "GET",
    path: "/sessions",
    summary: {
      vi: "Các phiên bỏ phiếu mà người hỏi được xem, đợt mới nhất trước. Gửi lại next trong after cho tới khi hết next: một trang có thể rỗng",
      en: "Lists the voting sessions visible to the caller, newest season first. Pass `next` as `after` until it is absent: a page can be empty",
    },
    for: "signed-in",
    params: z.strictObject({ after: z.string().max(2000).optional().describe("The `next` of the previous page") }),
    answer: SessionsResponse,
    act: async ({ after }, viewer) => {
      const now = deps.clock.now();
      const { items, next } = await listVisibleSessions(deps, viewer, after);
      return {
        items: items
          .filter(({ season }) => season.allianceId === undefined)
          .flatMap(({ sessions }) => sessions)
          .map((session) => ({ ...session, state: sessionDisplayState(session, now) })),
        ...(next !== undefined && { next }),
      };
    },
  });
