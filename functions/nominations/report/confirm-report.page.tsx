import { type DrawnSlot, drawnSlots } from "../../../schemas/catalogue/slots.ts";
import type { LetterPaper } from "../../../schemas/papers/letter-paper.ts";
import { Button } from "../../platform/components/button.tsx";
import { consentErrors, ConsentField } from "../../platform/components/consent.tsx";
import { ErrorSummary, HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { Consent } from "../../platform/pure/consent.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { LetterText } from "./letter-text.page.tsx";
import { reportWords } from "./report.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly unit: string;
  /** Who wrote it. */
  readonly by: string;
  readonly papers: Readonly<Record<DrawnSlot, LetterPaper>>;
  /** Digest of what is shown. */
  readonly seen: string;
  readonly standing: "done" | "open" | "sealed" | "unfinished";
  readonly changed: boolean;
  readonly consent: Consent;
};

/** Both papers in full for the head of the unit, and the choice to confirm them. */
export const ConfirmReportPage = (props: Props) => {
  const { frame, unit, by, papers, seen, standing, changed, consent } = props;
  const words = reportWords[frame.language].link;
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={frame.language} errors={consentErrors(consent, frame.language)} />
      {standing === "done" && (
        <Notice kind="done" title={words.doneTitle}>
          <p>{words.done(by)}</p>
        </Notice>
      )}
      {standing === "sealed" && (
        <Notice kind="info" title={words.sealedTitle}>
          <p>{words.sealed}</p>
        </Notice>
      )}
      {standing === "unfinished" && (
        <Notice kind="info" title={words.unfinishedTitle}>
          <p>{words.unfinished(by)}</p>
        </Notice>
      )}
      {changed && (
        <Notice kind="warning" title={words.changedTitle}>
          <p>{words.changed}</p>
        </Notice>
      )}
      <PageHead
        title={standing === "open" ? words.title : unit}
        {...(standing === "open" && { lead: words.lead(by, unit) })}
      />
      {drawnSlots.map((slot) => (
        <LetterText paper={papers[slot]} />
      ))}
      {standing === "open" && (
        <form method="post" action={pathOf(frame)} class="confirm">
          <HiddenNonce frame={frame} />
          <input type="hidden" name="seen" value={seen} />
          <p>{words.wrong(by)}</p>
          <ConsentField language={frame.language} label={words.choice} consent={consent} />
          <Button kind="agree">{words.act}</Button>
        </form>
      )}
    </Layout>
  );
};
