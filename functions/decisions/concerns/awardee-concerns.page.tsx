import { ResolveDuplicateLink } from "#functions/nominations/concerns/duplicate-link.page.tsx";
import { ListedConcerns, type NomineeConcerns } from "#functions/nominations/concerns/roster.page.tsx";
import { ConfirmStep } from "#functions/platform/components/forms/confirm-step.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { PageContext } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat } from "#functions/platform/pure/permissions.ts";
import type { Awardee, Decision } from "#schemas/decision.ts";
import type { Concern } from "#schemas/nominations/concern.ts";
import { routes } from "#schemas/routes/routes.ts";
import { isAboutUnit, needsOwnAnswer } from "#schemas/rules/concerns.rules.ts";
import { printedName } from "#schemas/rules/decisions/issued-award.rules.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { mentionsProvince, withProvince } from "#schemas/values/province-name.ts";
import { awardeeConcernMessages } from "./awardee-concerns.messages.ts";
import { type AwardeeConcerns, selectBlocked } from "./awardee-concerns.rules.ts";

type Props = {
  readonly decision: Decision;
  readonly listed: readonly AwardeeConcerns[];
};

type RosterSource = Pick<Props, "listed"> & {
  /** The signer reads the dossiers through the signing link. */
  readonly dossierUrl?: ((nominationId: string) => string) | undefined;
};

export function AwardeeConcernsCard({ decision, listed }: Props) {
  const pageContext = usePageContext();
  if (decision.amends) return null;
  const standsOut = (one: Concern) =>
    (needsOwnAnswer(one) && one.kind !== "unchecked") || isAboutUnit(one) || one.kind === "omitted-alliance";
  const isTooLate = decision.approval !== undefined && listed.some(({ concerns }) => concerns.some(standsOut));
  return (
    <ListedConcerns nominees={toRoster({ listed }, pageContext)}>
      {isTooLate && <p>{awardeeConcernMessages[pageContext.language].approved}</p>}
    </ListedConcerns>
  );
}

export function toRoster({ listed, dossierUrl }: RosterSource, pageContext: PageContext): NomineeConcerns[] {
  const isDesk = findDeskSeat(pageContext.viewer) !== undefined;
  return listed.map(({ awardee, concerns, isOwnCase }) => {
    const { nominationId: id, nominee, province, renamed } = awardee;
    return {
      name: labelNominee({ name: renamed?.name ?? nominee.name, position: renamed?.position ?? nominee.position }),
      about: describePlace(awardee),
      province,
      href: dossierUrl?.(id) ?? (isDesk ? routes.nomination(id) : undefined),
      concerns,
      actions: (
        <>
          {!isOwnCase && <ResolveDuplicateLink id={id} noted={[...concerns]} />}
          {isDesk && concerns.some(({ kind }) => kind === "abolished-address") && (
            <p class="action">
              <a href={routes.registryOrganisation(nominee.organisationId)}>
                {awardeeConcernMessages[pageContext.language].correctAddress}
              </a>
            </p>
          )}
        </>
      ),
    };
  });
}

function describePlace({ nominee, organisationName, province, renamed }: Awardee): string | undefined {
  if (nominee.kind === "individual") return withProvince(renamed?.workplace ?? organisationName, province);
  return mentionsProvince(renamed?.name ?? nominee.name, province) ? undefined : province;
}

export function RedraftNotice({ decision, listed }: Props) {
  const { language } = usePageContext();
  const messages = awardeeConcernMessages[language];
  const blocked = selectBlocked(listed).map(({ awardee }) => printedName(awardee));
  if (blocked.length === 0 || decision.state !== "waiting" || decision.amends) return null;
  return (
    <Notice kind="warning" title={messages.blockedTitle}>
      <p>{messages.blocked(abridgeNames(blocked, language))}</p>
      {blocked.length < listed.length && (
        <ConfirmStep
          action={routes.decisionCancel(decision.id)}
          submitLabel={messages.redraft}
          values={{ without: "blocked" }}
        >
          <p>{messages.redraftNext(listed.length - blocked.length)}</p>
        </ConfirmStep>
      )}
    </Notice>
  );
}
