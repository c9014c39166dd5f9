import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { allianceOf, successorOf } from "../world/directory.ts";
import type { World } from "../world/world.ts";

/** A record that has not reached its end, and what a disturbance can aim at. */
export type Waiting = {
  readonly id: string;
  readonly kind:
    | "draft"
    | "nomination"
    | "session"
    | "meeting"
    | "decision"
    | "submission"
    | "join request"
    | "earlier award"
    | "proposal";
  readonly state: string;
  /** The units that it is about. */
  readonly unitIds: readonly string[];
  readonly nominationIds: readonly string[];
  readonly seasonId?: string;
  /** People and seats who must act on it, and the author of an earlier award. */
  readonly holders: readonly string[];
};

/** Reads from the stored states alone what is unfinished, without the product's model of work. */
export function listWaiting(world: World): Waiting[] {
  const { records } = world;
  const ownersOf = (ids: readonly string[]) => ids.flatMap((id) => records.find("nomination", id)?.ownerId ?? []);
  const about = (nominationIds: readonly string[]) => ({
    nominationIds,
    unitIds: ownersOf(nominationIds),
  });
  const reviewerOf = (id = "") => `reviewer@${allianceOf(world, id)?.id}`;
  return [
    ...records.all("nomination").flatMap((nomination): Waiting[] => {
      const { id, state, seasonId, holder, ownerId, route, current, frozen } = nomination;
      if (state === "closed") return [];
      const seat = holder ? `${holder.role}@${holder.organisationId}` : `officer@${ownerId}`;
      const stage = state === "in-stage" ? `${route[current]?.name}` : state;
      const kind = state === "draft" ? "draft" : "nomination";
      const described = `${nomination.award} ${stage}${frozen ? ", frozen" : ""}`;
      return [{ id, kind, state: described, seasonId, holders: [seat], ...about([id]) }];
    }),
    ...records.all("session").flatMap(({ id, state, seasonId, ...session }): Waiting[] => {
      if (state === "announced" || state === "cancelled") return [];
      const holders = session.electorate.map(({ personId }) => personId);
      const nominees = about(session.candidates.map(({ nominationId }) => nominationId));
      return [{ id, kind: "session", state, seasonId, holders, ...nominees }];
    }),
    ...records.all("meeting").flatMap(({ id, state, seasonId, entries }): Waiting[] => {
      if (state !== "waiting" && state !== "confirming") return [];
      const nominees = about(entries.map(({ nominationId }) => nominationId));
      // Nobody is asked to confirm a meeting whose nominees have all withdrawn.
      const hasEnded = (nominationId: string) => records.find("nomination", nominationId)?.state === "closed";
      if (state === "waiting" && nominees.nominationIds.every(hasEnded)) return [];

      const holders = [reviewerOf(nominees.unitIds[0])];
      return [{ id, kind: "meeting", state, seasonId, holders, ...nominees }];
    }),
    ...records.all("decision").flatMap(({ id, state, seasonId, awardees, external }): Waiting[] => {
      if (state === "published" || state === "cancelled") return [];
      const nominees = about(awardees.map(({ nominationId }) => nominationId));
      const role = external ? (external.filing?.askedRole ?? "desk") : "chairman";
      const holders = [`${role}@lien-minh-htx-viet-nam`];
      return [{ id, kind: "decision", state, seasonId, holders, ...nominees }];
    }),
    ...records.all("replacement").flatMap(({ decisionId: id, filing }): Waiting[] => {
      if (!filing) return [];
      const { awardees = [] } = records.find("decision", id) ?? {};
      const nominees = about(awardees.map(({ nominationId }) => nominationId));
      const holders = [`${filing.askedRole}@lien-minh-htx-viet-nam`];
      return [{ id, kind: "decision", state: "replacing", holders, ...nominees }];
    }),
    ...records.all("submission").flatMap((submission) => listWaitsOfPaper(world, submission)),
    ...records.all("organisation").flatMap(({ id, joining }): Waiting[] => {
      if (!joining || joining.answer) return [];
      return [
        {
          id,
          kind: "join request",
          state: "waiting",
          holders: [reviewerOf(id)],
          nominationIds: [],
          unitIds: [id],
        },
      ];
    }),
    ...records.all("proposal").flatMap(({ id, answer, expires, seat, refuses, renewal }): Waiting[] => {
      // The sweep renews a proposal only after it has lapsed.
      const lastMs = Date.parse(expires) + (renewal === "allowed" ? 86_400_000 : 0);
      const dossier = records.find("nomination", refuses?.nominationId);
      const isOver = dossier
        ? dossier.state === "closed" || dossier.refusal?.proposalId !== id
        : lastMs < world.host.clock.now();
      if (answer || isOver) return [];
      const holders = [`${seat.role}@${seat.organisationId}`];
      return [{ id, kind: "proposal", state: "waiting", holders, ...about(refuses ? [refuses.nominationId] : []) }];
    }),
    ...records.all("earlierAward").flatMap(({ id, state, organisationId, entered }): Waiting[] => {
      if (state !== "waiting") return [];
      const holders = [reviewerOf(organisationId), entered.by.id];
      return [{ id, kind: "earlier award", state, holders, nominationIds: [], unitIds: [organisationId] }];
    }),
  ];
}

/** A sent proposal may await its answer and the confirmation of a new number at once. */
function listWaitsOfPaper(world: World, submission: ProvinceSubmission): Waiting[] {
  const { id, kind, state, seasonId, entries, answeredEntries = 0, allianceId, renumbering } = submission;
  const paper = {
    id,
    kind: "submission",
    seasonId,
    nominationIds: entries.flatMap(({ nominationId }) => nominationId ?? []),
    unitIds: entries.flatMap(({ nominee }) => nominee?.organisationId ?? []),
  } as const;
  const waits: Waiting[] = [];

  // A drawn paper about dossiers is a draft: the dossiers are what waits.
  const isUnsignedList = state === "drawn" && entries.every((entry) => !entry.nominationId);
  const isUnanswered = kind === "proposal" && state === "issued" && answeredEntries < entries.length;
  if (isUnsignedList || isUnanswered || state === "issuing")
    waits.push({ ...paper, state: `${kind} ${state}`, holders: [`reviewer@${successorOf(world, allianceId)}`] });

  if (renumbering) {
    const { role, organisationId } = renumbering.asked;
    waits.push({ ...paper, state: "renumbering", holders: [`${role}@${successorOf(world, organisationId)}`] });
  }
  return waits;
}
