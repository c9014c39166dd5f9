import { byId } from "../../chooser.ts";
import { inventName, inventAddress } from "../../forms/answers.ts";
import type { Move } from "../../moves/step.ts";
import { currentRoles, findByAddress, allianceOf } from "../../world/directory.ts";
import { national } from "../../world/registry.ts";
import { administrator, send, task, visit } from "../scenes.ts";
import type { Waiting } from "../waiting.ts";
import { type Aim, approval, type Disturbances } from "./target.ts";

/** A meeting record is left for further disturbances. */
const taskKinds: Partial<Record<Waiting["kind"], string>> = {
  nomination: "review",
  session: "ballot",
  decision: "sign",
  "earlier award": "earlierAward",
};

/** A change of a seat is usually approved, and its holder may then continue the work. */
function withLikelyApproval({ chooser, waiting, seat }: Aim, move: Move, standIn?: string): Move[] {
  if (!chooser.chance("approved", 0.85)) return [move];
  const kind = taskKinds[waiting.kind];
  const who = standIn ?? `${seat?.role}@${seat?.organisationId}`;
  const continues = kind !== undefined && chooser.chance("continues", standIn ? 0.9 : 0.4);
  return [move, approval, ...(continues ? [task(who, kind)] : [])];
}

/** The province's reviewer keeps its units' officers, and an administrator everybody else. */
const keeperOf = ({ world, seat }: Aim) =>
  seat?.role === "officer" && seat.organisationId !== national
    ? `reviewer@${allianceOf(world, seat.organisationId)?.id}`
    : administrator;

/** Half of the time somebody whom the registry knows, with or without a seat. */
function choosePerson({ world, chooser, person }: Aim) {
  const others = world.records.all("person").filter(({ id }) => id !== person?.id);
  // Officers and voters are many, but seldom check anybody's work.
  const checkerIds = world.records
    .all("role")
    .filter(({ role }) => ["reviewer", "desk", "administrator", "chairman"].includes(role))
    .map(({ personId }) => personId);
  const known = chooser.chance("known person", 0.5)
    ? chooser.pick("person", others, byId, ({ id }) => (checkerIds.includes(id) ? 5 : 1))
    : undefined;
  return {
    email: [known?.email ?? inventAddress(chooser)],
    name: [known?.name ?? inventName(chooser)],
  };
}

/** Half of the time an address that got emails but is no account's, such as a replaced one. */
function chooseFreeAddress({ world, chooser }: Aim): string {
  const free = [...new Set(world.emails.map(({ to }) => to))].filter((to) => !findByAddress(world, to));
  return chooser.pick("address", chooser.chance("known address", 0.5) ? free : []) ?? inventAddress(chooser);
}

/** The only seat of somebody near the work, if it can change hands without an approval. */
function findSeatWithMailbox({ world, seat, unitId }: Aim) {
  const roles = currentRoles(world);
  const voterIds = world.records
    .all("session")
    .flatMap(({ state, electorate }) => (state === "open" ? electorate.map(({ personId }) => personId) : []));
  return [...(seat ? [seat] : []), ...roles.filter(({ organisationId }) => organisationId === unitId)].find(
    ({ role, personId }) =>
      (role === "officer" || role === "reviewer") &&
      !voterIds.includes(personId) &&
      roles.filter((one) => one.personId === personId).length === 1,
  );
}

export const ofPeople: Disturbances = {
  "correct an address": [
    5,
    (aim) =>
      aim.seat &&
      withLikelyApproval(
        aim,
        send(keeperOf(aim), `/registry/people/${aim.seat.personId}`, {
          email: [chooseFreeAddress(aim)],
        }),
      ),
  ],
  "make an address bounce": [
    3,
    (aim) => {
      const { seat, chooser } = aim;
      const correct = (email: string) => send(keeperOf(aim), `/registry/people/${seat?.personId}`, { email: [email] });
      // The product records a complaint as a bounce, but the mailbox keeps the email, so the invariants see it as sent.
      const spoil = [correct(`complaint-${inventAddress(chooser)}`), approval, { move: "wait", hours: 26 } as const];
      // Otherwise a stall's remedy corrects it.
      const mend = chooser.chance("mended", 0.7) ? withLikelyApproval(aim, correct(inventAddress(chooser))) : [];
      return seat && [...spoil, ...mend];
    },
  ],
  "hand over a seat": [
    3,
    (aim) =>
      aim.seat &&
      withLikelyApproval(
        aim,
        send(administrator, `/registry/roles/${aim.seat.organisationId}/${aim.seat.role}`, {
          from: [aim.seat.personId],
          ...choosePerson(aim),
        }),
      ),
  ],
  "pass a mailbox": [
    8,
    (aim) => {
      const seat = findSeatWithMailbox(aim);
      const leaver = aim.world.records.find("person", seat?.personId);
      if (!seat || !leaver) return undefined;
      const { organisationId, role } = seat;
      const path = `/registry/roles/${organisationId}/${role}`;
      // The form returns with the box, which the retry ticks.
      const successor = { name: [inventName(aim.chooser, "successor")], email: [leaver.email] };
      if (aim.chooser.chance("handed over", 0.6))
        return [send(administrator, path, { from: [leaver.id], ...successor })];

      const keeper = keeperOf({ ...aim, seat });
      const until = aim.day(aim.chooser.chance("ends today", 0.5) ? 0 : -1);
      return [
        send(keeper, `${path}/end`, { from: [leaver.id], until }),
        send(keeper, `/registry/organisations/${organisationId}/people`, { role: [role], ...successor }),
      ];
    },
  ],
  "end a seat": [
    2,
    (aim) =>
      aim.seat &&
      withLikelyApproval(
        aim,
        send(keeperOf(aim), `/registry/roles/${aim.seat.organisationId}/${aim.seat.role}/end`, {
          from: [aim.seat.personId],
        }),
      ),
  ],
  "import an outdated list": [
    4,
    (aim) => {
      const seat = currentRoles(aim.world).find(
        ({ role, organisationId }) => role === "officer" && organisationId === aim.unitId,
      );
      const handOver = seat && ofPeople["hand over a seat"]![1]({ ...aim, seat });
      return Array.isArray(handOver) && [...handOver, send(aim.reviewer, "/registry/sheet", { file: [] })];
    },
  ],
  "erase contact data": [
    2,
    (aim) => {
      const { person } = aim;
      const path = "/registry/personal-data";
      // Without the handover, or its approval, the erasure must be refused.
      const handOver = aim.chooser.chance("handed over", 0.8) && ofPeople["hand over a seat"]![1](aim);
      return (
        person && [
          ...(Array.isArray(handOver) ? handOver : []),
          visit(administrator, path, {
            goal: path,
            fields: { who: [person.email], unit: [""], consent: ["yes"] },
            confirmedBy: "consent",
          }),
        ]
      );
    },
  ],
  "name a stand-in": [
    8,
    (aim) => {
      const standIn = choosePerson(aim);
      const naming = send(aim.seat?.personId, "/stand-in", {
        from: aim.day(aim.chooser.chance("from tomorrow", 0.4) ? 1 : 0),
        ...standIn,
      });
      return aim.seat && withLikelyApproval(aim, naming, standIn.email[0]);
    },
  ],
};
