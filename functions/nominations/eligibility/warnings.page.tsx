import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { NominationSummary, Nominee } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import type { FirstDossier, HeldAward } from "./duplicates.rules.ts";
import { warningMessages } from "./warnings.messages.ts";

type DuplicateProps = {
  readonly kind: "problem" | "warning";
  readonly nominee: Nominee;
  readonly first: FirstDossier | undefined;
};

export function DuplicateNotice({ kind, nominee, first }: DuplicateProps) {
  const messages = warningMessages[usePageContext().language];
  return first === undefined ? null : (
    <Notice kind={kind} title={messages.duplicate}>
      <p>
        {messages.scopes[first.scope]} {first.isOwn && first.isOpen && messages.useFirst}
        {first.awaitsAnswer && messages.recordAnswer}
      </p>
      {nominee.kind === "individual" && <p>{messages.namesake}</p>}
      <p class="action">
        {first.isOwn ? (
          <a href={routes.nomination(first.nominationId)}>{messages.openFirst}</a>
        ) : (
          messages.ofPredecessor(first.reference ?? first.nominationId)
        )}
      </p>
    </Notice>
  );
}

export function HeldAwardNotice({ nominee, held }: { readonly nominee: Nominee; readonly held: HeldAward }) {
  const messages = warningMessages[usePageContext().language];
  return (
    <Notice kind="warning" title={[messages.held, held.citation].filter(Boolean).join(": ")}>
      <p>{messages.heldNext}</p>
      {nominee.kind === "individual" && <p>{messages.namesake}</p>}
      {held.href !== undefined && (
        <p class="action">
          <a href={held.href}>{messages.openAward}</a>
        </p>
      )}
    </Notice>
  );
}

/** People of one name are told apart by position, so a reworded position can hide a duplicate. */
export function NamesakeNotice({ other }: { readonly other: NominationSummary | undefined }) {
  const messages = warningMessages[usePageContext().language];
  return other ? (
    <Notice kind="warning" title={messages.sameName(labelNominee(other.nominee))}>
      <p>
        {messages.sameNameNext} <a href={routes.nomination(other.id)}>{messages.openFirst}</a>
      </p>
    </Notice>
  ) : null;
}

/** A bloc or cluster that has given all its flags of the year. */
export type FullGroup = { readonly name: string; readonly hasMeritPlace: boolean };

export function NoFlagNotice({ group }: { readonly group: FullGroup | undefined }) {
  const messages = warningMessages[usePageContext().language];
  return group ? (
    <Notice kind="warning" title={messages.noFlag(group.name)}>
      <p>{group.hasMeritPlace ? messages.onlyMerit : messages.noPlace}</p>
    </Notice>
  ) : null;
}
