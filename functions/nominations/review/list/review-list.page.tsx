import { getAward } from "../../../../schemas/catalogue/awards.ts";
import { getStageRule } from "../../../../schemas/catalogue/stages.ts";
import { Button, ButtonLink } from "../../../platform/components/forms/button.tsx";
import { CheckboxGroup } from "../../../platform/components/forms/choices.tsx";
import { Layout, PageHead } from "../../../platform/components/layout.tsx";
import { Notice } from "../../../platform/components/notice.tsx";
import { SummaryList } from "../../../platform/components/summary-list.tsx";
import { Beside } from "../../../platform/components/documents/viewer.tsx";
import { usePageContext } from "../../../platform/components/use-page-context.ts";
import { Form, FormField, FormProblems } from "../../../platform/forms/form.page.tsx";
import type { StateOf } from "../../../platform/forms/form.rules.ts";
import { toLocalDate, formatLongDate } from "../../../../schemas/values/dates.ts";
import { pagePathname } from "../../../platform/pure/page-context.ts";
import { reviewListMessages } from "./review-list.messages.ts";
import type { ListReviewContent } from "../review-content.rules.ts";
import { nextStageTitle } from "../review.rules.ts";
import { reviewMessages } from "../review.messages.ts";
import { pendingDueDate, pendingReviewsUrl, buildReviewPath } from "../../stages/waiting.rules.ts";
import { pendingReviewMessages } from "../../stages/waiting.messages.ts";
import {
  MissingSubmissionNotice,
  AnswerRecordedNotice,
} from "../../dossier/view/dossier-parts.page.tsx";
import { DocumentFolds, SubmissionFold } from "../../dossier/view/dossier-reading.page.tsx";
import { lacksSubmission } from "../../../../schemas/submissions/unsubmitted.ts";
import type { listReviewForm } from "../review-form.rules.ts";
import { labelNominee } from "../../../../schemas/rules/registry/namesakes.rules.ts";

type Props = {
  readonly content: ListReviewContent;
  /** The review whose stage and due date stand for the list. */
  readonly first: ListReviewContent["pendingReviews"][number];
  /** After a request ran out of time, the people not yet approved are ticked. */
  readonly form: StateOf<typeof listReviewForm>;
  /** Ids of the nominations that could not be approved. */
  readonly refused?: readonly string[];
  /** True when the server, not the reviewer, ticked the people. */
  readonly asksConsent: boolean;
  /** URL of the answer recorded just before this page. */
  readonly done?: string | undefined;
};

/** Renders a people list on which nobody waits for the reviewer any more. */
export const ListAnsweredPage = ({ content }: Pick<Props, "content">) => {
  const pageContext = usePageContext();
  const messages = reviewListMessages[pageContext.language];
  return (
    <Layout title={messages.none}>
      <PageHead title={messages.none} caption={content.ownerName} lead={messages.noneLead} />
      <div class="acts">
        <ButtonLink href={pendingReviewsUrl(pageContext)}>
          {pendingReviewMessages[pageContext.language].back}
        </ButtonLink>
      </div>
    </Layout>
  );
};

/** Renders the bulk review of a people list: its shared documents beside one approval. */
export const ReviewListPage = (props: Props) => {
  const { language } = usePageContext();
  const { content, first, form } = props;
  const messages = reviewMessages[language];
  const title = reviewListMessages[language].waiting(content.pendingReviews.length);
  const { ownerName, reviewer } = content;
  return (
    <Layout title={title} width="board" script="viewer">
      <FormProblems form={form} />
      <PartialResult {...props} />
      <AnswerRecordedNotice done={props.done} />
      <PageHead
        title={title}
        caption={getStageRule(first.stage.stage).title[language]}
        lead={messages.asks(ownerName, reviewer.body, reviewer.name)}
      />
      <Beside documents={<ListSummary {...props} />} title={messages.answer}>
        <ApprovalForm {...props} />
      </Beside>
    </Layout>
  );
};

const PartialResult = ({ content, form, refused }: Props) => {
  const { language } = usePageContext();
  if (!refused) return null;
  const ticked = form.input.getAll("approve");
  const messages = reviewListMessages[language];
  const names = content.pendingReviews.flatMap(({ nomination: { id, nominee } }) =>
    refused.includes(id) ? [labelNominee(nominee)] : [],
  );
  return (
    <>
      {names.length > 0 && (
        <Notice kind="warning" title={messages.refused(names.length)}>
          <p>{messages.refusedNext(names.join("; "))}</p>
        </Notice>
      )}
      {ticked.length > 0 && (
        <Notice kind="info" title={messages.goOn(content.answeredCount, ticked.length)}>
          <p>{messages.goOnNext}</p>
        </Notice>
      )}
    </>
  );
};

const ListSummary = ({ content, first }: Props) => {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = reviewMessages[language];
  const nominations = content.pendingReviews.map(({ nomination }) => nomination);
  const bySubmission = new Map(
    nominations.flatMap((one) =>
      one.provinceSubmission ? [[one.provinceSubmission.id, one] as const] : [],
    ),
  );
  return (
    <>
      <SummaryList
        rows={[
          {
            label: messages.due,
            value: <strong>{formatLongDate(toLocalDate(pendingDueDate(first)), language)}</strong>,
          },
          { label: messages.award, value: getAward(content.award).name[language] },
          { label: messages.season, value: content.seasonName },
        ]}
      />
      <section aria-labelledby="papers">
        <h2 id="papers">{reviewListMessages[language].papers}</h2>
        {[...bySubmission.values()].map((nomination) => (
          <SubmissionFold
            nomination={nomination}
            at={`${pendingReviewsUrl(pageContext)}/${buildReviewPath(nomination)}/files`}
          />
        ))}
        <MissingSubmissionNotice awardees={nominations.filter(lacksSubmission)} />
        <DocumentFolds files={content.documents} at={`${pagePathname(pageContext)}/all/files`} />
      </section>
    </>
  );
};

const ApprovalForm = ({ content, first, form, asksConsent }: Props) => {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = reviewListMessages[language];
  const ticked = form.input.getAll("approve");
  const pendingListUrl = pendingReviewsUrl(pageContext);
  return (
    <Form form={form} draftChoices>
      <p>
        <a href={ticked.length === 0 ? `${pagePathname(pageContext)}?ticked=all` : "#agree"}>
          {ticked.length === 0 ? messages.tickAll : messages.toButton}
        </a>
      </p>
      <CheckboxGroup
        {...form.fields.approve.control}
        errors={form.errors}
        name="approve"
        values={ticked}
        options={content.pendingReviews.map(({ nomination }) => ({
          value: nomination.id,
          label: nomination.nominee.name,
          hint: (
            <>
              {nomination.nominee.position} · {excerpt(nomination.achievements)}
              <br />
              <a href={`${pendingListUrl}/${buildReviewPath(nomination)}`} target="_blank">
                {messages.dossier}
              </a>
            </>
          ),
        }))}
      />
      <FormField form={form} name="score" />
      <p id="agree">
        {messages.then(nextStageTitle(first.nomination, first.stage.stage, language) ?? "")}
      </p>
      {asksConsent && <FormField form={form} name="consent" />}
      <div class="send">
        <Button kind="agree">{messages.act}</Button>
      </div>
    </Form>
  );
};

/** Truncates a text for the list; the dossier has all of it. */
const excerpt = (text: string) => (text.length > 160 ? `${text.slice(0, 150).trimEnd()}…` : text);
