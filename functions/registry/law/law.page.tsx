import { decisionCaption } from "#functions/decisions/document/decision-names.rules.ts";
import type { SigningDecision } from "#functions/decisions/external/signing.rules.ts";
import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { isUnconfirmedRow, listRowsToConfirm, selectLegalRows } from "#schemas/law/legal-register.rules.ts";
import type { LegalRegister, LegalRow, LegalRowKind } from "#schemas/law/legal-register.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate, isInForce, toLocalDate } from "#schemas/values/dates.ts";
import { registryMessages } from "../registry.messages.ts";
import { ValidityCell } from "../validity-cell.page.tsx";
import { lawMessages } from "./law.messages.ts";
import { describeLegalRow, legalRowKinds } from "./law.rules.ts";

type Props = {
  readonly day: LocalDate;
  readonly register: LegalRegister;
  readonly seasons: readonly Season[];
  /** Approved decisions that await their paper, and whose legal terms are no longer those of the register. */
  readonly touched: readonly SigningDecision[];
  readonly hasMoreDecisions: boolean;
  readonly isSaved: boolean;
};

/** Renders the legal register, with the unconfirmed rows in force flagged at the top. */
export function LawPage(props: Props) {
  const { language } = usePageContext();
  const { day, register, seasons, touched, hasMoreDecisions, isSaved } = props;
  const messages = lawMessages[language];
  const toConfirm = listRowsToConfirm(register, day);
  return (
    <Layout title={messages.title} width="board">
      <PageHead
        title={messages.title}
        caption={<a href={routes.registry()}>{messages.registry}</a>}
        lead={messages.lead}
      />
      {isSaved && <Notice kind="done" title={messages.saved} />}
      {touched.length > 0 && (
        <Notice kind="warning" title={messages.touchedTitle}>
          <p>{messages.touchedNext}</p>
          <ul>
            {touched.map((decision) => (
              <li>
                <a href={routes.decisionIssue(decision.id)}>
                  {`${decisionCaption(decision, language)} · ${formatAwardeeCount(decision.awardees, language)}`}
                </a>
                {messages.approvedOn(formatShortDate(toLocalDate(decision.approval.at)))}
              </li>
            ))}
          </ul>
        </Notice>
      )}
      {hasMoreDecisions && <p class="hint">{messages.moreDecisions}</p>}
      {toConfirm.length > 0 && (
        <Notice kind="warning" title={messages.toConfirm(toConfirm.length)}>
          <p>{messages.toConfirmNext}</p>
          <ul>
            {toConfirm.map((row) => (
              <li>
                {`${messages.kinds[row.kind].title}: `}
                <RowLink row={row} />
              </li>
            ))}
          </ul>
        </Notice>
      )}
      {legalRowKinds.map((kind) => (
        <KindSection {...props} kind={kind} />
      ))}
      <section aria-labelledby="seasons">
        <h2 id="seasons">{messages.seasons}</h2>
        <p>{messages.seasonsHint}</p>
        <DataTable
          caption={messages.seasons}
          captionHidden
          columns={[
            { key: "season", title: messages.season },
            { key: "awards", title: messages.awards },
          ]}
          rows={seasons.map(({ id, name, openToCooperatives = [] }) => ({
            season: <a href={routes.registrySeasonCompetence(id)}>{name}</a>,
            awards: openToCooperatives.map((code) => awardTitle(code, language)).join("; ") || messages.noException,
          }))}
          empty={messages.noSeason}
        />
      </section>
    </Layout>
  );
}

function RowLink({ row }: { readonly row: LegalRow }) {
  const { language } = usePageContext();
  return <a href={routes.registryLawRow(row.kind, row.id)}>{describeLegalRow(row, language)[0]}</a>;
}

function Successor({ row, register }: { readonly row: LegalRow; readonly register: LegalRegister }) {
  const { language } = usePageContext();
  const id = row.kind === "basis" ? row.replacedBy : undefined;
  const successor = selectLegalRows(register, "basis").find((other) => other.id === id);
  if (!successor) return null;
  const { replacedBy } = registryMessages[language].regulations;
  return <span class="facts">{replacedBy(successor.number ?? successor.title)}</span>;
}

function KindSection({ day, register, kind }: Props & { readonly kind: LegalRowKind }) {
  const { language } = usePageContext();
  const messages = lawMessages[language];
  const { title, add } = messages.kinds[kind];
  const rows = selectLegalRows(register, kind).toSorted((a, b) => (b.from ?? "").localeCompare(a.from ?? ""));
  return (
    <section aria-labelledby={kind}>
      <h2 id={kind}>{title}</h2>
      <details>
        <summary>{messages.rowCount(rows.length, rows.filter((row) => isInForce(row, day)).length)}</summary>
        <DataTable
          caption={title}
          captionHidden
          columns={[
            { key: "content", title: messages.content },
            { key: "validity", title: registryMessages[language].validity },
          ]}
          rows={rows.map((row) => ({
            content: (
              <div>
                <RowLink row={row} />
                {describeLegalRow(row, language)
                  .slice(1)
                  .map((line) => (
                    <span class="facts">{line}</span>
                  ))}
                {row.kind !== "competence" && row.note !== undefined && <span class="facts">{row.note}</span>}
              </div>
            ),
            validity: (
              <div>
                <ValidityCell validity={row} day={day} />
                {isUnconfirmedRow(row) && <StateTag shape="alert" text={messages.unconfirmed} />}
                <Successor row={row} register={register} />
              </div>
            ),
          }))}
        />
        <div class="acts">
          <ButtonLink href={routes.registryLawRow(kind, "new")} kind="secondary">
            {add}
          </ButtonLink>
        </div>
      </details>
    </section>
  );
}
