import type { Decision, DecisionHead } from "../../schemas/decision.ts";
import { VerifyRecordInput, VerifyRecordOutput, type Check } from "../../schemas/verification.ts";
import * as providers from "../adapters/providers.ts";
import { type DepsFrom, inject } from "../platform/inject.ts";
import { step } from "../platform/step.ts";
import { yearOf } from "../../schemas/rules/decision-number.rules.ts";
import type { World } from "../ports/deps.ts";
import { readable } from "./read-records.ts";
import { readSubject } from "./read-subject.rules.ts";
import { verifyGone } from "./verify-checkpoints.ts";
import { verifyNominations } from "./verify-nominations.ts";
import { verifySeats } from "./verify-seats.ts";
import { verifyLost } from "./verify-signed.ts";
import { everyHead, verifyWholeDecision } from "./verify-whole-decision.ts";

const dependencies = [
  providers.archive,
  providers.ballotBoxes,
  providers.ballotKeys,
  providers.ballotSealer,
  providers.castSeals,
  providers.checkpoints,
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.files,
  providers.nominations,
  providers.provingKeys,
  providers.readPaper,
  providers.readSignature,
  providers.registry,
  providers.sealCheck,
  providers.seatChanges,
  providers.sessions,
  providers.signingKey,
];

/** Proves a decision, a nomination or a session from what is stored. Writes nothing. */
const verifyRecord =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ asked }: VerifyRecordInput): Promise<VerifyRecordOutput> => {
    const subject = readSubject(asked);
    if (!subject) return { outcome: "unreadable" };
    const { decisions, nominations, sessions } = world;
    const verified = async (): Promise<readonly Check[] | undefined> => {
      switch (subject.kind) {
        case "number": {
          const decision = await findNumbered(world, subject.number, subject.year);
          return decision
            ? verifyWholeDecision(world)(decision)
            : ((await verifyLost(world)(subject.number, subject.year)) ??
                (await verifyGone(world)(`${subject.number}/${subject.year}`)));
        }
        case "seal":
          return [await sealed(world)];
        case "seats":
          return verifySeats(world)();
        case "decision": {
          const decision = await decisions.find(subject.id);
          return decision ? verifyWholeDecision(world)(decision) : verifyGone(world)(subject.id);
        }
        case "nomination": {
          const nomination = await nominations.find(subject.id);
          return nomination
            ? (await verifyNominations(world)([subject.id])).checks
            : verifyGone(world)(subject.id);
        }
        case "session": {
          const session = await sessions.find(subject.id);
          const ids = session?.candidates.map(({ nominationId }) => nominationId);
          return ids
            ? (await verifyNominations(world)(ids, [subject.id])).checks
            : verifyGone(world)(subject.id);
        }
      }
    };
    const read = await readable(`the ${subject.called}`, verified);
    const checks =
      read.outcome === "read"
        ? read.found
        : [{ checked: `Record of the ${subject.called}.`, differences: [read.why] }];
    if (!checks) return { outcome: "not-found", subject: subject.called };
    const differs = checks.some(({ differences }) => differences.length > 0);
    return {
      outcome: differs ? "differs" : "fits",
      subject: subject.called,
      checks: [...checks, ...(subject.kind === "seal" ? [] : [await keysOf(world)])],
    };
  };

/** The decision that bears a number, even when the register of numbers leads elsewhere. */
const findNumbered = async (
  { decisions, registry }: Pick<World, "decisions" | "registry">,
  number: number,
  year: number,
): Promise<Decision | undefined> => {
  const bears = (one: DecisionHead) =>
    one.number === number && one.date !== undefined && yearOf(one.date) === year;
  const registered = await decisions.byNumber(number, year);
  if (registered && bears(registered)) return registered;
  const bearer = (await everyHead({ decisions, registry })).find(bears);
  return bearer && decisions.find(bearer.id);
};

/** Says by which keys all this holds, so that whoever has written them down can tell them from others. */
const keysOf = async ({ provingKeys }: Pick<World, "provingKeys">): Promise<Check> => {
  const { decisions, stamps, checkpoints } = await provingKeys();
  return {
    checked: `Keys, by the SHA-256 of their public halves: decisions ${decisions}; stamps of ballots ${stamps}; checkpoints ${checkpoints}.`,
    differences: [],
  };
};

/** Whether decisions can be signed and sealed today as they are meant to be. */
const sealed = async ({ sealCheck, clock }: Pick<World, "clock" | "sealCheck">): Promise<Check> =>
  sealCheck
    ? {
        checked: "Seal, signing key and certificates, as they are configured.",
        differences: [...(await sealCheck(clock.now()))],
      }
    : { checked: "Seal and certificate are samples without legal force.", differences: [] };

export const handler = step({
  name: "verify-record",
  input: VerifyRecordInput,
  output: VerifyRecordOutput,
  run: inject(dependencies, verifyRecord),
});
