import * as z from "zod";
import { seenSessions } from "../votes/find-session.ts";
import { shownState } from "../../schemas/rules/rounds.rules.ts";
import type { World } from "../ports/deps.ts";
import { operation } from "./operation.ts";
import { SessionsAnswer } from "./show-session.ts";

/** The sessions that somebody may see. */
export const listSessions = (world: Pick<World, "clock" | "registry" | "sessions">) =>
  operation({
    name: "listSessions",
    method: "GET",
    path: "/sessions",
    summary: {
      vi: "Các phiên bỏ phiếu mà người hỏi được xem, đợt mới nhất trước. Trang sau: gửi lại next trong after",
      en: "The voting sessions that whoever asks may see, the newest season first. For the next part send `next` as `after`",
    },
    for: "signed-in",
    params: z.strictObject({ after: z.string().max(2000).optional() }),
    answer: SessionsAnswer,
    act: async ({ after }, viewer) => {
      const now = world.clock.now();
      const { items, next } = await seenSessions(world)(viewer, after);
      return {
        items: items
          .flatMap(({ sessions }) => sessions)
          .map((session) => ({ ...session, state: shownState(session, now) })),
        ...(next !== undefined && { next }),
      };
    },
  });
