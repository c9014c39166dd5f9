import type { AwardCode } from "../../../schemas/catalogue/awards.ts";
import { regulations } from "../../../schemas/catalogue/regulations.ts";
import type { MinutesMember, MinutesPaper } from "../../../schemas/papers/paper.ts";
import type { Instant, LocalDate } from "../../../schemas/primitives.ts";
import type { Session } from "../../../schemas/session.ts";
import type { VoteRule } from "../../../schemas/vote-rule.ts";
import { dayInWords, dayOf, inForce, momentInWords } from "../../../schemas/values/dates.ts";
import { basesByHand, regulationBases } from "../../nominations/letter/bases.rules.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { sessionRule } from "../applicable-rule.rules.ts";
import { opinionStory } from "../opinion/opinion-story.rules.ts";
import { finalResults, lastTie } from "../results.rules.ts";
import { voteWords } from "../votes.messages.ts";
import {
  type MinutesFacts,
  minutesOfMembers,
  minutesOfPassings,
  minutesOfSigners,
} from "./minutes-people.rules.ts";
import { minutesOfConclusion, minutesOfRound } from "./minutes-results.rules.ts";
import { minutesWords as words } from "./minutes.messages.ts";

/** The minutes of an announced session, to be signed; nothing in them is written by hand. */
export const minutesOf = (facts: MinutesFacts): MinutesPaper => {
  const { session, place, mode, publicUrl } = facts;
  const { body, results } = session;
  const ended = endOf(session);
  const members = minutesOfMembers(facts);
  const chairDecision = minutesOfChair(facts);
  const final = finalResults(session);
  const unanimous = final.filter((one) => one.unanimous).map(({ name }) => name);
  const returned = final.filter(
    ({ outcome, reasons }) => outcome === "returned" && reasons.length > 0,
  );
  const last = results.at(-1);
  const signers = minutesOfSigners(facts, members);
  const { agenda = [], note } = session;
  return {
    mode,
    parent: [...words.issuer.parent],
    issuer:
      body === "council" ? [...words.issuer.council] : [session.bodyName.toLocaleUpperCase("vi")],
    number: null,
    code: words.code[body],
    place,
    date: dayOf(ended),
    subject: words.subject(session.title),
    bases: basesOf(session, dayOf(session.opensAt)),
    opening: openingOf(facts),
    officers: signers.officers,
    attendance: [...attendanceOf(session, members), ...opinionsOf(facts)],
    members,
    ...(agenda.length > 0 && { agenda }),
    ...(note !== "" && { note: note.split(/\n+/u) }),
    threshold: minutesOfThreshold(session),
    rounds: results.map((result) => minutesOfRound(session, result)),
    ...(chairDecision.length > 0 && { chairDecision }),
    ...(unanimous.length > 0 && { unanimous: words.unanimous(unanimous.join("; ")) }),
    ...(returned.length > 0 && {
      returned: returned.map(({ name, reasons }) => ({ name, reasons: eachOnce(reasons) })),
    }),
    result: minutesOfConclusion(session),
    closing: [
      words.ended(momentInWords(ended)),
      signers.coSigners === undefined ? words.closing : words.closingWithMembers,
    ],
    signatures: signers.signatures,
    ...(signers.coSigners && { coSigners: signers.coSigners }),
    recipients: [...words.recipients[body]],
    verifyUrl: `${publicUrl}/sessions/${session.id}`,
    ...(last && { audit: { tally: last.digest } }),
  };
};

/** The same reason in several ballots is told once, with their number. */
const eachOnce = (reasons: readonly string[]): string[] =>
  [...new Set(reasons)].map((reason) => {
    const times = reasons.filter((one) => one === reason).length;
    return times === 1 ? reason : words.said(reason, times);
  });

/** When the last thing that these minutes tell of had happened. */
const endOf = ({ results, closesAt, chairDecision, chairWait }: Session) =>
  chairDecision?.at ?? chairWait?.lapsed ?? results.at(-1)?.countedAt ?? closesAt;

const basesOf = ({ body, regulations: byHand }: Session, day: LocalDate): string[] => {
  const clusters = regulations.find(({ id }) => id === "vb-172-2021");
  const divided = body === "cluster" && clusters?.date !== undefined && inForce(clusters, day);
  return [
    ...regulationBases(day),
    ...basesByHand(byHand),
    ...(divided ? [words.divided(dayInWords(clusters.date))] : []),
  ];
};

const openingOf = ({ session, names }: MinutesFacts): string[] => {
  const {
    opensAt,
    extensions = [],
    closedEarly,
    results,
    cancelledBefore = [],
    keptBack,
  } = session;
  return [
    words.times(momentInWords(opensAt), momentInWords(closedAt(session))),
    ...(results.length > 1 ? [words.rounds(results.length)] : []),
    ...extensions.map(({ from, to, by, unreached }) =>
      unreached
        ? words.extendedItself(momentInWords(from), momentInWords(to), unreached.join(", "))
        : words.extended(momentInWords(from), momentInWords(to), names.get(by) ?? by),
    ),
    ...(closedEarly
      ? [words.closedEarly(momentInWords(closedEarly.at), momentInWords(closedEarly.from))]
      : []),
    ...cancelledBefore.map(({ title, by, at, cast = 0, reason }) =>
      words.cancelledBefore(title, names.get(by) ?? by, momentInWords(at), cast, reason),
    ),
    ...(keptBack
      ? [words.keptBack(keptBack.nominees.map(({ name }) => name).join("; "), keptBack.reason)]
      : []),
    ...minutesOfPassings(session),
    words.form,
  ];
};

/** A box that is full closes at once, before its time. */
const closedAt = ({ closesAt, closedEarly, round, results }: Session): Instant => {
  if (closedEarly?.round === round) return closedEarly.at;
  const counted = results.at(-1)?.countedAt ?? closesAt;
  return counted < closesAt ? counted : closesAt;
};

const presences = ["remote", "written", "deputy", "absent", "recused"] as const;

const attendanceOf = ({ results }: Session, members: readonly MinutesMember[]): string[] => {
  const counts = presences.flatMap((presence) => {
    const count = members.filter((member) => member.presence === presence).length;
    return count === 0 ? [] : [words.took[presence](count)];
  });
  return [
    words.attendance(members.length, results.at(0)?.mayVote ?? members.length),
    words.turnout(counts.join("; ")),
  ];
};

/** The papers that were typed in for absent members, in all rounds: by whom, who compared, what became of them. */
const opinionsOf = ({ session, names }: MinutesFacts): string[] => {
  const opinions = session.results.flatMap((result) => result.opinions ?? []);
  const story = opinionStory(opinions, names, "vi");
  return story.length === 0 ? [] : [words.opinions(story.join("; "))];
};

/** The tie that the last round left, and who settled it how and why; nothing where there was none. */
const minutesOfChair = ({ session, chair }: Pick<MinutesFacts, "session" | "chair">): string[] => {
  const tie = lastTie(session);
  if (!tie) return [];
  const { chairDecision, chairWait } = session;
  const left = words.tieLeft(tie.tied.map(({ name }) => name).join("; "), tie.places);
  if (!chairDecision) return [left, ...(chairWait?.lapsed === undefined ? [] : [words.undecided])];
  const { by, name, at, chosen, reason } = chairDecision;
  const decided = by === chair?.personId ? words.decided : words.decidedInstead;
  const names = tie.tied
    .filter(({ nominationId }) => chosen.includes(nominationId))
    .map((one) => one.name);
  return [left, decided(name, momentInWords(at), names.join("; ")), words.because(reason)];
};

/** The rule of each award with its source, worked out for every number of members it was taken on. */
const minutesOfThreshold = (session: Session): string[] => {
  const day = dayOf(session.opensAt);
  const awards = [...new Set(session.candidates.map(({ award }) => award))];
  const bases = awards.map((award) => {
    const { absent, basis } = sessionRule(session, award, day);
    return voteWords.vi.basis[absent][basis];
  });
  return [
    ...awards.flatMap((award) => thresholdOf(session, award)),
    ...new Set(bases),
    ...(session.placesByKind ? [voteWords.vi.placesByKind(session.placesByKind)] : []),
  ];
};

/** Under an unconfirmed rule the minutes state only the votes that were needed, not the share or a source. */
const thresholdOf = (session: Session, award: AwardCode): string[] => {
  const { passing, citation, unconfirmed } = sessionRule(session, award, dayOf(session.opensAt));
  const confirmed = citation !== undefined && unconfirmed === undefined;
  const numbers = session.results
    .flatMap(({ candidates }) => candidates)
    .filter((one) => one.award === award && one.basis > 0)
    .map(({ needed, basis }) => {
      const line = words.needed(needed, basis);
      return confirmed ? `${line} (${arithmeticOf(passing, needed, basis)})` : line;
    });
  const parts = [
    ...(confirmed ? [`${shareOf(passing)}${words.by(citation)}`] : []),
    ...new Set(numbers),
  ];
  return parts.length === 0 ? [] : [`${awardTitle(award, "vi")}: ${parts.join("; ")}.`];
};

const shareOf = (passing: VoteRule["passing"]): string => {
  if (passing === "majority") return words.majority;
  return words.atLeast(
    "percent" in passing ? `${passing.percent}%` : `${passing.parts}/${passing.of}`,
  );
};

const arithmeticOf = (passing: VoteRule["passing"], needed: number, basis: number): string => {
  if (passing === "majority") return words.majorityArithmetic(needed, basis);
  return "percent" in passing
    ? words.shareArithmetic(needed, basis, passing.percent, 100)
    : words.shareArithmetic(needed, basis, passing.parts, passing.of);
};
