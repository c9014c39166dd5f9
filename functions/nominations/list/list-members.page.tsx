import { DataTable } from "#functions/platform/components/data-table.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import { routes } from "#schemas/routes/routes.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { dossierMessages } from "../dossier/dossier.messages.ts";
import { formatAmendedBy, formatCurrentEnding } from "../dossier/nomination.messages.ts";
import { bySheetMessages } from "../people-list/people-list.messages.ts";
import { formatPause } from "../turn/pause.messages.ts";
import { listMessages } from "./list.messages.ts";
import { displayedState } from "./nomination-groups.rules.ts";

/** The people of one list. Returned dossiers and unusual outcomes come first. */
export function ListMembers({ members }: { readonly members: readonly ListedNomination[] }) {
  const { language } = usePageContext();
  const messages = bySheetMessages[language];
  const { fields, nameOfIndividual } = dossierMessages[language];
  const describe = (member: ListedNomination): string => {
    const state = displayedState(member);
    if (state === "closed")
      return [formatCurrentEnding(member, language), formatAmendedBy(member, language)]
        .filter((part) => part !== undefined)
        .join(". ");
    return formatPause(member, language) ?? listMessages[language].states[state];
  };
  const [usual] = [...Map.groupBy(members, describe)].toSorted(([, a], [, b]) => b.length - a.length);
  return (
    <FoldedList
      items={members}
      countBy={describe}
      isException={(member) => member.state === "returned" || describe(member) !== usual?.[0]}
      render={(part) => (
        <DataTable
          caption={messages.people}
          columns={[
            { key: "name", title: nameOfIndividual },
            { key: "position", title: fields.position },
            { key: "state", title: messages.state },
          ]}
          rows={part.map((member) => ({
            name: <a href={routes.nomination(member.id)}>{printedNominee(member).name}</a>,
            position: printedNominee(member).position ?? "",
            state: describe(member),
          }))}
        />
      )}
    />
  );
}
