import type { RegistrySheet } from "../../../schemas/registry-sheet.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { mostTold, sheetWords } from "./sheet.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly sheet: RegistrySheet;
  /** The reason as it was typed, where it does not do. */
  readonly reason?: string;
  /** The registry has changed since the list was checked. */
  readonly stale?: boolean;
};

const counted = ["added", "corrected", "ended", "unchanged", "officers"] as const;

/** What a list will change, before it does, or has changed. */
export const WriteSheetPage = ({ frame, sheet, reason, stale = false }: Props) => {
  const { language } = frame;
  const words = sheetWords[language];
  const { counts, ending, tells } = sheet;
  const isDone = sheet.state === "counted";
  const nothing = counts.added + counts.corrected + counts.ended === 0;
  const errors = reason === undefined ? [] : [{ field: "reason", message: words.reasonWrong }];
  const title = isDone ? words.done : words.previewTitle;
  return (
    <Layout frame={frame} title={title}>
      <ErrorSummary language={language} errors={errors} />
      {stale && (
        <Notice kind="warning" title={words.staleTitle}>
          <p>{words.staleNext}</p>
        </Notice>
      )}
      <PageHead title={title} lead={isDone ? words.doneNext : words.previewLead} />
      <SummaryList
        rows={[
          ...counted.map((one) => ({ label: words.counts[one], value: counts[one] })),
          ...(ending.length > 0 ? [{ label: words.ending, value: endingOf(sheet, language) }] : []),
        ]}
      />
      {counts.officers > 0 && <p>{tells ? words.tells : words.silent(mostTold)}</p>}
      {nothing && <p>{words.unchanged}</p>}
      {isDone || nothing || stale ? (
        <div class="acts">
          <ButtonLink href={isDone ? "/registry/organisations" : "/registry/sheet"}>
            {isDone ? words.back : words.again}
          </ButtonLink>
        </div>
      ) : (
        <ConfirmStep
          frame={frame}
          action={pathOf(frame)}
          act={words.write}
          back={{ href: "/registry/sheet", label: words.again }}
        >
          <TextField
            language={language}
            name="reason"
            label={words.reason}
            hint={words.reasonHint}
            value={reason}
            errors={errors}
            maxlength={500}
          />
        </ConfirmStep>
      )}
    </Layout>
  );
};

const endingOf = ({ ending, counts }: RegistrySheet, language: Frame["language"]): string => {
  const more = counts.ended - ending.length;
  return [...ending, ...(more > 0 ? [sheetWords[language].more(more)] : [])].join("\n");
};

/** While a long list is written. */
export const WritingSheetPage = ({
  frame,
  written,
}: Pick<Props, "frame"> & { readonly written: number }) => {
  const words = sheetWords[frame.language];
  return (
    <Layout frame={frame} title={words.writing}>
      <PageHead title={words.writing} lead={words.writingNext(Math.floor(written * 100))} />
      <p>
        <a href={pathOf(frame)}>{words.look}</a>
      </p>
    </Layout>
  );
};
