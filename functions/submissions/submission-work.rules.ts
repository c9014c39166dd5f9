import { formatSubmissionNumber } from "#functions/nominations/dispatch/submission-number.rules.ts";
import { renumberingPath } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { aboutNomination, aboutStage, currentStageName } from "#functions/nominations/dossier/dossier-work.rules.ts";
import type { Instant } from "#schemas/primitives.ts";
import type { Seat } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { AwaitedAnswer } from "#schemas/submissions/submission-answer.ts";
import { lacksSubmission } from "#schemas/submissions/unsubmitted.ts";
import { deskSeat, type Obligation } from "#schemas/work/obligation.ts";
import type { DossierRecord } from "#schemas/work/work-records.ts";
import { mayConfirmRenumbering } from "./renumber/renumbering.rules.ts";

/**
 * A missing submission stops nothing, so it has no deadline. The province is asked after its appraisal, and again
 * whenever the dossiers reach another stage without one.
 */
export function submissionWork({ nomination }: DossierRecord): Obligation<"submission">[] {
  if (!lacksSubmission(nomination)) return [];
  const { id, nominee, allianceId } = nomination;
  return [
    {
      ...aboutNomination(nomination),
      kind: "submission",
      subject: { id, name: nominee.name },
      responsible: [{ role: "reviewer", organisationId: allianceId }],
      href: routes.submissions(),
      group: { key: allianceId, name: "" },
    },
  ];
}

export function dispatchWork(dossier: DossierRecord, now: Instant): Obligation<"dispatch">[] {
  const { nomination } = dossier;
  if (currentStageName(dossier) !== "dispatch" || nomination.provinceSubmission) return [];
  return [
    {
      ...aboutStage(dossier, now),
      kind: "dispatch",
      href: routes.submissions(),
      group: { key: nomination.allianceId, name: "" },
    },
  ];
}

/** Neither a grantor nor the signer of a list keeps a deadline of ours, so nobody is reminded. */
export function answerWork(awaited: AwaitedAnswer): Obligation<"answer" | "unfinishedPaper" | "unsignedList">[] {
  const { id, allianceId, addressee, awardees, since, isUnfinished = false } = awaited;
  if (awaited.renumbering) return [];
  const awaitedKind = addressee === undefined ? "unsignedList" : "answer";
  return [
    {
      kind: isUnfinished ? "unfinishedPaper" : awaitedKind,
      subject: {
        id,
        ...(awardees
          ? { name: awardees.first, unnamedCount: awardees.count - 1 }
          : { name: formatSubmissionNumber(awaited) }),
        ...(addressee !== undefined && { detail: addressee }),
      },
      responsible: [toSenderSeat(allianceId)],
      since,
      href: routes.submission(id),
      listHref: routes.submissions(),
      isOptional: !isUnfinished && awaitedKind === "answer",
      digest: "never",
    },
  ];
}

/** Its proposal was emailed at once, and no dossier waits for it, so it has no deadline. */
export function renumberingWork({
  id,
  allianceId,
  number,
  issuerCode,
  since,
  renumbering,
}: AwaitedAnswer): Obligation<"renumbering">[] {
  if (!renumbering) return [];
  return [
    {
      kind: "renumbering",
      subject: { id, name: formatSubmissionNumber({ number, issuerCode }), detail: renumbering.issuer },
      responsible: [toSenderSeat(allianceId)],
      mayAct: ({ person }) => mayConfirmRenumbering({ by: renumbering.by, at: since }, person),
      since,
      href: renumberingPath(id),
      digest: "never",
    },
  ];
}

const toSenderSeat = (allianceId: string): Seat =>
  allianceId === deskSeat.organisationId ? deskSeat : { role: "reviewer", organisationId: allianceId };
