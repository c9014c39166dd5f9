import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { ErrorSummary, HiddenNonce, SelectField } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SpreadsheetField, WrongCells } from "../../platform/components/spreadsheet.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { spreadsheetWords } from "../../platform/messages/spreadsheet.messages.ts";
import type { Obstacle } from "../start/eligibility.rules.ts";
import { obstacleSentence, startWords } from "../start/start.messages.ts";
import { bySheetWords, personProblemSentence } from "./by-sheet.messages.ts";
import type { Purpose, WrongCell } from "./check-people.rules.ts";

type Props = Purpose & {
  readonly frame: Frame;
  /** For which the visitor may nominate; the choice is shown only when there is one. */
  readonly owners: readonly Organisation[];
  readonly obstacles: readonly Obstacle[];
  /** Why the file that was sent says nothing. */
  readonly problem?:
    | keyof (typeof spreadsheetWords)["vi"]["unread"]
    | keyof (typeof bySheetWords)["vi"]["unread"];
  readonly wrong?: readonly WrongCell[];
};

/** Gives an empty sheet, takes it back with people, and names every cell that is wrong. */
export const TakePeoplePage = (props: Props) => {
  const { frame, season, award, obstacles, wrong = [] } = props;
  const { language } = frame;
  const words = bySheetWords[language];
  const unread = { ...spreadsheetWords[language].unread, ...words.unread };
  const errors =
    props.problem === undefined ? [] : [{ field: "file", message: unread[props.problem] }];
  return (
    <Layout frame={frame} title={words.title} width={wrong.length > 0 ? "board" : "reading"}>
      <ErrorSummary language={language} errors={errors} />
      {wrong.length > 0 && (
        <WrongCells
          language={language}
          wrong={wrong.map(({ cell, found, problem }) => ({
            cell,
            found,
            right: personProblemSentence(problem, language),
          }))}
        />
      )}
      <PageHead
        title={words.title}
        over={`${awardOf(award).name[language]} · ${season.name}`}
        lead={words.lead}
      />
      {obstacles.length > 0 ? (
        <Notice kind="problem" title={words.cannot}>
          {obstacles.map((obstacle) => (
            <p>{obstacleSentence(obstacle, language)}</p>
          ))}
        </Notice>
      ) : (
        <Sending {...props} errors={errors} />
      )}
      <p>
        <a href="/nominations/new">{words.back}</a>
      </p>
    </Layout>
  );
};

type Errors = { readonly errors: readonly { readonly field: string; readonly message: string }[] };

const Sending = ({ frame, season, award, owner, owners, errors }: Props & Errors) => {
  const { language } = frame;
  const words = bySheetWords[language];
  return (
    <>
      <section aria-labelledby="download">
        <h2 id="download">{words.download}</h2>
        <p>
          <ButtonLink kind="secondary" href="/nominations/lists/sheet.xlsx">
            {words.get}
          </ButtonLink>
        </p>
      </section>
      <section aria-labelledby="upload">
        <h2 id="upload">{words.upload}</h2>
        <p>{words.uploadLead}</p>
        <form method="post" enctype="multipart/form-data" action={frame.path}>
          <HiddenNonce frame={frame} />
          <input type="hidden" name="season" value={season.id} />
          <input type="hidden" name="award" value={award} />
          {owners.length > 1 && (
            <SelectField
              language={language}
              name="organisation"
              label={startWords[language].organisation}
              options={owners.map((one) => ({ value: one.id, label: one.name }))}
              value={owner.id}
            />
          )}
          <SpreadsheetField language={language} errors={errors} />
          <div class="acts">
            <Button>{spreadsheetWords[language].send}</Button>
          </div>
        </form>
      </section>
    </>
  );
};
