import type { Nomination } from "#schemas/nominations/nomination.ts";
import { byId } from "../../chooser.ts";
import { inventAddress, inventName } from "../../forms/answers.ts";
import { isChosen } from "../../invariants/chosen.ts";
import type { Move } from "../../moves/step.ts";
import { findPerson } from "../../world/directory.ts";
import { administrator, correctScore, desk, send, task, visit } from "../scenes.ts";
import type { Waiting } from "../waiting.ts";
import { type Aim, approval, type Disturbances } from "./target.ts";

const reviewRoute = "/review/{link}/{nomination}/{seen}";
const isInReview = ({ state }: Waiting) => /province-review|appraisal/.test(state);

const ballot = { move: "email", link: "/ballot/{link}", isDutiful: true } as const;

/** A voter follows their invitation to a form other than the ballot. */
const besideBallot = ({ waiting, person }: Aim, path: string): Move[] | false | undefined =>
  waiting.kind === "session" && person && [{ ...ballot, to: person.email, goal: `${ballot.link}/${path}` }];

const manage =
  (act: string) =>
  ({ waiting: { kind, id }, organiser }: Aim) =>
    kind === "session" && [send(organiser, `/sessions/${id}/${act}`)];

const nominateAgain = ({ ownerId, award, nominee }: Nomination, season: string): Move => ({
  move: "nominate",
  unit: ownerId,
  season,
  award,
  ...(nominee.kind === "individual" && { person: nominee.name }),
});

const findWinner = ({ world, nomination }: Aim): Nomination | undefined =>
  nomination && nomination.state !== "closed" && isChosen(world, nomination) ? nomination : undefined;

export const ofRecords: Disturbances = {
  withdraw: [
    9,
    ({ nomination }) =>
      nomination &&
      nomination.state !== "closed" && [
        send(`officer@${nomination.ownerId}`, `/nominations/${nomination.id}/withdraw`),
      ],
  ],
  "take over a paper dossier": [
    6,
    ({ chooser, nomination, isProvincial, reviewer }) =>
      isProvincial &&
      nomination?.writing &&
      ["draft", "returned"].includes(nomination.state) && [
        visit(chooser.pick("next writer", [reviewer, administrator]), `/nominations/${nomination.id}`, {
          goal: "/nominations/{id}/confirm",
          fields: { takeOver: [nomination.writing.personId] },
        }),
      ],
  ],
  "nominate again": [8, ({ nomination }) => nomination && [nominateAgain(nomination, nomination.seasonId)]],
  "nominate in another season": [
    8,
    ({ world, chooser, nomination, isProvincial }) => {
      if (!nomination || isProvincial) return false;
      const others = world.records
        .all("season")
        .filter(
          ({ id, allianceId, awards }) =>
            id !== nomination.seasonId && !allianceId && awards.includes(nomination.award),
        );
      const season = chooser.pick("season", others, byId);
      return season && [nominateAgain(nomination, season.id)];
    },
  ],
  "hold an awardee and draft again": [
    6,
    ({ waiting: { kind, id, nominationIds }, nomination }) =>
      kind === "decision" &&
      nominationIds.length > 1 &&
      nomination && [
        send(desk, `/desk/nominations/${nomination.id}/freeze`),
        visit(desk, `/decisions/${id}`, { goal: "/decisions/{id}/cancel" }),
      ],
  ],
  "resolve a duplicate": [
    4,
    ({ nomination }) =>
      nomination?.noted?.some(({ kind }) => kind === "duplicate" || kind === "namesake") === true && [
        send(desk, `/desk/nominations/${nomination.id}/duplicate`),
      ],
  ],
  "ask the unit or an office": [
    6,
    ({ waiting }) =>
      isInReview(waiting) && [
        task(waiting.holders[0]!, "review", { goal: `${reviewRoute}/questions`, sending: "once" }),
      ],
  ],
  return: [
    12,
    ({ waiting }) =>
      isInReview(waiting) && [
        task(waiting.holders[0]!, "review", {
          goal: reviewRoute,
          fields: { answer: ["return"], "fix-text": ["yes"], "why-text": ["Xin bổ sung số liệu."] },
          sending: "once",
        }),
      ],
  ],
  object: [
    40,
    ({ world, nomination }) =>
      nomination?.published &&
      Date.parse(nomination.published.until) > world.host.clock.now() && [
        send(undefined, `/nominees/${nomination.id}`, {
          what: ["Số liệu trong báo cáo không đúng với thực tế."],
        }),
      ],
  ],
  "freeze or lift": [
    2,
    ({ nomination }) => nomination?.state === "in-stage" && [send(desk, `/desk/nominations/${nomination.id}/freeze`)],
  ],
  "correct a score": [
    12,
    ({ nomination, isProvincial, reviewer }) =>
      isProvincial && nomination?.appraisedScore !== undefined && [correctScore(reviewer, nomination.id)],
  ],
  "refuse late": [
    4,
    ({ chooser, nomination, waiting, organiser }) =>
      nomination?.state === "in-stage" &&
      !isInReview(waiting) && [
        send(organiser, `/desk/nominations/${nomination.id}/refuse`),
        ...(chooser.chance("approved", 0.6) ? [approval] : []),
      ],
  ],
  "hold and refuse a winner": [
    12,
    (aim) => {
      const { id } = findWinner(aim) ?? {};
      return (
        id !== undefined && [
          send(administrator, `/desk/nominations/${id}/freeze`),
          send(administrator, `/desk/nominations/${id}/refuse`),
          ...(aim.chooser.chance("approved", 0.5) ? [approval] : []),
        ]
      );
    },
  ],
  "reject a winner in a review": [
    8,
    (aim) => {
      const fields = { answer: ["reject"], reason: ["Không đủ điều kiện (mẫu)."] };
      const review = { move: "email", link: "/review/{link}", goal: reviewRoute, fields, sending: "once" } as const;
      const holder = /appraisal|dispatch/.test(aim.waiting.state) && findPerson(aim.world, aim.waiting.holders[0]);
      return findWinner(aim) && holder && [{ ...review, to: holder.email }];
    },
  ],
  "close a winner as a duplicate": [
    8,
    (aim) => {
      const winner = findWinner(aim);
      return (
        winner && [
          nominateAgain(winner, winner.seasonId),
          send(administrator, `/desk/nominations/${winner.id}/duplicate`, { act: ["close"] }),
        ]
      );
    },
  ],
  "withdraw a winner from a new mailbox": [
    12,
    (aim) => {
      const { world, chooser, reviewer } = aim;
      const { id, ownerId } = findWinner(aim) ?? {};
      const officer = findPerson(world, `officer@${ownerId}`);
      const email = [inventAddress(chooser)];
      return (
        officer && [
          chooser.chance("appointed", 0.5)
            ? send(reviewer, `/registry/organisations/${ownerId}/people`, {
                email,
                name: [inventName(chooser)],
                role: ["officer"],
              })
            : send(reviewer, `/registry/people/${officer.id}`, { email }),
          send(email[0], `/nominations/${id}/withdraw`),
        ]
      );
    },
  ],
  reassign: [
    4,
    ({ waiting, nomination }) =>
      isInReview(waiting) && nomination && [send(desk, `/desk/nominations/${nomination.id}/reassign`)],
  ],
  "extend a vote": [5, manage("extend")],
  "remind the voters": [3, manage("remind")],
  // A vote may close early only when no outstanding ballot can matter, so its nominees withdraw first.
  "close a vote early": [
    1,
    ({ waiting: { kind, id, nominationIds, unitIds }, organiser }) =>
      kind === "session" && [
        ...nominationIds.map((one, index) => send(`officer@${unitIds[index]}`, `/nominations/${one}/withdraw`)),
        send(organiser, `/sessions/${id}/close`),
      ],
  ],
  "cancel a vote": [2, manage("cancel")],
  "correct a meeting's facts": [1, manage("meeting")],
  "reword a post": [
    6,
    ({ world, waiting: { kind, id }, nomination }) => {
      if (kind !== "decision" || nomination?.nominee.position === undefined) return false;
      const { position, organisationId } = nomination.nominee;
      const withUnit = `${position} ${world.records.find("organisation", organisationId)?.name}`;
      const path = `/decisions/${id}/amend/post?nomination=${nomination.id}`;
      return [visit(desk, path, { goal: "/decisions/{id}/amend/{act}", fields: { position: [withUnit] } })];
    },
  ],
  "cancel a decision": [
    4,
    ({ waiting }) => waiting.kind === "decision" && [send(desk, `/decisions/${waiting.id}/cancel`)],
  ],
  "write the report and ask the head": [
    5,
    ({ waiting: { kind, id }, unitId, chooser }) =>
      kind === "draft" && [
        send(`officer@${unitId}`, `/nominations/${id}/details`),
        send(`officer@${unitId}`, `/nominations/${id}/report`, {
          who: [chooser.pick("who", ["me", "other"])!],
        }),
        {
          move: "email",
          link: "/report/{link}",
          isDutiful: true,
          sending: chooser.pick("when", ["once", "later"] as const)!,
        },
      ],
  ],
  "edit the pages of a dossier": [
    8,
    ({ waiting, unitId }) =>
      (waiting.kind === "draft" || waiting.state.endsWith("returned")) && [
        visit(`officer@${unitId}`, `/nominations/${waiting.id}/files`, { isDutiful: false }),
        send(`officer@${unitId}`, `/nominations/${waiting.id}/files`),
        { move: "submit", nomination: waiting.id },
      ],
  ],
  "ask the unit to confirm the facts": [
    12,
    ({ waiting: { kind, id }, nomination }) =>
      kind === "draft" &&
      nomination?.writing &&
      ["details", "confirm"].map((part) => send(nomination.writing?.personId, `/nominations/${id}/${part}`)),
  ],
  "ask for the invitation to another vote": [
    20,
    ({ world, waiting, person }) => {
      const own = world.records
        .all("session")
        .filter(({ state, electorate }) => state === "open" && electorate.some((one) => one.personId === person?.id));
      if (waiting.kind !== "session" || !person || own.length < 2) return false;
      const vote = { ...ballot, to: person.email };
      return [vote, { ...vote, goal: ballot.link, fields: { session: [] }, sending: "once" }];
    },
  ],
  "name a deputy": [5, (aim) => besideBallot(aim, "deputy")],
  "ask the unit from a ballot": [
    8,
    (aim) =>
      aim.world.records.find("session", aim.waiting.id)?.body === "council" &&
      besideBallot(aim, "nominations/{id}/requests"),
  ],
  "enter a written opinion": [
    5,
    ({ world, waiting: { id }, person, organiser }) => {
      const session = world.records.find("session", id);
      // Only the one whom the first reader names can read it second.
      const members = (session?.electorate ?? []).map(({ personId }) => personId);
      const others = session?.body === "council" ? members : [organiser, administrator];
      const path = `/sessions/${id}/opinions/${person?.id}`;
      return session && [send(session.openedBy, path), ...others.map((second) => send(second, path))];
    },
  ],
  remind: [
    2,
    ({ waiting: { kind, id } }) =>
      kind === "decision"
        ? [visit(desk, `/decisions/${id}`, { goal: "/decisions/{id}/remind" })]
        : kind === "nomination" && [visit(desk, `/nominations/${id}`, { goal: "/desk/nominations/{id}/remind" })],
  ],
  "remind a holder of all that is overdue": [
    6,
    ({ world, nomination, isProvincial }) => {
      const isLate = !isProvincial && Date.parse(nomination?.due ?? "") < world.host.clock.now();
      return isLate && [visit(desk, "/desk", { goal: "/desk/several", fields: { holder: [] }, sending: "once" })];
    },
  ],
  "let days pass": [1.5, ({ chooser }) => [{ move: "wait", hours: 24 * chooser.integer("days", 3, 12) }]],
};
