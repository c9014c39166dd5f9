import { TableNotes } from "#functions/platform/components/documents/spreadsheet.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { TypedTexts } from "#functions/platform/components/forms/kept-input.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { findViewerSeat } from "#functions/platform/pure/permissions.ts";
import { blocsPath } from "#functions/votes/session/bloc-paths.rules.ts";
import type { RegistryImport } from "#schemas/registry/registry-sheet.ts";
import { routes } from "#schemas/routes/routes.ts";
import { maxOfficersNotified, sheetMessages } from "../sheet.messages.ts";
import { commitSheetForm } from "./commit-form.rules.ts";
import { type ImportLinePage, ImportLines } from "./import-lines.page.tsx";

type Props = {
  readonly sheet: RegistryImport;
  readonly lines: ImportLinePage;
  /** The posted form, if it is invalid. */
  readonly form?: FormState;
  /** True if the registry has changed since the spreadsheet was validated. */
  readonly stale?: boolean;
};

const countKeys = ["added", "corrected", "ended", "unchanged", "officers"] as const;

/** Renders the summary of a spreadsheet import, before or after it is committed. */
export function CommitSheetPage({ sheet, lines, form: posted, stale = false }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const form = posted ?? commitSheetForm(language).blank();
  const messages = sheetMessages[language];
  const { counts, ending, tells, withoutOfficer = 0, blocs = [] } = sheet;
  const { addedNames = [], withoutOfficerNames = [] } = sheet;
  const listNames = (names: readonly string[], count: number): readonly string[] =>
    count > names.length ? [...names, messages.more(count - names.length)] : names;
  const [firstBloc] = blocs;
  const isDone = sheet.state === "counted";
  const hasNoChanges = counts.added + counts.corrected + counts.ended + blocs.length === 0;
  const title = isDone ? messages.done : messages.previewTitle;
  return (
    <Layout title={title}>
      <FormProblems form={form} />
      {stale && (
        <Notice kind="warning" title={messages.staleTitle}>
          <p>{messages.staleNext}</p>
          <TypedTexts form={pageContext.postedForm} />
        </Notice>
      )}
      <PageHead title={title} lead={isDone ? messages.doneNext : messages.previewLead} />
      <TableNotes notes={sheet.notes} />
      <SummaryList
        rows={[
          ...countKeys.map((key) => ({ label: messages.counts[key], value: counts[key] })),
          ...(addedNames.length > 0
            ? [
                {
                  label: messages.addedNames,
                  value: listNames(addedNames, counts.added).join("\n"),
                },
              ]
            : []),
          ...(ending.length > 0 ? [{ label: messages.ending, value: listNames(ending, counts.ended).join("\n") }] : []),
        ]}
      />
      <ImportLines {...lines} />
      {withoutOfficer > 0 && (
        <Notice kind="warning" title={messages.withoutOfficer(withoutOfficer)}>
          {withoutOfficerNames.length > 0 && <p>{listNames(withoutOfficerNames, withoutOfficer).join("; ")}</p>}
          <p>{messages.withoutOfficerNext}</p>
        </Notice>
      )}
      {firstBloc && (
        <>
          <h2>{messages.blocs(firstBloc.year)}</h2>
          <SummaryList
            rows={blocs.map(({ name, members, leader }) => ({
              label: name,
              value: members === 0 ? messages.dissolved : messages.bloc(members, leader),
            }))}
          />
          {isDone && findViewerSeat(pageContext.viewer, ["reviewer"], firstBloc.allianceId) && (
            <p class="action">
              <a href={blocsPath(firstBloc)}>{messages.seeBlocs}</a>
            </p>
          )}
        </>
      )}
      {counts.officers > 0 && (
        <p>{tells ? messages.officersNotified : messages.officersNotNotified(maxOfficersNotified)}</p>
      )}
      {hasNoChanges && <p>{messages.unchanged}</p>}
      {isDone || hasNoChanges || stale ? (
        <div class="acts">
          <ButtonLink href={isDone ? routes.registryOrganisations() : routes.registryUpload()}>
            {isDone ? messages.back : messages.again}
          </ButtonLink>
        </div>
      ) : (
        <ConfirmStep
          action={pagePathname(pageContext)}
          submitLabel={messages.write}
          back={{ href: routes.registryUpload(), label: messages.again }}
        >
          <FormFields form={form} />
        </ConfirmStep>
      )}
    </Layout>
  );
}

/** Renders the progress of a long spreadsheet import. */
export function SheetProgressPage({ progress }: { readonly progress: number }) {
  const pageContext = usePageContext();
  const messages = sheetMessages[pageContext.language];
  return (
    <Layout title={messages.writing}>
      <PageHead title={messages.writing} lead={messages.writingNext(Math.floor(progress * 100))} />
      <p class="action">
        <a href={pagePathname(pageContext)}>{messages.checkProgress}</a>
      </p>
    </Layout>
  );
}
