import type { Language } from "../../../schemas/primitives.ts";
import type { SeatProposal } from "../../../schemas/seat-change.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { formatDateTime, formatShortDate } from "../../../schemas/values/dates.ts";
import { approvalMessages } from "../agree/agree.messages.ts";
import { mergeMessages } from "../merge/merge.messages.ts";
import { formatMerger } from "../../../schemas/rules/merger.rules.ts";
import { describeRuleChanges } from "../regulate/regulation.rules.ts";
import { authorityMessages } from "./authority.messages.ts";
import type { RegistryView } from "./registry-view.rules.ts";
import { registryMessages } from "./registry.messages.ts";

/** Renders the notice that a proposal was sent, naming who may approve it. */
export const ProposalSentNotice = ({
  pageContext,
  proposalApprovers,
}: Pick<RegistryView, "pageContext" | "proposalApprovers">) => {
  const messages = authorityMessages[pageContext.language];
  return proposalApprovers === undefined ? null : (
    <Notice kind="done" title={messages.proposed}>
      <p>{messages.proposedNext(proposalApprovers.join("; "))}</p>
    </Notice>
  );
};

/** Returns the subject and change cells of a proposal's table row. */
const describeProposal = (
  { id, merges, regulates, seat, to, ends }: SeatProposal,
  fromName: string | undefined,
  language: Language,
) => {
  if (merges) {
    const { title, undo } = mergeMessages[language];
    return { role: merges.undone ? undo.title : title, change: formatMerger(merges) };
  }
  if (regulates) {
    const change = (
      <div>
        <a href={`/registry/regulations/${id}`}>{regulates.number}</a>
        <span class="facts">{describeRuleChanges(regulates, language).join(" ")}</span>
      </div>
    );
    return { role: approvalMessages[language].regulation.title, change };
  }
  const { fromTo, ending } = authorityMessages[language];
  const change =
    ends === undefined
      ? fromTo(fromName, `${to.name}, ${to.email}`)
      : ending(to.name, formatShortDate(ends));
  return { role: registryMessages[language].roleNames[seat.role], change };
};

/**
 * Renders the pending proposals and a plain-language summary of who can do what without a second
 * approval.
 */
export const RegistryAuthority = ({
  pageContext,
  proposals,
}: Pick<RegistryView, "pageContext" | "proposals">) => {
  const { language } = pageContext;
  const messages = authorityMessages[language];
  return (
    <>
      {proposals.length > 0 && (
        <section aria-labelledby="proposals">
          <h2 id="proposals">{messages.proposals}</h2>
          <DataTable
            caption={messages.proposals}
            captionHidden
            columns={[
              { key: "role", title: registryMessages[language].roles.role },
              { key: "change", title: messages.change },
              { key: "by", title: messages.by },
              { key: "until", title: messages.until },
            ]}
            rows={proposals.map(({ proposal, fromName }) => ({
              ...describeProposal(proposal, fromName, language),
              by: proposal.by.name,
              until: formatDateTime(proposal.expires, language),
            }))}
          />
        </section>
      )}
      <section aria-labelledby="power">
        <h2 id="power">{messages.title}</h2>
        <ul>
          <li>{messages.deciding}</li>
          <li>{messages.others}</li>
          <li>{messages.rules}</li>
          <li>{messages.notifications}</li>
          <li>{messages.operator}</li>
          <li>{messages.reviews}</li>
          <li>{messages.signatures}</li>
          <li>{messages.passkeys}</li>
        </ul>
        <p>
          <a href="/registry/log">{messages.log}</a>
        </p>
      </section>
    </>
  );
};
