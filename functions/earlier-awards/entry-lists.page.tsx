import { pastAwardTitle } from "#functions/nominations/eligibility/past-awards.rules.ts";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { PageLinks } from "#functions/platform/components/page-links.tsx";
import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { Form, FormField, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { voidedGrantMessages } from "#functions/platform/messages/voided-grant.messages.ts";
import { isVoided } from "#schemas/earlier-awards/earlier-award.rules.ts";
import type { EarlierAward } from "#schemas/earlier-awards/earlier-award.ts";
import type { Language } from "#schemas/primitives.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { correctionMessages } from "./correction/correction.messages.ts";
import type { PaperLine } from "./earlier-award.rules.ts";
import { earlierAwardMessages } from "./earlier-awards.messages.ts";
import type { entryForm } from "./entry-form.rules.ts";
import { oldRegisterMessages } from "./old-register/old-register.messages.ts";

const stateShapes = {
  draft: "ring",
  waiting: "half",
  confirmed: "tick",
  refused: "cross",
  withdrawn: "back",
} as const;

export function EntryStateTag({ entry }: { readonly entry: EarlierAward }) {
  return <StateTag shape={stateShapes[entry.state]} text={nameState(entry, usePageContext().language)} />;
}

function nameState(entry: EarlierAward, language: Language): string {
  if (entry.replacedBy !== undefined) return correctionMessages[language].replacedState;
  if (entry.source && isVoided(entry)) return voidedGrantMessages[language].label;
  return earlierAwardMessages[language].states[entry.state];
}

export function LineList({ lines }: { readonly lines: readonly PaperLine[] }) {
  const { language } = usePageContext();
  return lines.length === 0 ? null : (
    <ol>
      {lines.map(({ entry, label }) => (
        <li>
          <a href={routes.earlierAward(entry.id)}>{label}:</a> {pastAwardTitle(entry, language)}
          {/* Unlike the lines of one paper, the rows of a register differ in their years and decisions. */}
          {entry.listed &&
            ` (${entry.year}), ${entry.number}, ${formatShortDate(entry.date)}. ${oldRegisterMessages[language].place(entry.listed)}`}
          {entry.listed?.remark !== undefined && (
            <strong>. {oldRegisterMessages[language].remark(entry.listed.remark)}</strong>
          )}
        </li>
      ))}
    </ol>
  );
}

type Row = { readonly entry: EarlierAward; readonly unit?: Organisation };

function EntryTable(props: { readonly rows: readonly Row[]; readonly caption: string; readonly empty: string }) {
  const { language } = usePageContext();
  const messages = earlierAwardMessages[language];
  return (
    <DataTable
      caption={props.caption}
      captionHidden
      columns={[
        { key: "award", title: messages.fields.award },
        { key: "awardee", title: messages.awardee, labelled: true },
        { key: "state", title: messages.state, onPhone: "own-line" },
      ]}
      rows={props.rows.map(({ entry, unit }) => ({
        award: (
          <div>
            <a href={routes.earlierAward(entry.id)}>{`${pastAwardTitle(entry, language)} (${entry.year})`}</a>
            <span class="facts">{[entry.number, formatShortDate(entry.date), entry.issuer].join(", ")}</span>
          </div>
        ),
        awardee: (
          <div>
            {labelNominee({ name: entry.nominee, position: entry.namesake })}
            {unit && unit.name !== entry.nominee && <span class="facts">{unit.name}</span>}
            {unit && (entry.source ?? entry.listed) && <span class="facts">{messages.withOthers}</span>}
          </div>
        ),
        state: <EntryStateTag entry={entry} />,
      }))}
      empty={props.empty}
    />
  );
}

type UnitProps = {
  readonly unit: Organisation;
  readonly entries: readonly EarlierAward[];
  readonly form: StateOf<typeof entryForm>;
  /** The id of the entry that the form creates. */
  readonly id: string;
  /** The dossier from which the form was opened. */
  readonly nominationId: string | undefined;
};

export function UnitEntriesPage({ unit, entries, form, id, nominationId }: UnitProps) {
  const { language } = usePageContext();
  const messages = earlierAwardMessages[language];
  // A corrected award is listed once, as it stands.
  const rows = entries.filter(({ replacedBy }) => replacedBy === undefined).map((entry) => ({ entry }));
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      <PageHead title={messages.title} caption={unit.name} lead={messages.lead} />
      <h2>{messages.entered}</h2>
      <EntryTable rows={rows} caption={messages.entered} empty={messages.none} />
      <h2 id="add">{messages.add}</h2>
      <Form form={form} draftChoices>
        <input type="hidden" name="id" value={id} />
        {nominationId !== undefined && <input type="hidden" name="nomination" value={nominationId} />}
        <FormField
          form={form}
          name="who"
          more={{
            team: <FormField form={form} name="teamName" />,
            individual: (
              <>
                <FormField form={form} name="name" />
                <FormField form={form} name="namesake" />
              </>
            ),
          }}
        />
        <FormField form={form} name="award" more={{ other: <FormField form={form} name="otherAward" /> }} />
        <FormField form={form} name="year" />
        <FormField form={form} name="number" />
        <FormField form={form} name="date" />
        <FormField form={form} name="issuer" />
        <div class="acts">
          <Button>{nominationId === undefined ? messages.next : messages.addToDossier}</Button>
          {nominationId !== undefined && (
            <a href={`${routes.nominationDetails(nominationId)}?part=awards`}>{messages.backToDossier}</a>
          )}
        </div>
      </Form>
    </Layout>
  );
}

type ToConfirmProps = {
  /** The units of which the viewer is an officer. */
  readonly units: readonly Organisation[];
  /** Undefined if the viewer confirms nothing. */
  readonly waiting: { readonly items: readonly Row[]; readonly next?: string } | undefined;
  readonly isLaterPage: boolean;
};

/** Renders the entries that wait for the viewer, and links to the units that the viewer enters for. */
export function EntriesToConfirmPage({ units, waiting, isLaterPage }: ToConfirmProps) {
  const { language } = usePageContext();
  const messages = earlierAwardMessages[language];
  const title = waiting ? messages.toConfirm : messages.title;
  const empty = isLaterPage || waiting?.next !== undefined ? messages.noneOnPage : messages.nothingToConfirm;
  return (
    <Layout title={title} width="board">
      <PageHead title={title} />
      {waiting && <EntryTable rows={waiting.items} caption={title} empty={empty} />}
      <PageLinks next={waiting?.next} />
      {units.map(({ id, name }) => (
        <p class="action">
          <a href={routes.unitEarlierAwards(id)}>{messages.forUnit(name)}</a>
        </p>
      ))}
      {waiting && (
        <p class="action">
          <a href={routes.registryOrganisations()}>{messages.otherUnits}</a>
        </p>
      )}
      {waiting && (
        <p class="action">
          <a href={routes.oldAwards()}>{oldRegisterMessages[language].title}</a>
        </p>
      )}
    </Layout>
  );
}
