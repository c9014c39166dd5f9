import { Fold } from "#functions/platform/components/fold.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import type { VoterChange } from "#schemas/votes/voter-change.ts";
import { changedVoterMessages } from "./changed-voters.messages.ts";

/** In a province's first month every voter is new, and the list would push the ballot out of sight. */
const maxUnfoldedChanges = 6;

/** A new address, and what needed a second person, must not be lost among routine appointments. */
const isNotable = ({ kind, by }: VoterChange): boolean => kind === "address" || by.length > 1;

export function ChangedVoters({ voterChanges = [] }: Pick<Session, "voterChanges">) {
  const messages = changedVoterMessages[usePageContext().language];
  if (voterChanges.length === 0) return null;
  const describe = ({ kind, day, by: [author, approver] }: VoterChange) =>
    [
      messages.kinds[kind],
      formatShortDate(day),
      author === undefined ? messages.byFile : messages.by(author),
      ...(approver === undefined ? [] : [messages.approvedBy(approver)]),
    ].join(", ");
  return (
    <Fold
      title={messages.title}
      result={messages.count(voterChanges.length)}
      open={voterChanges.length <= maxUnfoldedChanges || voterChanges.some(isNotable)}
    >
      <ul>
        {voterChanges
          .toSorted((a, b) => Number(isNotable(b)) - Number(isNotable(a)))
          .map((change) => (
            <li>
              <strong>{change.name}</strong>: {describe(change)}
            </li>
          ))}
      </ul>
      <p>{messages.advice}</p>
    </Fold>
  );
}
