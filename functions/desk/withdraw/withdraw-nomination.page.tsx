import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { dossierWords } from "../../nominations/dossier.messages.ts";
import { nominationWords } from "../../nominations/follow/nomination.messages.ts";
import { withdrawWords } from "./withdraw.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  /** What stands in the way: it has ended, is between two stages, or a decision over it is signed. */
  readonly stands: "closed" | "moving" | "signed" | undefined;
};

/** What taking a nomination back means, then the act. */
export const WithdrawNominationPage = ({ frame, nomination, stands }: Props) => {
  const { language } = frame;
  const words = withdrawWords[language];
  const here = `/nominations/${nomination.id}`;
  const over = `${nomination.nominee.name} · ${awardOf(nomination.award).name[language]}`;
  if (stands !== undefined) {
    const { title, next } = words.stands[stands];
    const lead = next ?? nominationWords[language].ended[nomination.ending ?? "lapsed"];
    return (
      <Layout frame={frame} title={title}>
        <PageHead title={title} over={over} lead={lead} />
        <ButtonLink href={here}>{dossierWords[language].back}</ButtonLink>
      </Layout>
    );
  }
  const draft = nomination.state === "draft";
  const title = draft ? words.discardTitle : words.withdrawTitle;
  return (
    <Layout frame={frame} title={title}>
      <PageHead title={title} over={over} lead={draft ? words.discardLead : words.withdrawLead} />
      <ConfirmStep
        frame={frame}
        action={`${here}/withdraw`}
        act={draft ? words.discardAct : words.withdrawAct}
        kind="danger"
        back={{ href: here, label: words.keep }}
      />
    </Layout>
  );
};
