import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import { roundCandidates, withdrawnIds } from "#schemas/rules/votes/rounds.rules.ts";
import type { Session } from "#schemas/votes/session.ts";
import { sessionMessages } from "../sessions.messages.ts";

export function NomineeList({ session }: { readonly session: Session }) {
  const { language } = usePageContext();
  const { show } = sessionMessages[language];
  const withdrawn = withdrawnIds(session);
  return (
    <FoldedList
      items={roundCandidates(session, session.round)}
      countBy={({ award }) => shortAwardName(award)[language]}
      isException={({ nominationId }) => withdrawn.has(nominationId)}
      groupBy={({ province }) => province}
      render={(part) => (
        <DataTable
          caption={show.list}
          columns={[
            { key: "name", title: show.listColumns.name },
            { key: "award", title: show.listColumns.award },
            { key: "province", title: show.listColumns.province },
          ]}
          rows={part.map(({ nominationId, name, award, province }) => ({
            name: withdrawn.has(nominationId) ? show.withdrawn(name) : name,
            award: awardTitle(award, language),
            province,
          }))}
        />
      )}
    />
  );
}
