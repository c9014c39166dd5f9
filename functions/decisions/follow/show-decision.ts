import type { Decision } from "../../../schemas/decision.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { unreachedBy } from "../../platform/mails/unreached.rules.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { signersOf } from "../ask-signer.ts";
import { currentLines } from "../awardee-lines.rules.ts";
import { decisionSubject } from "../decision-names.rules.ts";
import { findDecision } from "../find-decision.ts";
import { frozenIn } from "../listed-nominations.ts";
import { DecisionPage, type DecisionSaid } from "./decision.page.tsx";

type Asked = Pick<SignedInVisit, "frame" | "viewer" | "params" | "query">;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.mailRecords,
  providers.nominations,
  providers.registry,
];

type Reading = DepsFrom<typeof dependencies>;

/** The desk's page of one decision, drafts and cancelled ones included. */
export const showDecision =
  (world: Reading) =>
  async ({ frame, viewer, params, query }: Asked): Promise<Reply> => {
    const { decision } = await findDecision(world)(viewer, params["id"]);
    const [season, organisations, { may, own }, mails, frozen] = await around(world)(decision);
    if (!season) throw new NotFound("season");
    const signers = may.map(({ person }) => person.id);
    return show(
      DecisionPage({
        frame,
        decision,
        subject: decisionSubject(decision, season.kind),
        season: season.name,
        lines: currentLines(decision, organisations),
        signer: may[0]?.person.name,
        // While a signature is awaited, those who held the seat before do not matter.
        unreached: unreachedBy(mails, world.clock.now())
          .filter(({ personId }) => decision.state !== "waiting" || signers.includes(personId))
          .map(({ name }) => name),
        own: decision.state === "waiting" ? own : [],
        frozen: frozen.map(({ nominee }) => nominee.name),
        said: known.find((said) => said === query.get("said")),
      }),
    );
  };

const around = (world: Reading) => (decision: Decision) =>
  Promise.all([
    world.registry.season(decision.seasonId),
    world.registry.organisations(decision.awardees.map(({ nominee }) => nominee.organisationId)),
    signersOf(world)(decision),
    world.mailRecords.about(decision.id),
    decision.state === "waiting" ? frozenIn(world)(decision) : [],
  ]);

const known: readonly DecisionSaid[] = ["before", "reminded", "drafted", "cancelled", "changed"];

export const handler = page({
  name: "show-decision",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.decisions.get().find(id),
  run: inject(dependencies, showDecision),
});
