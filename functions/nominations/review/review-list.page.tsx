import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { stageOf } from "../../../schemas/catalogue/stages.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { CheckboxGroup } from "../../platform/components/choices.tsx";
import { consentErrors, ConsentField } from "../../platform/components/consent.tsx";
import { ErrorSummary, HiddenNonce, TextField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import type { Consent } from "../../platform/pure/consent.ts";
import { dayOf, longDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { reviewListWords } from "./review-list.messages.ts";
import type { ReviewListMatter } from "./matter.rules.ts";
import { nextStage, takesScore } from "./review.rules.ts";
import { reviewWords } from "./review.messages.ts";
import { dueOf, listAbove, placeOfReview } from "../waiting/waiting.rules.ts";
import { waitingWords } from "../waiting/waiting.messages.ts";
import { DossierFiles, Recorded } from "../dossier-parts.page.tsx";

type Props = {
  readonly frame: Frame;
  readonly matter: ReviewListMatter;
  /** Whom the reader approves; after a click that was cut off, who is left of them. */
  readonly ticked: readonly string[];
  /** Who could not be approved just now. */
  readonly refused?: readonly string[];
  readonly problem?: "nobody" | "score";
  readonly score?: string;
  /** Asked for when the server, not the reviewer, has ticked the people. */
  readonly consent: Consent;
  /** Where the answer before this list is shown. */
  readonly done?: string | undefined;
};

/** Many people of one list: who asks, the papers for all, and one answer for those who are ticked. */
export const ReviewListPage = (props: Props) => {
  const { frame, matter } = props;
  const { language } = frame;
  const words = reviewListWords[language];
  const [first] = matter.works;
  if (!first) {
    return (
      <Layout frame={frame} title={words.none}>
        <PageHead title={words.none} over={matter.ownerName} lead={words.noneLead} />
        <div class="acts">
          <ButtonLink href={listAbove(frame)}>{waitingWords[language].back}</ButtonLink>
        </div>
      </Layout>
    );
  }
  const title = words.waiting(matter.works.length);
  const { ownerName, reviewer } = matter;
  return (
    <Layout frame={frame} title={title}>
      <ErrorSummary language={language} errors={errorsOf(props)} />
      <Outcome {...props} />
      <Recorded language={language} done={props.done} />
      <PageHead
        title={title}
        over={stageOf(first.stage.stage).title[language]}
        lead={reviewWords[language].asks(ownerName, reviewer.body, reviewer.name)}
      />
      <Facts {...props} first={first} />
      <People {...props} first={first} />
    </Layout>
  );
};

const errorsOf = ({ frame: { language }, problem, consent }: Props) => [
  ...(problem === "nobody"
    ? [{ field: "approve", message: reviewListWords[language].nobody }]
    : []),
  ...(problem === "score" ? [{ field: "score", message: reviewWords[language].errors.score }] : []),
  ...consentErrors(consent, language),
];

const Outcome = ({ frame, matter, ticked, refused }: Props) => {
  if (!refused) return null;
  const words = reviewListWords[frame.language];
  const names = matter.works.flatMap(({ nomination: { id, nominee } }) =>
    refused.includes(id) ? [nominee.name] : [],
  );
  return (
    <>
      {names.length > 0 && (
        <Notice kind="warning" title={words.refused(names.length)}>
          <p>{words.refusedNext(names.join("; "))}</p>
        </Notice>
      )}
      {ticked.length > 0 && (
        <Notice kind="info" title={words.goOn(matter.answered, ticked.length)}>
          <p>{words.goOnNext}</p>
        </Notice>
      )}
    </>
  );
};

type Part = Props & { readonly first: ReviewListMatter["works"][number] };

const Facts = ({ frame, matter, first }: Part) => {
  const { language } = frame;
  const words = reviewWords[language];
  return (
    <>
      <SummaryList
        rows={[
          {
            label: words.due,
            value: <strong>{longDate(dayOf(dueOf(first)), language)}</strong>,
          },
          { label: words.award, value: awardOf(matter.award).name[language] },
          { label: words.season, value: matter.seasonName },
        ]}
      />
      <section aria-labelledby="papers">
        <h2 id="papers">{reviewListWords[language].papers}</h2>
        <DossierFiles language={language} files={matter.papers} at={`${pathOf(frame)}/all/files`} />
      </section>
    </>
  );
};

const People = (props: Part) => {
  const { frame, matter, ticked, first, score } = props;
  const { language } = frame;
  const words = reviewListWords[language];
  const fields = { language, errors: errorsOf(props) };
  const all = listAbove(frame);
  return (
    <form method="post" action={pathOf(frame)}>
      <HiddenNonce frame={frame} />
      <p>
        <a href={ticked.length === 0 ? `${pathOf(frame)}?ticked=all` : "#agree"}>
          {ticked.length === 0 ? words.tickAll : words.toButton}
        </a>
      </p>
      <CheckboxGroup
        {...fields}
        name="approve"
        label={words.people}
        hint={words.peopleHint}
        values={ticked}
        options={matter.works.map(({ nomination }) => ({
          value: nomination.id,
          label: nomination.nominee.name,
          hint: (
            <>
              {nomination.nominee.position} · {beginningOf(nomination.achievements)}
              <br />
              <a href={`${all}/${placeOfReview(nomination)}`}>{words.dossier}</a>
            </>
          ),
        }))}
      />
      {takesScore(first.stage.stage) && (
        <TextField
          {...fields}
          name="score"
          label={reviewWords[language].approve.score}
          hint={reviewWords[language].approve.scoreHint}
          value={score}
          inputmode="numeric"
          maxlength={3}
          width="short"
        />
      )}
      <p id="agree">{words.then(nextStage(first.nomination, first.stage.stage, language) ?? "")}</p>
      <ConsentField language={language} label={words.choice} consent={props.consent} />
      <div class="acts">
        <Button kind="agree">{words.act}</Button>
      </div>
    </form>
  );
};

/** The dossier has the rest. */
const beginningOf = (text: string) =>
  text.length > 160 ? `${text.slice(0, 150).trimEnd()}…` : text;
