import { field } from "#functions/platform/forms/field.rules.ts";
import { type Fields, type Values, defineForm } from "#functions/platform/forms/form.rules.ts";
import { type Id, type Language, Prose } from "#schemas/primitives.ts";
import type { ChairDecision } from "#schemas/votes/session-actions.ts";
import type { CandidateResult, Session } from "#schemas/votes/session.ts";
import { findFinalTie } from "../results/results.rules.ts";
import { blocVoteMessages } from "../session/bloc-votes.messages.ts";
import type { BlocPlaces } from "../session/places.rules.ts";
import { tieReasonField } from "./chair.rules.ts";

/** Nominees of equal rank, and the flags and certificates that they share. */
type TiedGroup = BlocPlaces & { readonly nominees: readonly CandidateResult[] };

/** A bloc's vote can leave two ties: one for the last flag and one for the last certificate. */
export function listTiedGroups(session: Session, offered: readonly Id[]): TiedGroup[] {
  const { flagPlaces = 0, meritPlaces = 0 } = session;
  const tied = (findFinalTie(session)?.tied ?? []).filter(({ nominationId }) => offered.includes(nominationId));
  return Array.from(
    Map.groupBy(tied, ({ rank = 1 }) => rank),
    ([rank, nominees]) => {
      const countWithin = (places: number) => Math.max(0, Math.min(nominees.length, places - rank + 1));
      const flags = countWithin(flagPlaces);
      return { nominees, flags, merits: countWithin(flagPlaces + meritPlaces) - flags };
    },
  );
}

const fieldName = ({ nominationId }: CandidateResult): string => `place-${nominationId}`;

const listGiven = (
  values: Readonly<Record<string, unknown>>,
  nominees: readonly CandidateResult[],
  place: "flag" | "merit",
): Id[] => nominees.filter((one) => values[fieldName(one)] === place).map(({ nominationId }) => nominationId);

/** The reviewer's form: what each tied nominee is proposed for, and a reason. */
export function blocTieForm(language: Language, groups: readonly TiedGroup[]) {
  const messages = blocVoteMessages[language].tie;
  const describe = ({ flags, merits, nominees }: TiedGroup) =>
    messages.among(flags, merits, nominees.map(({ name }) => name).join("; "));
  const choices = groups.flatMap((group) => {
    const { flags, merits, nominees } = group;
    const counts = { flag: flags, merit: merits, none: nominees.length - flags - merits };
    const options = (["flag", "merit", "none"] as const)
      .filter((value) => counts[value] > 0)
      .map((value) => ({ value, label: messages[value] }));
    return nominees.map(
      (nominee, index) =>
        [
          fieldName(nominee),
          field.choice({
            label: nominee.name,
            hint: index === 0 ? describe(group) : undefined,
            options,
          }),
        ] as const,
    );
  });
  return defineForm<Fields>(language, { ...Object.fromEntries(choices), reason: tieReasonField(language) }, (values) =>
    Object.fromEntries(
      groups.flatMap((group) => {
        const { flags, merits, nominees } = group;
        const isRight =
          listGiven(values, nominees, "flag").length === flags &&
          listGiven(values, nominees, "merit").length === merits;
        return isRight ? [] : nominees.slice(0, 1).map((first) => [fieldName(first), describe(group)]);
      }),
    ),
  );
}

export function toBlocTieDecision(
  values: Values<Fields>,
  groups: readonly TiedGroup[],
): Pick<ChairDecision, "chosen" | "reason" | "runnersUp"> {
  const nominees = groups.flatMap((group) => group.nominees);
  const runnersUp = listGiven(values, nominees, "merit");
  return {
    chosen: [...listGiven(values, nominees, "flag"), ...runnersUp],
    runnersUp,
    reason: String(values["reason"]),
  };
}

/** Whether a form for a tie, a bloc's or any other, says what was decided. */
export function repeatsTieDecision(form: URLSearchParams, session: Session, decided: ChairDecision): boolean {
  const values = Object.fromEntries(form);
  const tied = findFinalTie(session)?.tied ?? [];
  const runnersUp = listGiven(values, tied, "merit");
  const chosen = [...form.getAll("chosen"), ...listGiven(values, tied, "flag"), ...runnersUp];
  const isSame = (one: readonly Id[], other: readonly Id[] = []) => one.toSorted().join() === other.toSorted().join();

  const hasSameReason = Prose.parse(form.get("reason") ?? "") === decided.reason;
  return hasSameReason && isSame(chosen, decided.chosen) && isSame(runnersUp, decided.runnersUp);
}
