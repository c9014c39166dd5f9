import type { UnsubmittedNomination } from "../../../schemas/submissions/unsubmitted.ts";
import type { Organisation, Season } from "../../../schemas/registry/registry.ts";
import type { ProvinceSubmission } from "../../../schemas/submissions/province-submission.ts";
import { formatShortDate } from "../../../schemas/values/dates.ts";
import { Button } from "../../platform/components/forms/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { PageLinks } from "../../platform/components/page-links.tsx";
import { type Task, TaskList } from "../../platform/components/task-list.tsx";
import { usePageContext } from "../../platform/components/use-page-context.ts";
import { Form, FormFields, FormProblems } from "../../platform/forms/form.page.tsx";
import type { StateOf } from "../../platform/forms/form.rules.ts";
import { type PageContext, pagePathname } from "../../platform/pure/page-context.ts";
import { formatSubmissionNumber } from "../dossier/province-submission.rules.ts";
import { submissionFactMessages } from "../dossier/submission-facts.messages.ts";
import type { prepareForm } from "./submission-forms.rules.ts";
import { submissionMessages } from "./submission.messages.ts";

/** An alliance's appraised dossiers of one season that no submission lists. */
export type AwaitingGroup = {
  readonly alliance: Organisation;
  readonly season: Season;
  readonly awaiting: readonly UnsubmittedNomination[];
  /** The season's submission that is drawn but not yet sent. */
  readonly draft: ProvinceSubmission | undefined;
  /** The season's issued submissions, oldest first. */
  readonly earlier: readonly ProvinceSubmission[];
};

type Preparing = { readonly group: AwaitingGroup; readonly form: StateOf<typeof prepareForm> };

type Props = {
  readonly pageContext: PageContext;
  readonly groups: readonly AwaitingGroup[];
  readonly submissions: readonly ProvinceSubmission[];
  readonly preparing?: Preparing;
  /** The cursor of the dossiers that did not fit on this page. */
  readonly next: string | undefined;
  readonly backUrl: string;
};

export const SubmissionsPage = ({
  pageContext,
  groups,
  submissions,
  preparing,
  next,
  backUrl,
}: Props) => {
  const { language } = pageContext;
  const messages = submissionMessages[language];
  const { title, name } = submissionFactMessages[language];
  const toTask = ({ id, number, date, entries, state }: ProvinceSubmission): Task => ({
    title: name(formatSubmissionNumber(number), formatShortDate(date)),
    href: `${pagePathname(pageContext)}/${id}`,
    hint: messages.dossiers(entries.length),
    state: state === "issued" ? "done" : "missing",
    stateLabel: state === "issued" ? messages.states.sent : messages.states.unfinished,
  });
  const others = groups
    .filter((group) => group !== preparing?.group && !group.draft)
    .map((group): Task => ({
      title: group.season.name,
      href: groupUrl(pageContext, group),
      hint: `${group.alliance.name} · ${messages.dossiers(group.awaiting.length)}`,
      state: "missing",
      stateLabel: messages.states.waiting,
    }));
  const section = (heading: string, items: readonly Task[]) =>
    items.length > 0 && (
      <>
        <h2>{heading}</h2>
        <TaskList items={items} />
      </>
    );
  return (
    <Layout pageContext={pageContext} title={title}>
      {preparing && <FormProblems form={preparing.form} />}
      <PageHead title={title} lead={messages.lead} />
      {groups.length === 0 && (
        <Notice kind="info" title={messages.nothing}>
          <p>{messages.nothingNext}</p>
        </Notice>
      )}
      {section(
        messages.unfinished,
        submissions.filter(({ state }) => state !== "issued").map(toTask),
      )}
      {preparing && <PrepareForm {...preparing} />}
      {section(messages.others, others)}
      <PageLinks next={next} />
      {section(messages.sent, submissions.filter(({ state }) => state === "issued").map(toTask))}
      <p>
        <a href={backUrl}>{messages.backToReviews}</a>
      </p>
    </Layout>
  );
};

function groupUrl(pageContext: PageContext, { alliance, season }: AwaitingGroup): string {
  const after = new URLSearchParams(pageContext.path.split("?")[1]).get("after");
  const query = new URLSearchParams({
    alliance: alliance.id,
    season: season.id,
    ...(after !== null && { after }),
  });
  return `${pagePathname(pageContext)}?${query.toString()}`;
}

const PrepareForm = ({ group, form }: Preparing & {}) => {
  const pageContext = usePageContext();
  const messages = submissionMessages[pageContext.language].prepare;
  const heading = group.earlier.length > 0 ? messages.supplement : messages.title;
  return (
    <section aria-labelledby="prepare">
      <h2 id="prepare">{heading(group.season.name)}</h2>
      <p class="hint">{group.alliance.name}</p>
      {group.draft && <p>{messages.replaces}</p>}
      <Form form={form} action={groupUrl(pageContext, group)}>
        <FormFields form={form} />
        <div class="acts">
          <Button>{messages.act}</Button>
        </div>
      </Form>
    </section>
  );
};
