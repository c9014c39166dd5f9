import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { Merger } from "../../../schemas/rules/merger.rules.ts";
import { mergeWords } from "./merge.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly merges: Merger;
  /** One of the alliances votes, so that a second person has to agree. */
  readonly votes: boolean;
  readonly reason: string;
  /** Tells one showing of the form from the next. */
  readonly shown: string;
  readonly problem?: "alone" | "reason";
};

/** A merger that is still to come, and the way to take it back. */
export const UndoMergerPage = ({ frame, merges, votes, reason, shown, problem }: Props) => {
  const { language } = frame;
  const words = mergeWords[language];
  const { preview, undo } = words;
  const errors = problem === "reason" ? [{ field: "reason", message: undo.reasonWrong }] : [];
  const { heir, before } = merges;
  return (
    <Layout frame={frame} title={undo.title}>
      <ErrorSummary language={language} errors={errors} />
      {problem === "alone" && (
        <Notice kind="problem" title={preview.alone}>
          <p>{preview.aloneNext}</p>
        </Notice>
      )}
      <PageHead title={undo.title} lead={undo.lead} />
      <SummaryList
        rows={[
          { label: preview.before, value: before.join("\n") },
          { label: preview.after, value: `${heir.name}, ${heir.province}` },
          { label: preview.from, value: longDate(heir.from, language) },
        ]}
      />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={votes ? undo.propose : undo.act}
        kind="danger"
        back={{ href: "/registry/mergers/new", label: words.title }}
      >
        <input type="hidden" name="shown" value={shown} />
        <TextField
          language={language}
          name="reason"
          label={words.reason}
          hint={undo.reasonHint}
          value={reason}
          errors={errors}
          maxlength={500}
        />
        {votes && <p>{preview.second}</p>}
      </ConfirmStep>
    </Layout>
  );
};
