import { markFreeze } from "../../functions/desk/freeze/mark-freeze.ts";
import type { World } from "../../functions/ports/deps.ts";
import { nationalAllianceId } from "../../schemas/catalogue/national-alliance.ts";
import type { PersonRole } from "../../schemas/registry.ts";

const seat: PersonRole = {
  role: "desk" as const,
  organisationId: nationalAllianceId,
  personId: "desk",
  from: "2020-01-01",
};

/** What only the desk may read of a mark made here. */
export const secretNote = "Người tố cáo: bà H.";

/** Freezes a nomination as the desk does. */
export const freezeNow = (
  world: Pick<World, "clock" | "decisions" | "mailer" | "nominations">,
  nominationId: string,
  note = secretNote,
) =>
  markFreeze(world)({
    nominationId,
    seat,
    shown: 999,
    tell: () => Promise.resolve([]),
    wanted: {
      act: "freeze",
      mark: { kind: "complaint", paper: "Đơn đề ngày 01/10/2022", note },
    },
  });

/** Lets a frozen nomination go on as the desk does. */
export const liftNow = (
  world: Pick<World, "clock" | "decisions" | "mailer" | "nominations">,
  nominationId: string,
) =>
  markFreeze(world)({
    nominationId,
    seat,
    shown: 999,
    tell: () => Promise.resolve([]),
    wanted: { act: "lift", outcome: "nothing-found", note: "Thanh tra kết luận." },
  });
