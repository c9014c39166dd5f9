import type { CampaignYear, Pledge } from "../../../schemas/pledge.ts";
import type { Organisation } from "../../../schemas/registry.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, longDate, shortDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { targetText, titleNames } from "../aims.rules.ts";
import { registerWords } from "./register.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly year: CampaignYear;
  readonly unit: Organisation;
  readonly pledge: Pledge | undefined;
  /** Whether it can still be changed. */
  readonly open: boolean;
};

/** What a unit has registered and signed; or that it is too late for it. */
export const RegistrationPage = ({ frame, year, unit, pledge, open }: Props) => {
  const { language } = frame;
  const words = registerWords[language];
  const title = words.title(year.year);
  const signed = pledge?.signed;
  return (
    <Layout frame={frame} title={title}>
      {signed ? (
        <Notice kind="done" title={words.doneTitle}>
          <p>{open ? words.done(longDate(year.until, language)) : words.stands}</p>
        </Notice>
      ) : (
        <Notice kind="warning" title={words.closedTitle(shortDate(year.until))}>
          <p>{words.closed}</p>
        </Notice>
      )}
      <PageHead title={title} over={unit.name} />
      {pledge && signed && (
        <SummaryList
          rows={[
            { label: words.aims, value: titleNames(pledge, language).join("\n") },
            {
              label: words.targets,
              value: pledge.targets.map((target) => targetText(target, language)).join("\n"),
            },
            { label: words.pledge, value: year.pledge },
            {
              label: words.signed,
              value: words.signedBy(signed.name, signed.position, dateAndTime(signed.at, language)),
            },
          ]}
        />
      )}
      {signed && open && (
        <ButtonLink href={`${pathOf(frame)}?edit=yes`} kind="secondary">
          {words.edit}
        </ButtonLink>
      )}
    </Layout>
  );
};
