import type { Approval, Decision, IssuedFile } from "../../../schemas/decision.ts";
import type { Id, Instant, LocalDate } from "../../../schemas/primitives.ts";
import { IssueDecisionInput, IssueDecisionOutput } from "../../../schemas/steps.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { after, dayOf } from "../../../schemas/values/dates.ts";
import { IllegalMove, NotFound } from "../../platform/pure/errors.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { sealHeadsNow } from "../../platform/seal-heads.ts";
import { step } from "../../platform/step.ts";
import { retryOnConflict } from "../../platform/retry-on-conflict.ts";
import { decisionNumber, yearOf } from "../../../schemas/rules/decision-number.rules.ts";
import type { World } from "../../ports/deps.ts";
import { composeDecision } from "../compose-decision.ts";
import { digestChains, frozenIn, noteDecision } from "../listed-nominations.ts";
import { folderOf } from "../signed-file.ts";
import { signerOf } from "../signer.rules.ts";

/** Decisions on commendation are kept for good; a store's lock needs an end. */
const keptSeconds = 70 * 366 * 86_400;

const dependencies = [
  providers.archive,
  providers.checkpoints,
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.mode,
  providers.movedHeads,
  providers.nominations,
  providers.drawSealedDecision,
  providers.publicUrl,
  providers.registry,
  providers.sessions,
  providers.sign,
];

/**
 * Numbers, draws, signs and keeps an approved decision. Each part is safe to repeat: the audit digest
 * is fixed before the number, number and date are given once, and the first file that is kept stays.
 * While it has no number and somebody on its list is frozen, it is cancelled instead.
 */
export const issueDecision =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ decisionId }: IssueDecisionInput): Promise<IssueDecisionOutput> => {
    const numbered = await numberedUnlessFrozen(world, decisionId);
    if (numbered === "held") return {};
    const { number, date, approval } = numbered;
    if (number === undefined || date === undefined || !approval) throw new IllegalMove("no number");
    if (!numbered.file) {
      const composition = { signer: approval, day: date, mode: world.mode };
      const paper = await composeDecision(world)(numbered, composition);
      const drawn = await world.drawDecision(paper);
      const at = world.clock.now();
      const reason = `Ban hành Quyết định số ${decisionNumber(number)}, đã được phê duyệt lúc ${approval.at}`;
      const bytes = await world.sign({ bytes: drawn, at, reason });
      const file = await keep(world, numbered, { bytes, until: after(at, keptSeconds) });
      await world.decisions.save({ ...numbered, state: "issued", file });
    }
    await sealHeadsNow(world);
    return { number: decisionNumber(number) };
  };

/** Gives a signed decision its number, or holds it: whoever freezes somebody on its list comes before or after. */
const numberedUnlessFrozen = (
  world: Pick<World, "clock" | "decisions" | "digester" | "nominations">,
  id: Id,
): Promise<Decision | "held"> =>
  retryOnConflict(async () => {
    const decision = await world.decisions.find(id);
    if (!decision) throw new NotFound(id);
    const { approval } = decision;
    if (decision.cancelled?.why === "frozen") return "held";
    if (decision.number === undefined && (await frozenIn(world)(decision)).length > 0) {
      await hold(world, decision);
      return "held";
    }
    if (!approval) throw new IllegalMove("not signed");
    const digested = await digestedOnce(world, decision, approval);
    return world.decisions.number(digested, dayOf(approval.at));
  });

/** Keeps the file below its number, and one that amends another below that one's, too: no table leads there. */
const keep = async (
  { archive }: Pick<World, "archive">,
  { id, number = 0, date = "", amends }: Decision,
  { bytes, until }: { readonly bytes: Uint8Array; readonly until: Instant },
): Promise<IssuedFile> => {
  const below = (one: number, day: LocalDate) => `${folderOf(one, yearOf(day))}/${id}.pdf`;
  if (amends) await archive.keep(below(amends.number, amends.date), bytes, until);
  return archive.keep(below(number, date), bytes, until);
};

/** What was signed honours everybody on the list or nobody: the others need another draft. */
const hold = async (
  { decisions, clock }: Pick<World, "clock" | "decisions">,
  decision: Decision,
): Promise<void> => {
  const cancelled = { at: clock.now(), why: "frozen", by: { kind: "system" } } as const;
  await decisions.save({ ...decision, state: "cancelled", cancelled, resumed: true });
};

/** Fixes what the paper says about the audit chains, and notes that the workflow was resumed. */
const digestedOnce = async (
  world: Pick<World, "clock" | "decisions" | "digester" | "nominations">,
  decision: Decision,
  { at }: Approval,
): Promise<Decision> => {
  if (decision.chainHead !== undefined) return decision;
  // Before the digest: an event that came later with the same moment would change it.
  await noteSigned(world, decision);
  const ids = decision.awardees.map(({ nominationId }) => nominationId);
  const chainHead = await digestChains(world)(ids, at);
  return world.decisions.save({ ...decision, resumed: true, chainHead });
};

/** Whoever an amending decision concerns has ended, and learns of it when it is published. */
const noteSigned = async (
  world: Pick<World, "clock" | "nominations">,
  decision: Decision,
): Promise<void> => {
  const note = {
    kind: "signed",
    actor: signerOf(decision),
    facts: { decision: decision.id },
  } as const;
  await fewAtOnce(decision.awardees, ({ nominationId }) =>
    noteDecision(world)(nominationId, note, (one) => (one.state === "closed" ? undefined : one)),
  );
};

export const handler = step({
  name: "issue-decision",
  input: IssueDecisionInput,
  output: IssueDecisionOutput,
  run: inject(dependencies, issueDecision),
});
