import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { CampaignYear, Pledge } from "#schemas/registry/pledge.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { formatDateTime, formatLongDate, formatShortDate } from "#schemas/values/dates.ts";
import { formatTarget, pledgedTitleNames } from "../pledge-format.rules.ts";
import { pledgeMessages } from "../pledge.messages.ts";
import { registerMessages } from "./register.messages.ts";

type Props = {
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly pledge: Pledge | undefined;
  /** Whether the pledge can still be changed. */
  readonly open: boolean;
  /** A reviewer views a pledge that the unit made itself. */
  readonly isOfficers: boolean;
  readonly isOnPaper: boolean;
};

/** Renders a unit's signed pledge, or a notice that registration closed before the unit signed. */
export function PledgeStatusPage({ year, unit, pledge, open, isOfficers, isOnPaper }: Props) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = registerMessages[language];
  const title = messages.title(year.year);
  const signed = pledge?.signed;
  const whyFinal = isOfficers ? messages.paper.officers : messages.final;

  return (
    <Layout title={title}>
      {signed ? (
        <Notice kind="done" title={messages.doneTitle}>
          <p>{open ? messages.done(formatLongDate(year.until, language)) : whyFinal}</p>
        </Notice>
      ) : (
        <Notice kind="warning" title={messages.closedTitle(formatShortDate(year.until))}>
          <p>{isOnPaper ? messages.paper.closed : messages.closed(pageContext.ownAlliance?.name)}</p>
        </Notice>
      )}
      <PageHead title={title} caption={unit.name} />
      {pledge && signed && (
        <SummaryList
          rows={[
            { label: messages.aims, value: pledgedTitleNames(pledge, language).join("\n") },
            {
              label: messages.targets,
              value: pledge.targets.map((target) => formatTarget(target, language)).join("\n"),
            },
            { label: messages.pledge, value: year.pledge },
            {
              label: messages.signed,
              value: messages.signedBy(signed.name, signed.position, formatDateTime(signed.at, language)),
            },
            ...(pledge.enteredBy === undefined
              ? []
              : [{ label: pledgeMessages[language].enteredBy, value: pledge.enteredBy }]),
          ]}
        />
      )}
      {signed && open && (
        <ButtonLink href={`${pagePathname(pageContext)}?edit=yes`} kind="secondary">
          {messages.edit}
        </ButtonLink>
      )}
    </Layout>
  );
}
