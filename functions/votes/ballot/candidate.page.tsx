import type { AcceptedFile, DossierVersion } from "../../../schemas/dossier.ts";
import type { Pledge } from "../../../schemas/pledge.ts";
import type { ScoreSheet } from "../../../schemas/scores.ts";
import type { Candidate, EarlierAwards } from "../../../schemas/session.ts";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { Consulted } from "../../nominations/ask/offices.rules.ts";
import type { AnsweredObjection } from "../../nominations/objections/objections.rules.ts";
import { awardTitle, historySentence } from "../../nominations/past-awards.rules.ts";
import { PledgeFacts } from "../../campaigns/pledge-facts.page.tsx";
import { pledgeWords } from "../../campaigns/pledge.messages.ts";
import { ConsultedOffices, PublicObjections } from "../../nominations/questions.page.tsx";
import { ScoreTable } from "../../nominations/scores.page.tsx";
import { scoreWords } from "../../nominations/scores/scores.messages.ts";
import { writtenRow } from "../../nominations/confirm/writing.messages.ts";
import { ballotWords } from "./ballot.messages.ts";
import { DossierFiles } from "../../nominations/dossier-parts.page.tsx";

type Props = {
  readonly frame: Frame;
  readonly candidate: Candidate;
  readonly dossier: DossierVersion | undefined;
  readonly files: readonly AcceptedFile[];
  readonly history: EarlierAwards;
  /** What its unit pledged for the year. */
  readonly pledge: Pledge | undefined;
  /** What other offices were asked about it, until now. */
  readonly consulted: readonly Consulted[];
  /** What the public had against it, answered by the desk. */
  readonly objections: readonly AnsweredObjection[];
  /** By the scale of its cluster, if it has one. */
  readonly scores: Pick<ScoreSheet, "check" | "lines"> | undefined;
};

/** A nominee's dossier as a voter reads it: the version that the list was fixed with. */
export const CandidatePage = (props: Props) => {
  const { frame, candidate, dossier, files, history, scores, pledge, consulted } = props;
  const { language } = frame;
  const words = ballotWords[language].candidate;
  const { name, award, organisationName, province, appraisedScore } = candidate;
  return (
    <Layout frame={frame} title={name}>
      <PageHead title={name} over={awardTitle(award, language)} />
      <SummaryList
        rows={[
          { label: words.award, value: awardTitle(award, language) },
          { label: words.unit, value: organisationName },
          { label: words.province, value: province },
          ...(appraisedScore === undefined
            ? []
            : [{ label: words.score, value: `${appraisedScore}/100` }]),
          { label: words.history, value: historySentence(history, language) },
          { label: words.achievements, value: orElse(dossier?.achievements, words.empty) },
          { label: words.earlier, value: orElse(dossier?.earlierAwards, words.empty) },
          ...writtenRow(dossier, language),
        ]}
      />
      {pledge && (
        <>
          <h2>{pledgeWords[language].title}</h2>
          <PledgeFacts language={language} pledge={pledge} lines={scores?.lines} />
        </>
      )}
      {scores && (
        <>
          <h2>{scoreWords[language].tableTitle}</h2>
          <ScoreTable language={language} sheet={scores} />
        </>
      )}
      <ConsultedOffices language={language} consulted={consulted} />
      <PublicObjections language={language} objections={props.objections} />
      <h2>{words.files}</h2>
      {files.length === 0 ? (
        <p>{words.noFiles}</p>
      ) : (
        <DossierFiles language={language} files={files} at={`${pathOf(frame)}/files`} />
      )}
      <p class="hint">{ballotWords[language].back}</p>
    </Layout>
  );
};

const orElse = (text: string | undefined, empty: string) =>
  text === undefined || text === "" ? empty : text;
