import { saveFreezeAction } from "#functions/desk/actions/freeze/mark-freeze.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";

const seat: PersonRole = {
  role: "desk" as const,
  organisationId: nationalAllianceId,
  personId: "desk",
  from: "2020-01-01",
};

/** A freeze note that only the desk may read. */
export const secretNote = "Người tố cáo: bà H.";

/** Freezes a nomination as the desk. */
export const freezeAsDesk = (
  deps: Pick<Deps, "clock" | "decisions" | "mailer" | "nominations">,
  nominationId: string,
  note = secretNote,
) =>
  saveFreezeAction(deps, {
    nominationId,
    seat,
    shown: 999,
    buildMails: () => Promise.resolve([]),
    action: {
      act: "freeze",
      mark: { kind: "complaint", paper: "Đơn đề ngày 01/10/2022", note },
    },
  });

/** Unfreezes a nomination as the desk. */
export const unfreezeAsDesk = (
  deps: Pick<Deps, "clock" | "decisions" | "mailer" | "nominations">,
  nominationId: string,
) =>
  saveFreezeAction(deps, {
    nominationId,
    seat,
    shown: 999,
    buildMails: () => Promise.resolve([]),
    action: { act: "lift", outcome: "nothing-found", note: "Thanh tra kết luận." },
  });
