import { decisionCaption } from "#functions/decisions/document/decision-names.rules.ts";
import type { SigningDecision } from "#functions/decisions/external/signing.rules.ts";
import { awardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { NameList, NameRow } from "#functions/platform/components/name-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { DeadlineRow } from "#schemas/law/deadline-row.ts";
import { isUnconfirmedRow, listRowsToConfirm, selectLegalRows } from "#schemas/law/legal-register.rules.ts";
import type { LegalRegister, LegalRow, LegalRowKind } from "#schemas/law/legal-register.ts";
import type { Language, LocalDate } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { registryMessages } from "../registry.messages.ts";
import { type DatedRow, DatedRows } from "./dated-rows.page.tsx";
import { DeadlinesSection } from "./deadlines/deadlines.page.tsx";
import { lawMessages } from "./law.messages.ts";
import { describeLegalRow, describePeriod, legalRowKinds } from "./law.rules.ts";

type Props = {
  readonly day: LocalDate;
  readonly register: LegalRegister;
  readonly deadlines: readonly DeadlineRow[];
  readonly seasons: readonly Season[];
  /** Approved decisions that await their paper, and whose legal terms are no longer those of the register. */
  readonly touched: readonly SigningDecision[];
  readonly hasMoreDecisions: boolean;
  readonly isSaved: boolean;
};

/** Renders the legal register, with the unconfirmed rows in force flagged at the top. */
export function LawPage(props: Props) {
  const { language } = usePageContext();
  const { day, register, deadlines, seasons, touched, hasMoreDecisions, isSaved } = props;
  const messages = lawMessages[language];
  const toConfirm = listRowsToConfirm(register, day);
  return (
    <Layout title={messages.title} width="board">
      <PageHead
        title={messages.title}
        caption={<a href={routes.registry()}>{messages.registry}</a>}
        lead={messages.listLead}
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
      <DeadlinesSection day={day} entered={deadlines} />
      {legalRowKinds.map((kind) => (
        <KindSection {...props} kind={kind} />
      ))}
      <SeasonExceptions seasons={seasons} />
    </Layout>
  );
}

function RowLink({ row }: { readonly row: LegalRow }) {
  const { language } = usePageContext();
  return <a href={routes.registryLawRow(row.kind, row.id)}>{describeLegalRow(row, language)[0]}</a>;
}

function KindSection({ day, register, kind }: Props & { readonly kind: LegalRowKind }) {
  const { language } = usePageContext();
  const messages = lawMessages[language];
  const { title, add } = messages.kinds[kind];
  const rows = selectLegalRows(register, kind).toSorted((a, b) => (b.from ?? "").localeCompare(a.from ?? ""));
  return (
    <section class="card listing" aria-labelledby={kind}>
      <h2 id={kind}>{title}</h2>
      <DatedRows
        day={day}
        rows={rows.map((row) => toDatedRow(row, register, language))}
        fallback={kind === "office" ? messages.noOffice : undefined}
      />
      <p class="action">
        <a href={routes.registryLawRow(kind, "new")}>{add}</a>
      </p>
    </section>
  );
}

function toDatedRow(row: LegalRow, register: LegalRegister, language: Language): DatedRow {
  const messages = lawMessages[language];
  const [title = "", ...details] = describeLegalRow(row, language);
  const period = describePeriod(row, language).join(" ");
  return {
    title,
    href: routes.registryLawRow(row.kind, row.id),
    facts: [
      ...selectKeyDetails(row, details),
      period && messages.validity(period),
      nameSuccessor(row, register, language),
    ],
    period: row,
    tag: isUnconfirmedRow(row) ? messages.unconfirmed : undefined,
  };
}

/** A legal text is told from the others by its number, and a competence by the units that it covers. */
function selectKeyDetails(row: LegalRow, details: readonly string[]): DatedRow["facts"] {
  if (row.kind === "basis") return [row.number];
  return row.kind === "competence" ? details.slice(0, 1) : details;
}

function nameSuccessor(row: LegalRow, register: LegalRegister, language: Language): string | undefined {
  const id = row.kind === "basis" ? row.replacedBy : undefined;
  const successor = selectLegalRows(register, "basis").find((other) => other.id === id);
  return successor && registryMessages[language].regulations.replacedBy(successor.number ?? successor.title);
}

function SeasonExceptions({ seasons }: Pick<Props, "seasons">) {
  const { language } = usePageContext();
  const messages = lawMessages[language];
  const hasException = ({ openToCooperatives = [] }: Season) => openToCooperatives.length > 0;
  const excepted = seasons
    .filter(hasException)
    .map(({ id, name, openToCooperatives = [] }) => (
      <NameRow
        name={name}
        href={routes.registrySeasonCompetence(id)}
        facts={openToCooperatives.map((code) => awardTitle(code, language))}
      />
    ));
  const others = seasons.filter((season) => !hasException(season));
  return (
    <section class="card listing" aria-labelledby="seasons">
      <h2 id="seasons">{messages.seasons}</h2>
      <p class="facts">{messages.seasonsHint}</p>
      {excepted.length > 0 ? <NameList>{excepted}</NameList> : <p>{messages.noSeason}</p>}
      {others.length > 0 && (
        <Fold title={messages.addException}>
          {others.map(({ id, name }) => (
            <p class="action">
              <a href={routes.registrySeasonCompetence(id)}>{name}</a>
            </p>
          ))}
        </Fold>
      )}
    </section>
  );
}
