import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { UnconfirmedPrizeNotice } from "#functions/nominations/prize/unconfirmed-prize.page.tsx";
import { DataTable } from "#functions/platform/components/data-table.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { SummaryList } from "#functions/platform/components/summary-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { formatDeadline } from "#functions/platform/messages/deadline.messages.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import type { Decision } from "#schemas/decision.ts";
import type { ReplacementProgress } from "#schemas/documents/copy-replacement.ts";
import type { LegalRowOf } from "#schemas/law/legal-register.ts";
import type { Instant } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { signatureDue } from "#schemas/rules/deadline.rules.ts";
import { formatDecisionNumber } from "#schemas/rules/decisions/decision-number.rules.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { decisionLegalStatus, unrevokedAwardees } from "../archive/legal-status.rules.ts";
import { awardeeMessages } from "../awardees/awardees.messages.ts";
import { describePrizeTotal, grantsAwards } from "../awardees/awardees.rules.ts";
import { AwardeeConcernsCard, RedraftNotice } from "../concerns/awardee-concerns.page.tsx";
import type { AwardeeConcerns } from "../concerns/awardee-concerns.rules.ts";
import type { CurrentAwardeeLine } from "../document/awardee-lines.rules.ts";
import { CorrectedNamesNotice } from "../document/corrected-names.page.tsx";
import { decisionCaption } from "../document/decision-names.rules.ts";
import { spellingMessages } from "../document/spelling.messages.ts";
import { UnconfirmedTextsNotice } from "../document/unconfirmed-texts.page.tsx";
import { SigningHoldNotice } from "../external/hold-notice.page.tsx";
import { ExpiredCertificateNotice } from "../keys/certificate-notice.page.tsx";
import type { SignerReminderRefusal } from "../sign/signature-work.rules.ts";
import { DecisionActions, listIssuedActions, listSigningActions } from "./decision-actions.page.tsx";
import { DecisionHistory } from "./decision-history.page.tsx";
import { decisionDetailMessages } from "./decision.messages.ts";
import { decisionListMessages } from "./decisions.messages.ts";
import { SpellingNotice } from "./spelling-notice.page.tsx";

/**
 * The notice shown after a desk action, passed in the `said` query parameter. `before` means that a reminder was
 * already sent today.
 */
export type DecisionNotice = keyof typeof decisionDetailMessages.vi.notices;

type DecisionView = {
  readonly decision: Decision;
  /** Why the signer cannot be reminded now. */
  readonly reminderRefusal?: SignerReminderRefusal | undefined;
  readonly mayCancel: boolean;
  readonly lacksPrize: boolean;
  readonly unconfirmedTexts: readonly LegalRowOf<"basis">[];
  readonly certificateExpiresAt?: Instant | undefined;
  readonly replacement?: ReplacementProgress | undefined;
  readonly subject: string;
  readonly season: string;
  readonly lines: readonly CurrentAwardeeLine[];
  /** Name of the signer; undefined if no seat holder is eligible. */
  readonly signer: string | undefined;
  readonly listed: readonly AwardeeConcerns[];
  /** Names of the recipients whom emails about this decision have not reached. */
  readonly unreached: readonly string[];
  /** Names of the awardees who cause a conflict of interest for the seat holders. */
  readonly conflictingNames: readonly string[];
  readonly notice: DecisionNotice | undefined;
};

/** Renders the desk's page for one decision: status, awardees, history and available actions. */
export function DecisionPage(view: DecisionView) {
  const { language } = usePageContext();
  const { decision, subject, season, notice } = view;
  const messages = decisionDetailMessages[language];
  const isInOffice = decision.state === "signing";
  const title =
    decision.number === undefined ? messages.draftTitle : messages.title(formatDecisionNumber(decision.number));
  return (
    <Layout title={title}>
      {notice !== undefined && (
        <Notice
          kind={
            ["changed", "before", "unheld", "enough", "onHold", "cancelledSince", "approvedSince"].includes(notice)
              ? "warning"
              : "done"
          }
          title={messages.notices[notice].title}
        >
          <p>{messages.notices[notice].next}</p>
        </Notice>
      )}
      <PageHead
        title={title}
        caption={[
          <a href={`${routes.decisions()}?season=${decision.seasonId}`}>{messages.back}</a>,
          ` · ${decisionCaption(decision, language)} · ${season}`,
        ]}
        lead={subject}
        actions={isInOffice ? listSigningActions(view) : listIssuedActions(decision)}
      />
      <SpellingNotice decision={decision} lines={view.lines} names={[season, view.signer]} />
      {!decision.file && !decision.cancelled && !decision.external && (
        <ExpiredCertificateNotice expiresAt={view.certificateExpiresAt} />
      )}
      {isInOffice && <SigningHoldNotice listed={view.listed} />}
      <RedraftNotice decision={decision} listed={view.listed} />
      {view.conflictingNames.length > 0 && (
        <Notice kind="warning" title={messages.conflictTitle}>
          <p>{messages.conflict(abridgeNames(view.conflictingNames, language))}</p>
        </Notice>
      )}
      {view.unreached.length > 0 && (
        <Notice kind="warning" title={messages.unreachedTitle(view.unreached.join(", "))}>
          <p>{decision.state === "waiting" ? messages.unreached : messages.notNotified}</p>
        </Notice>
      )}
      {view.lacksPrize && <UnconfirmedPrizeNotice />}
      {view.listed.length === 0 && <CorrectedNamesNotice decision={decision} />}
      <UnconfirmedTextsNotice texts={view.unconfirmedTexts} />
      <AwardeeConcernsCard decision={decision} listed={view.listed} />
      <DecisionSummary {...view} />
      <AwardeeTable {...view} />
      <DecisionHistory decision={decision} replacement={view.replacement} />
      <DecisionActions {...view} />
    </Layout>
  );
}

function DecisionSummary({ decision, signer }: DecisionView) {
  const pageContext = usePageContext();
  const { language } = pageContext;
  const messages = decisionDetailMessages[language];
  const { state, openedAt, amends } = decision;
  const standing = state === "published" ? messages.standings[decisionLegalStatus(decision)] : undefined;
  return (
    <SummaryList
      rows={[
        { label: messages.state, value: standing ?? decisionListMessages[language].states[state] },
        ...(grantsAwards(decision)
          ? [
              {
                label: awardeeMessages[language].total,
                value: describePrizeTotal(decision, unrevokedAwardees(decision), language),
              },
            ]
          : []),
        ...(state === "waiting"
          ? [
              {
                label: messages.holder,
                value: signer === undefined ? messages.seatVacant : messages.chairman(signer),
              },
              { label: messages.since, value: formatDateTime(openedAt, language) },
              { label: messages.due, value: formatDeadline(signatureDue(decision), pageContext) },
            ]
          : []),
        ...(state === "signing"
          ? [
              {
                label: messages.stepDue,
                value: formatDeadline(signatureDue(decision), pageContext),
              },
            ]
          : []),
        ...(amends
          ? [
              {
                label: messages.subject,
                value: (
                  <a href={routes.decision(amends.decisionId)}>
                    {messages.amends(formatDecisionNumber(amends.number))}
                  </a>
                ),
              },
              { label: messages.reason, value: amends.reason },
              { label: messages.basis, value: amends.basis },
              { label: messages.askedBy, value: amends.askedBy },
            ]
          : []),
      ]}
    />
  );
}

function AwardeeTable({ decision, lines }: DecisionView) {
  const { language } = usePageContext();
  const messages = decisionDetailMessages[language];
  const title = messages.listTitle(formatAwardeeCount(decision.awardees, language) || "0");
  const revokingDecisionNumber = (by: string) =>
    (decision.amendedBy ?? []).find((amendment) => amendment.by === by)?.number ?? 0;

  const rows = lines.map(({ nominationId, line, revokedBy }, index) => ({
    name: <a href={routes.nomination(nominationId)}>{`${index + 1}. ${line.name}`}</a>,
    province: decision.awardees[index]?.province ?? "",
    part: (
      <div>
        {[line.kind, line.place].filter((part) => part !== undefined).join(", ")}{" "}
        <EditLink decision={decision} act="name" nominationId={nominationId} name={line.name} />
      </div>
    ),
    merit: (
      <div>
        {line.merit ?? messages.standardMerit}{" "}
        <EditLink decision={decision} act="merit" nominationId={nominationId} name={line.name} />
      </div>
    ),
    isRevoked: revokedBy !== undefined,
    standing:
      revokedBy === undefined
        ? messages.inForce
        : messages.revokedIn(formatDecisionNumber(revokingDecisionNumber(revokedBy))),
  }));

  const columns = [
    { key: "name", title: messages.name },
    { key: "part", title: messages.part },
    ...(decision.amends ? [] : [{ key: "merit", title: messages.merit } as const]),
  ] as const;

  return (
    <>
      <h2>{title}</h2>
      <FoldedList
        items={rows}
        groupBy={({ province }) => province}
        isException={({ isRevoked }) => isRevoked}
        render={(part) => (
          <DataTable
            caption={title}
            captionHidden
            columns={decision.amendedBy ? [...columns, { key: "standing", title: messages.standing }] : columns}
            rows={part}
          />
        )}
      />
    </>
  );
}

type EditLinkProps = Pick<DecisionView, "decision"> & {
  readonly act: "merit" | "name";
  readonly nominationId: string;
  readonly name: string;
};

function EditLink({ decision, act, nominationId, name }: EditLinkProps) {
  const { language } = usePageContext();
  if (decision.state !== "waiting" || decision.amends) return null;

  return (
    <a href={`${routes.decisionAmendment(decision.id, act)}?nomination=${nominationId}`}>
      {act === "merit" ? decisionDetailMessages[language].editMerit : spellingMessages[language].typo.link}
      <span class="hidden"> – {name}</span>
    </a>
  );
}
