import type { Decision, DecisionHead } from "../../schemas/decision.ts";
import type { Id } from "../../schemas/primitives.ts";
import type { Check } from "../../schemas/verification.ts";
import { composeDecision } from "../decisions/compose-decision.ts";
import { digestChains } from "../decisions/listed-nominations.ts";
import { shownDraft } from "../decisions/sign/shown-draft.rules.ts";
import { dayOf } from "../../schemas/values/dates.ts";
import { fewAtOnce } from "../platform/pure/few-at-once.ts";
import { decisionNumber } from "../../schemas/rules/decision-number.rules.ts";
import { finalResults } from "../votes/results.rules.ts";
import type { World } from "../ports/deps.ts";
import { checkAmendments } from "./check-amendments.rules.ts";
import { checkDecision, checkSeries } from "./check-decision.rules.ts";
import { checkPaper, type FoundPaper } from "./check-paper.rules.ts";
import { differing } from "./differing.rules.ts";
import { readable, readRecords } from "./read-records.ts";
import { verifyNominations } from "./verify-nominations.ts";
import { verifySeatOfSigner } from "./verify-seats.ts";
import { verifySigned } from "./verify-signed.ts";

/** Verifies a decision down to the ballots: paper, number, awardees, chains, dossiers, votes. */
export const verifyWholeDecision =
  (
    world: Pick<
      World,
      | "archive"
      | "ballotBoxes"
      | "ballotKeys"
      | "ballotSealer"
      | "castSeals"
      | "checkpoints"
      | "decisions"
      | "digester"
      | "files"
      | "nominations"
      | "readPaper"
      | "readSignature"
      | "registry"
      | "seatChanges"
      | "sessions"
      | "signingKey"
    >,
  ) =>
  async (decision: Decision): Promise<readonly Check[]> => {
    const ids = decision.awardees.map(({ nominationId }) => nominationId);
    const { sessionId, approval, openedAt } = decision;
    const named = sessionId === undefined ? [] : [sessionId];
    const below = await verifyNominations(world)(ids, named, [decision]);
    const session = below.sessions.find(({ id }) => id === sessionId);
    // Those who were chosen and are not honoured withdrew, or were frozen: their chains say so.
    const others = (session ? finalResults(session) : [])
      .filter(({ nominationId, outcome }) => outcome === "chosen" && !ids.includes(nominationId))
      .map(({ nominationId }) => nominationId);
    const { records } = await readRecords(world)(others);
    const nominations = {
      events: (id: Id) =>
        Promise.resolve([
          ...(below.records.find(({ nomination }) => nomination.id === id)?.events ?? []),
        ]),
    };
    const own = checkDecision({
      decision,
      session,
      records: [...below.records, ...records],
      chains: await digestChains({ nominations, digester: world.digester })(
        ids,
        approval?.at ?? openedAt,
      ),
    });
    return [
      own,
      ...(await verifySeatOfSigner(world)(decision)),
      ...(await verifyDraft(world)(decision)),
      ...(await verifyPaper(world)(decision)),
      ...(await verifySigned(world)(decision)),
      ...(await verifySeries(world)(decision)),
      ...(await verifyAmendments(world)(decision)),
      ...below.checks,
    ];
  };

/** Composes the draft again from the records and holds it against the one that the signer had read. */
const verifyDraft =
  (world: Pick<World, "digester" | "registry" | "sessions">) =>
  async (decision: Decision): Promise<readonly Check[]> => {
    const { approval } = decision;
    if (!approval) return [];
    const { name, at, link, draft } = approval;
    const checked = `Approval: ${name} at ${at}, by the link mailed to ${link.email}; the draft that was read, composed again from the records.`;
    const read = await readable("the draft", async () => {
      const composition = { signer: approval, day: dayOf(at), mode: "draft" } as const;
      // A draft has no address to be checked at.
      const paper = await composeDecision({ ...world, publicUrl: "" })(decision, composition);
      return shownDraft(paper, world.digester).digest;
    });
    const differences =
      read.outcome === "read"
        ? differing([{ what: "SHA-256 of the draft", recorded: draft, found: read.found }])
        : [read.why];
    return [{ checked, differences }];
  };

/** Checks the archived PDF of a decision, its digest and its signature. */
const verifyPaper =
  (world: Pick<World, "archive" | "readSignature" | "signingKey">) =>
  async (decision: Decision): Promise<readonly Check[]> => {
    const { file, state } = decision;
    if (!file) {
      const awaited = state === "issued" || state === "published";
      return [
        {
          checked: `Archived PDF: the decision is ${state}.`,
          differences: awaited ? ["the record names no PDF"] : [],
        },
      ];
    }
    const read = await readable("the archived PDF", () => world.archive.read(file));
    if (read.outcome === "spoilt") return [{ checked: "Archived PDF.", differences: [read.why] }];
    return checkPaper(decision, await foundIn(world, read.found), await world.signingKey());
  };

const foundIn = async (
  { readSignature }: Pick<World, "readSignature">,
  bytes: Uint8Array,
): Promise<FoundPaper> => {
  const { signer, ...found } = await readSignature(bytes);
  return { ...found, size: bytes.length, signedBy: signer?.publicKey };
};

/** Checks the numbers of a decision's year up to its own. */
const verifySeries =
  ({ decisions, registry }: Pick<World, "decisions" | "registry">) =>
  async ({ number, date }: Decision): Promise<readonly Check[]> => {
    if (number === undefined || date === undefined) return [];
    const year = Number(date.slice(0, 4));
    const read = await readable(`a decision of ${year}`, async () => {
      const [ids, all] = await Promise.all([
        decisions.numbered(year, number),
        everyHead({ decisions, registry }),
      ]);
      const known = new Map(all.map((one) => [one.id, one]));
      const given = await fewAtOnce(ids, async (id) =>
        id === undefined ? undefined : (known.get(id) ?? decisions.find(id)),
      );
      return { year, given, all };
    });
    return read.outcome === "read"
      ? [checkSeries(read.found)]
      : [{ checked: `Numbers of ${year}.`, differences: [read.why] }];
  };

/** Every decision that is known, in whatever state. */
export const everyHead = async ({
  decisions,
  registry,
}: Pick<World, "decisions" | "registry">): Promise<readonly DecisionHead[]> => {
  const seasons = await registry.seasons();
  return (await fewAtOnce(seasons, ({ id }) => decisions.heads(id))).flat();
};

/**
 * Checks that a decision and those that it amends, or that amend it, agree, and that their files are
 * still those that were issued: a record that was forged has no signature of ours behind it.
 */
const verifyAmendments =
  (
    world: Pick<
      World,
      | "archive"
      | "decisions"
      | "digester"
      | "readSignature"
      | "registry"
      | "sessions"
      | "signingKey"
    >,
  ) =>
  async (decision: Decision): Promise<readonly Check[]> => {
    const read = await readable("a decision that is bound to it", () => othersOf(world, decision));
    if (read.outcome === "spoilt") return [{ checked: "Amendments.", differences: [read.why] }];
    const others = read.found;
    const named = namedBy(decision);
    const bound = others.filter(
      ({ id, amends, state }) =>
        named.includes(id) || (amends?.decisionId === decision.id && state === "published"),
    );
    const papers = await fewAtOnce(bound, async (other) =>
      [...(await verifyPaper(world)(other)), ...(await verifyDraft(world)(other))].map((check) =>
        about(other, check),
      ),
    );
    return [checkAmendments({ decision, others }), ...papers.flat()];
  };

/** Those that amend a decision, and those that it names wherever they are. */
const othersOf = async (
  { decisions }: Pick<World, "decisions">,
  decision: Decision,
): Promise<Decision[]> => {
  const ofSeason = await decisions.heads(decision.seasonId);
  const amending = ofSeason.filter(({ amends }) => amends?.decisionId === decision.id);
  const ids = new Set([...amending.map(({ id }) => id), ...namedBy(decision)]);
  ids.delete(decision.id);
  const found = await fewAtOnce([...ids], decisions.find);
  return found.filter((one) => one !== undefined);
};

const namedBy = ({ amends, amendedBy = [] }: Decision): string[] => [
  ...(amends ? [amends.decisionId] : []),
  ...amendedBy.map(({ by }) => by),
];

const about = ({ id, number }: Decision, { checked, differences }: Check): Check => {
  const name = number === undefined ? id : decisionNumber(number);
  return {
    checked: `${name}: ${checked}`,
    differences: differences.map((difference) => `${name}: ${difference}`),
  };
};
