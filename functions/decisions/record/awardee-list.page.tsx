import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { RowMenu } from "#functions/platform/components/actions.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { NameList, NameRow } from "#functions/platform/components/name-list.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Pager } from "#functions/platform/numbered-pages/pager.page.tsx";
import type { ListPage } from "#functions/platform/numbered-pages/paging.rules.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { CurrentAwardeeLine } from "#schemas/rules/decisions/awardee-lines.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { upperFirst } from "#schemas/values/letter-case.ts";
import { rewordMessages } from "../amend/reword-line.messages.ts";
import { spellingMessages } from "../document/spelling.messages.ts";
import type { RelatedDecision } from "../verify/published-facts.rules.ts";
import { decisionDetailMessages } from "./decision.messages.ts";

export type FollowingAmendment = RelatedDecision & { readonly id: string };

type Props = {
  readonly decision: Decision;
  readonly lines: readonly CurrentAwardeeLine[];
  readonly page: ListPage<Awardee>;
  readonly allianceIds: readonly string[];
  readonly followedBy?: readonly FollowingAmendment[] | undefined;
};

const listId = "awardees";

/** One page of a decision's awardees as it prints them. Each row of a draft has a menu to correct its wording. */
export function AwardeeList({ decision, lines, page, allianceIds, followedBy }: Props) {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const { awardees } = decision;

  const shownIds = new Set(page.items.map(({ nominationId }) => nominationId));
  const linesById = new Map(lines.map((line) => [line.nominationId, line]));
  const rows = awardees.flatMap(({ nominationId, province }, index) => {
    const line = linesById.get(nominationId);
    return line && shownIds.has(nominationId) ? [{ ...line, number: index + 1, province }] : [];
  });
  const range = messages.listRange(rows[0]?.number ?? 0, rows.at(-1)?.number ?? 0);

  return (
    <div class="card listing" id={listId}>
      <h2>{messages.listTitle(formatAwardeeCount(awardees, language) || "0")}</h2>
      <FoldedList
        items={rows}
        title={page.count > 1 ? range : undefined}
        groupBy={({ province }) => province}
        isException={({ revokedBy }) => revokedBy !== undefined}
        render={(part) => (
          <NameList>
            {part.map((row) => (
              <AwardeeRow {...row} decision={decision} allianceIds={allianceIds} followedBy={followedBy} />
            ))}
          </NameList>
        )}
      />
      <Pager page={page} fragment={listId} />
    </div>
  );
}

type RowProps = CurrentAwardeeLine & Omit<Props, "lines" | "page"> & { readonly number: number };

function AwardeeRow({ decision, allianceIds, followedBy, nominationId, line, revokedBy, number }: RowProps) {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const post = upperFirst([line.kind, line.place].filter((part) => part !== undefined).join(", "));
  const revocation = decision.amendedBy?.find(({ by }) => by === revokedBy);
  const revokedIn = revocation
    ? formatDecisionNumber(revocation.number)
    : followedBy?.find(({ id }) => id === revokedBy)?.number;
  const editPath = (act: "merit" | "name" | "post") =>
    `${routes.decisionAmendment(decision.id, act)}?nomination=${nominationId}`;

  const { nominee, renamed } = decision.awardees.find((one) => one.nominationId === nominationId) ?? {};
  const addsAlliance = renamed?.workplace !== undefined && allianceIds.some((id) => id === nominee?.organisationId);
  const mayBeReworded = nominee?.kind === "individual" || addsAlliance;

  return (
    <NameRow
      name={`${number}. ${line.name}`}
      href={routes.nomination(nominationId)}
      facts={[post, !decision.amends && line.merit]}
    >
      {revokedIn !== undefined && <StateTag shape="cross" text={messages.revokedIn(revokedIn)} />}
      {decision.state === "waiting" && !decision.amends && (
        <RowMenu
          label={messages.edit}
          about={line.name}
          links={[
            { href: editPath("name"), text: spellingMessages[language].typo.link },
            ...(mayBeReworded ? [{ href: editPath("post"), text: rewordMessages[language].link }] : []),
            { href: editPath("merit"), text: messages.editMerit },
          ]}
        />
      )}
    </NameRow>
  );
}
