import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { PageLinks } from "#functions/platform/components/page-links.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { slicePage } from "#functions/platform/pure/slice-page.ts";
import { SilentVotesNotice } from "#functions/votes/turnout/silence.page.tsx";
import type { MailRecord } from "#schemas/messaging/mail.ts";
import type { Person } from "#schemas/registry/registry.ts";
import type { SilentVote } from "#schemas/runtime/operation.ts";
import { isPlaceholderAddress } from "#schemas/values/vacated-address.ts";
import { operationMessages } from "./operation.messages.ts";

type FailedMail = Pick<MailRecord, "failure" | "name" | "personId" | "state">;

export type OperationWarnings = {
  readonly isHeld: boolean;
  readonly silentVotes: readonly SilentVote[];
  readonly undelivered: readonly FailedMail[];
  readonly failuresCursor?: string | null;
  readonly failed: { readonly items: readonly FailedMail[]; readonly next?: string };
  /** The people of `failed` who are in the registry. */
  readonly recipients?: readonly Person[];
  readonly delayed: { readonly items: readonly Pick<MailRecord, "name">[]; readonly next?: string };
};

const failuresPerPage = 20;

/** Renders the warnings about a restored copy, silent votes and emails that failed or wait. */
export function OperationNotices(props: OperationWarnings) {
  const { language } = usePageContext();
  const { isHeld, silentVotes, delayed } = props;
  const messages = operationMessages[language];

  return (
    <>
      {isHeld && (
        <Notice kind="warning" title={messages.held}>
          <p>{messages.heldNext}</p>
        </Notice>
      )}
      <SilentVotesNotice votes={silentVotes} />
      <FailedMailNotices {...props} />
      {(delayed.items.length > 0 || delayed.next !== undefined) && (
        <Notice kind="warning" title={messages.delayed}>
          <p>{messages.delayedNext}</p>
          <Recipients names={delayed.items.map(({ name }) => name)} />
          <PageLinks next={delayed.next} parameter="delayed" label={messages.delayed} />
        </Notice>
      )}
    </>
  );
}

/** Names whom an email could not be sent to, whose email bounced, and whose expired. No line appears in the first two. */
function FailedMailNotices({ undelivered, failed, recipients, failuresCursor }: OperationWarnings) {
  const messages = operationMessages[usePageContext().language];
  const describe = ({ name, personId, failure }: FailedMail): string => {
    const address = recipients?.find(({ id, email }) => id === personId && !isPlaceholderAddress(email))?.email;
    return `${name}${address === undefined ? "" : ` (${address})`}${failure ? `: ${messages.failures[failure]}` : ""}`;
  };

  const failures = new Set(undelivered.filter(({ failure }) => failure !== undefined).map(describe));
  const failurePage = slicePage([...failures], failuresPerPage, failuresCursor);
  const bounced = failed.items
    .filter(({ state }) => state === "bounced")
    .map(describe)
    .filter((line) => !failures.has(line));
  const expired = failed.items.filter(({ state }) => state === "expired").map(({ name }) => name);
  // Both lists share their pages, and the last notice has the links.
  const hasOnlyLinks = expired.length === 0 && failed.next !== undefined;

  return (
    <>
      {failures.size > 0 && (
        <Notice kind="warning" title={messages.failed}>
          <BulletList items={failurePage.items} />
          <PageLinks next={failurePage.next} parameter="failures" label={messages.failed} />
        </Notice>
      )}
      {(bounced.length > 0 || hasOnlyLinks) && (
        <Notice kind="warning" title={messages.bounced}>
          <p>{messages.bouncedNext}</p>
          <Recipients names={bounced} />
          {expired.length === 0 && <PageLinks next={failed.next} parameter="failed" label={messages.bounced} />}
        </Notice>
      )}
      {expired.length > 0 && (
        <Notice kind="warning" title={messages.expired}>
          <p>{messages.expiredNext}</p>
          <Recipients names={expired} />
          <PageLinks next={failed.next} parameter="failed" label={messages.expired} />
        </Notice>
      )}
    </>
  );
}

/** Folded, because a hundred names would push the board two screens down on a phone. */
function Recipients({ names }: { readonly names: readonly string[] }) {
  const { language } = usePageContext();
  const distinct = [...new Set(names)];
  return (
    <Fold title={operationMessages[language].recipients(distinct.length)}>
      <p>{distinct.join(", ")}</p>
    </Fold>
  );
}
