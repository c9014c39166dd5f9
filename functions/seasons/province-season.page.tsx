import { SlowAnnouncementNote } from "#functions/campaigns/announcements/slow-announcement.page.tsx";
import { oldRegisterMessages } from "#functions/earlier-awards/old-register/old-register.messages.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { LinkList } from "#functions/platform/components/link-list.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields, FormProblems } from "#functions/platform/forms/form.page.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { SlowAnnouncement } from "#functions/platform/mails/announcements.rules.ts";
import { uiMessages } from "#functions/platform/messages/ui.messages.ts";
import { blocMessages } from "#functions/registry/blocs/blocs.messages.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import type { Organisation, Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { seasonPath } from "#schemas/routes/season-path.ts";
import { formatShortDate } from "#schemas/values/dates.ts";
import { DayAskedField } from "./far-day.page.tsx";
import { YearAskedField } from "./named-year.page.tsx";
import { provinceSeasonMessages } from "./province-season.messages.ts";
import { seasonMessages } from "./season.messages.ts";
import { listHalfYearLinks, listYearEndLinks } from "./year-end.rules.ts";

export const provinceSeasonsPath = (allianceId: string): string => `${routes.provinceSeasons()}?alliance=${allianceId}`;

type ListProps = {
  readonly alliance: Organisation;
  readonly form: FormState;
  readonly seasons: readonly Season[];
  /** A season accepts nominations now or later, so a new one is rarely wanted. */
  readonly hasCurrent: boolean;
  readonly today: LocalDate;
  readonly said: string | null;
  readonly slowAnnouncement?: SlowAnnouncement | undefined;
};

/** Renders a province's seasons and the form that opens one. */
export function ProvinceSeasonsPage(props: ListProps) {
  const { language } = usePageContext();
  const { alliance, seasons, hasCurrent, said, slowAnnouncement, form } = props;
  const messages = provinceSeasonMessages[language];
  const fields = (
    <ConfirmStep draftChoices action={provinceSeasonsPath(alliance.id)} submitLabel={seasonMessages[language].act}>
      <FormFields form={form} />
      <DayAskedField form={form} />
      <YearAskedField form={form} />
      {slowAnnouncement && <SlowAnnouncementNote {...slowAnnouncement} />}
    </ConfirmStep>
  );
  return (
    <Layout title={messages.title}>
      <FormProblems form={form} />
      {said === "removed" && <Notice kind="done" title={seasonMessages[language].remove.done} />}
      {said === "saved" && (
        <Notice kind="done" title={messages.saved}>
          <p>{messages.savedNext}</p>
        </Notice>
      )}
      <PageHead title={messages.title} caption={alliance.name} lead={messages.lead} />
      {seasons.length > 0 && (
        <section aria-labelledby="seasons">
          <h2 id="seasons">{messages.seasons}</h2>
          <LinkList
            items={seasons.map(({ id, name, opens, closes }) => ({
              href: seasonPath({ id, allianceId: alliance.id }),
              title: name,
              hint: messages.between(formatShortDate(opens), formatShortDate(closes)),
            }))}
          />
        </section>
      )}

      {hasCurrent ? (
        <Fold title={messages.openAnother} open={form.errors.length > 0}>
          {fields}
        </Fold>
      ) : (
        <section aria-labelledby="open">
          <h2 id="open">{messages.open}</h2>
          {fields}
        </section>
      )}
      <h2>{messages.next}</h2>
      <LinkList
        items={[
          { href: `${routes.blocs()}?alliance=${alliance.id}`, title: blocMessages[language].link },
          { href: routes.campaigns(), title: uiMessages[language].nav.campaigns },
          { href: routes.submissions(), title: messages.submissions },
          { href: `${routes.oldAwards()}?alliance=${alliance.id}`, title: oldRegisterMessages[language].title },
          ...listYearEndLinks(alliance.id, seasons, language),
          ...listHalfYearLinks(alliance.id, seasons, props.today, language),
        ]}
      />
    </Layout>
  );
}
