import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { RegulationFacts, RehearsedResults } from "../rehearsal.page.tsx";
import type { Rehearsal } from "../rehearsal.rules.ts";
import { regulateWords } from "./regulate.messages.ts";
import type { RegulationForm } from "./regulation-form.rules.ts";

type Props = {
  readonly frame: Frame;
  readonly regulation: VoteRegulation;
  readonly rehearsal: Rehearsal;
  readonly form: RegulationForm;
  /** Names this showing of the form. */
  readonly shown: string;
  /** There is no second person who could agree. */
  readonly alone: boolean;
};

/** What a regulation would have changed, before it is proposed. */
export const RehearseRegulationPage = (props: Props) => {
  const { frame, regulation, rehearsal, form, alone } = props;
  const { language } = frame;
  const words = regulateWords[language];
  return (
    <Layout frame={frame} title={words.rehearsal.title}>
      {alone && (
        <Notice kind="problem" title={words.alone}>
          <p>{words.aloneNext}</p>
        </Notice>
      )}
      <PageHead title={words.rehearsal.title} lead={words.rehearsal.lead} />
      <RehearsedResults
        language={language}
        rehearsal={rehearsal}
        more={
          <ConfirmStep
            frame={frame}
            action={pathOf(frame)}
            act={words.rehearsal.more}
            kind="secondary"
            values={{ ...form, after: rehearsal.next ?? "" }}
          />
        }
      />
      <h2>{words.rehearsal.wanted}</h2>
      <RegulationFacts language={language} regulation={regulation} />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.propose}
        preview={{ step: "propose", edit: words.edit }}
        values={{ ...form, shown: props.shown }}
      >
        <p>{words.second}</p>
      </ConfirmStep>
    </Layout>
  );
};
