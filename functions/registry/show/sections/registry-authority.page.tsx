import { DataTable } from "#functions/platform/components/data-table.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Proposal } from "#schemas/registry/seat-change.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatMerger } from "#schemas/rules/registry/merger.rules.ts";
import { formatDateTime, formatShortDate } from "#schemas/values/dates.ts";
import { mergeMessages } from "../../merge/merge.messages.ts";
import { registryMessages } from "../../registry.messages.ts";
import { describeTermLimit } from "../../seats/term.messages.ts";
import { approvalMessages } from "../../second-approval/agree.messages.ts";
import { describeRuleChanges } from "../../vote-regulations/regulation.rules.ts";
import type { PendingProposal } from "../registry-view.rules.ts";
import { authorityMessages } from "./authority.messages.ts";

/** Returns the subject and change cells of a proposal's table row. */
function describeProposal(
  { id, merges, regulates, seat, to, ends, standsIn }: Proposal,
  fromName: string | undefined,
  language: Language,
) {
  if (merges) {
    const { title, undo } = mergeMessages[language];
    return { role: merges.undone ? undo.title : title, change: formatMerger(merges) };
  }
  if (regulates) {
    const change = (
      <div>
        <a href={routes.registryRegulation(id)}>{regulates.number}</a>
        <span class="facts">{describeRuleChanges(regulates, language).join(" ")}</span>
      </div>
    );
    return { role: approvalMessages[language].regulation.title, change };
  }
  const { fromTo, ending } = authorityMessages[language];
  const change =
    ends === undefined ? fromTo(fromName, `${to.name}, ${to.email}`) : ending(to.name, formatShortDate(ends));
  const limit = standsIn && describeTermLimit({ isStandIn: true, until: standsIn.until }, language);
  return { role: registryMessages[language].roleNames[seat.role], change: limit ? `${change}. ${limit}` : change };
}

type ProposalsProps = {
  readonly proposals: readonly PendingProposal[];
};

/** Renders proposals that await a second approval. */
export function ProposalsTable({ proposals }: ProposalsProps) {
  const { language, viewer } = usePageContext();
  const messages = authorityMessages[language];
  return (
    <DataTable
      caption={messages.proposals}
      captionHidden
      columns={[
        { key: "role", title: registryMessages[language].roles.role },
        { key: "change", title: messages.change, onPhone: "own-line" },
        { key: "by", title: messages.by, labelled: true, onPhone: "own-line" },
        { key: "until", title: messages.until, labelled: true },
      ]}
      rows={proposals.map(({ proposal, fromName }) => ({
        ...describeProposal(proposal, fromName, language),
        by: (
          <div class="row-acts">
            {proposal.by.name}
            {proposal.by.personId === viewer?.person.id && (
              <a href={routes.registryProposal(proposal.id)}>{approvalMessages[language].own.withdraw}</a>
            )}
          </div>
        ),
        until: formatDateTime(proposal.expires, language),
      }))}
      empty={messages.noProposals}
    />
  );
}

/** Renders a plain-language summary of who can do what without a second approval. */
export function AuthoritySummary() {
  const { language } = usePageContext();
  const messages = authorityMessages[language];
  return (
    <>
      <ul>
        <li>{messages.deciding}</li>
        <li>{messages.firstAdministrator}</li>
        <li>{messages.others}</li>
        <li>{messages.rules}</li>
        <li>{messages.notifications}</li>
        <li>{messages.operator}</li>
        <li>{messages.reviews}</li>
        <li>{messages.signatures}</li>
        <li>{messages.passkeys}</li>
      </ul>
      <p class="action">
        <a href={routes.registryLog()}>{messages.log}</a>
      </p>
    </>
  );
}
