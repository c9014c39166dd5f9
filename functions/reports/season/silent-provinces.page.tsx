import { Fold } from "#functions/platform/components/fold.tsx";
import { toTelUrl } from "#functions/platform/components/help-line.tsx";
import { NameList, NameRow } from "#functions/platform/components/name-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { seasonMessages } from "./season.messages.ts";
import type { SilentProvinces } from "./silent-provinces.rules.ts";

/** The provinces without an open or awarded dossier, each with its drafts and whom to call. */
export function ProvincesToCall({ provinces, hasMoreDrafts }: SilentProvinces) {
  const messages = seasonMessages[usePageContext().language].provinces;
  return (
    <div class="card folds">
      <Fold title={messages.toCall} result={messages.without(provinces.length)}>
        {hasMoreDrafts && <p class="hint">{messages.draftsCut}</p>}
        <NameList>
          {provinces.map(({ province, reviewers, draftCount, pressedCount }) => (
            <NameRow
              name={province}
              facts={[
                pressedCount > 0 && messages.pressed(pressedCount),
                draftCount > 0 && messages.drafts(draftCount, hasMoreDrafts),
                reviewers.length === 0 && messages.noReviewer,
                ...reviewers.map((person) => <Reviewer {...person} />),
              ]}
            />
          ))}
        </NameList>
      </Fold>
    </div>
  );
}

const Reviewer = ({ name, phone, email }: Person) => (
  <>
    {name}, {phone ? <a href={toTelUrl(phone)}>{phone}</a> : email}
  </>
);
