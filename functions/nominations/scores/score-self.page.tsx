import type { Nomination } from "../../../schemas/nomination.ts";
import type { Scale } from "../../../schemas/scale.ts";
import { Button } from "../../platform/components/button.tsx";
import {
  ErrorSummary,
  HiddenNonce,
  TextArea,
  TextField,
} from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { ReturnedFor } from "../dossier-parts.page.tsx";
import { CriterionFields } from "../scores.page.tsx";
import { dossierWords } from "../dossier.messages.ts";
import { longest, type ScoreError } from "./scores.rules.ts";
import { scoreErrorSentence, scoreWords } from "./scores.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly scale: Scale;
  /** What was posted, if it comes back. */
  readonly typed?: URLSearchParams;
  readonly errors?: readonly ScoreError[];
  /** The scale was changed while somebody scored by it. */
  readonly changed?: boolean;
};

/** A unit's own points, criterion by criterion. */
export const ScoreSelfPage = (props: Props) => {
  const { frame, nomination, scale, typed, errors = [], changed = false } = props;
  const { language } = frame;
  const words = scoreWords[language];
  const shared = {
    language,
    errors: errors.map((error) => ({
      field: error.field,
      message: scoreErrorSentence(error, language),
    })),
  };
  const reasons = nomination.returnReasons.flatMap(({ slot, reason }) =>
    slot === "score-sheet" ? [reason] : [],
  );
  const known = new Map(
    nomination.scoreSheet?.lines.map(({ criterion, self }) => [criterion.id, self]),
  );
  const valueOf = (part: "evidence" | "points" | "reached", id: string) =>
    typed?.get(`${part}-${id}`) ?? String(known.get(id)?.[part] ?? "");
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary {...shared} />
      {changed ? (
        <Notice kind="warning" title={words.changed}>
          <p>{words.changedNext}</p>
        </Notice>
      ) : (
        errors.length > 0 && <Notice kind="done" title={words.kept} />
      )}
      <PageHead title={words.title} over={nomination.nominee.name} lead={words.lead} />
      {nomination.state === "returned" && <ReturnedFor language={language} reasons={reasons} />}
      <form method="post" action={pathOf(frame)}>
        <HiddenNonce frame={frame} />
        {scale.criteria.map((criterion, at) => (
          <CriterionFields language={language} criterion={criterion} number={at + 1}>
            <TextField
              {...shared}
              name={`reached-${criterion.id}`}
              label={words.reached(criterion.unit)}
              value={valueOf("reached", criterion.id)}
              maxlength={longest.reached}
              optional
            />
            <TextField
              {...shared}
              name={`points-${criterion.id}`}
              label={words.ownPoints}
              value={valueOf("points", criterion.id)}
              inputmode="numeric"
              maxlength={3}
              width="short"
            />
            <TextArea
              {...shared}
              name={`evidence-${criterion.id}`}
              label={words.evidence}
              hint={at === 0 ? words.evidenceHint : undefined}
              value={valueOf("evidence", criterion.id)}
              rows={2}
              optional
            />
          </CriterionFields>
        ))}
        <div class="acts">
          <Button>{words.save}</Button>
          <a href={`/nominations/${nomination.id}`}>{dossierWords[language].back}</a>
        </div>
      </form>
    </Layout>
  );
};
