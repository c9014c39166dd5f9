import type { Deps } from "#functions/ports/deps.ts";
import { findConflictingAwardees } from "#functions/who-may-act/signer-conflicts.ts";
import type { Decision, Awardee } from "#schemas/decision.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { SeatHolder } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import { addSeconds, toLocalDate } from "#schemas/values/dates.ts";
import { deskSeat, signingSeat } from "#schemas/work/obligation.ts";
import { signatureRequestMail } from "../record/decision.mails.ts";
import { noEligibleSignerMail } from "./signer-conflicts.mails.ts";

/** How long a signing link stays valid after the due date, so that a late signature is still possible. */
const graceSeconds = 60 * 86_400;

/**
 * Builds the emails that send a signing link to the current holders of the chairman's seat. Email ids include the due
 * date and recipient, so a retry sends no duplicate, while a new due date, holder or address gets a new email.
 * `reminder` makes the id of a manual reminder unique. Holders with a conflict of interest are skipped; if that leaves
 * no signer, the emails go to the desk instead.
 */
export async function buildSignatureRequestMails(
  deps: Pick<Deps, "clock" | "hasher" | "mode" | "nominations" | "publicUrl" | "registry">,
  decision: Decision,
  isReminder: boolean,
  reminder?: string,
): Promise<Mail[]> {
  const { registry, clock, publicUrl } = deps;
  const due = signatureDue(decision);
  const occasion = [toLocalDate(due), reminder].filter((part) => part !== undefined).join("-");

  const storedSeason = await registry.findSeason(decision.seasonId);
  const season = { name: storedSeason?.name ?? decision.seasonId };
  const { eligible, conflictingNames } = await loadEligibleSigners(deps, decision);

  if (conflictingNames.length > 0) {
    const desk = await registry.listSeatHolders(deskSeat, toLocalDate(clock.now()));
    return desk.map(({ person: to }) =>
      noEligibleSignerMail({ decision, season, to }, publicUrl, conflictingNames, occasion),
    );
  }

  const signUrl = `${publicUrl}${routes.signLink(linkTokenPlaceholder)}`;
  return eligible.map(({ person: to }) => ({
    ...signatureRequestMail({ decision, season, to }, signUrl, {
      // A new address gets the request again, but not the reminders.
      occasion: reminder === undefined ? `${occasion}-${deps.hasher(to.email).slice(0, 6)}` : occasion,
      again: isReminder,
      now: clock.now(),
      mode: deps.mode,
    }),
    link: {
      ...signingSeat,
      purpose: "sign",
      subjectId: decision.id,
      occasion: 1,
      personId: to.id,
      email: to.email,
      expires: addSeconds(due < clock.now() ? clock.now() : due, graceSeconds),
    },
  }));
}

/**
 * Loads the seat holders who may sign a decision today. If all have a conflict of interest, also returns the awardees
 * who cause it.
 */
export async function loadEligibleSigners(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  decision: Decision,
): Promise<{
  readonly eligible: readonly SeatHolder[];
  readonly conflicting: readonly Awardee[];
  readonly conflictingNames: readonly string[];
}> {
  const holders = await deps.registry.listSeatHolders(signingSeat, toLocalDate(deps.clock.now()));
  const conflictsByHolder = await Promise.all(
    holders.map(({ person }) => findConflictingAwardees(deps, decision, person)),
  );

  const eligible = holders.filter((_, index) => conflictsByHolder[index]?.length === 0);
  const conflicting = eligible.length > 0 ? [] : conflictsByHolder.flat();
  return { eligible, conflicting, conflictingNames: [...new Set(conflicting.map(({ nominee }) => nominee.name))] };
}
