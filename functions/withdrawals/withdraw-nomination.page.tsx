import { dossierMessages } from "#functions/nominations/dossier/dossier.messages.ts";
import { formatCurrentEnding } from "#functions/nominations/dossier/nomination.messages.ts";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { getAward } from "#schemas/catalogue/awards.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isProvincial } from "#schemas/rules/provincial.rules.ts";
import { proposedAward } from "#schemas/rules/registry/cluster.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { withdrawMessages } from "./withdraw.messages.ts";

type Props = {
  readonly nomination: Nomination;
  /**
   * Why it cannot be withdrawn: it has ended, is between stages, or its decision has been signed. Its writer cannot
   * withdraw it once it is `submitted`.
   */
  readonly obstacle: "chosen" | "closed" | "moving" | "signed" | "submitted" | "voted" | undefined;
  /** The day on which the obstacle `chosen` ends. */
  readonly allowedFrom?: LocalDate | undefined;
  readonly isSeasonClosed?: boolean;
};

/**
 * Renders the confirmation for withdrawing a nomination or discarding a draft, or the reason why that is not possible.
 */
export function WithdrawNominationPage({ nomination, obstacle, allowedFrom, isSeasonClosed }: Props) {
  const { language } = usePageContext();
  const messages = withdrawMessages[language];
  const nominationPath = routes.nomination(nomination.id);
  const over = `${labelNominee(nomination.nominee)} · ${getAward(proposedAward(nomination)).name[language]}`;

  if (obstacle !== undefined) {
    const { title, next } = messages.obstacles[obstacle];
    const lead = next ?? formatCurrentEnding(nomination, language);
    return (
      <Layout title={title}>
        <PageHead title={title} caption={over} lead={lead} />
        {obstacle === "chosen" && allowedFrom && (
          <p>{messages.allowedFrom(formatShortDate(allowedFrom), isProvincial(nomination))}</p>
        )}
        <ButtonLink href={nominationPath}>{dossierMessages[language].back}</ButtonLink>
      </Layout>
    );
  }

  const isDraft = nomination.state === "draft";
  const title = isDraft ? messages.discardTitle : messages.withdrawTitle;
  return (
    <Layout title={title}>
      <PageHead title={title} caption={over} lead={isDraft ? messages.discardLead : messages.withdrawLead} />
      {isSeasonClosed && <Notice kind="warning" title={messages.noOther} />}
      <ConfirmStep
        action={routes.nominationWithdraw(nomination.id)}
        submitLabel={isDraft ? messages.discardAct : messages.withdrawAct}
        kind="danger"
        back={{ href: nominationPath, label: messages.keep }}
      />
    </Layout>
  );
}
