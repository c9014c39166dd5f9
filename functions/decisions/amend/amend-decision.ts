import { amendingProvisions } from "../../../schemas/catalogue/amending-provisions.ts";
import type { Decision } from "../../../schemas/decision.ts";
import { AmendingAct } from "../../../schemas/nomination.ts";
import type { DecisionPaper } from "../../../schemas/papers/paper.ts";
import { Id, type LocalDate } from "../../../schemas/primitives.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf, inForce } from "../../../schemas/values/dates.ts";
import { InvalidInput, NotFound } from "../../platform/pure/errors.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { counted } from "../../nominations/letter/grant.rules.ts";
import { decisionNumber } from "../../../schemas/rules/decision-number.rules.ts";
import type { World } from "../../ports/deps.ts";
import { signingSeat } from "../ask-signer.ts";
import { currentLines } from "../awardee-lines.rules.ts";
import { composeDecision } from "../compose-decision.ts";
import { decisionSubject } from "../decision-names.rules.ts";
import { findDecision } from "../find-decision.ts";
import { stillHonoured, whyNotAmend } from "../standing.rules.ts";
import { AmendDecisionPage, AmendPreviewPage, type AmendView } from "./amend-decision.page.tsx";
import { readAmendForm, typedAmendment, withAnotherRow } from "./read-amend-form.rules.ts";
import { drawnUp, startAmendment } from "./start-amendment.ts";

type Asked = Pick<SignedInVisit, "frame" | "viewer" | "params" | "method" | "form">;

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.executions,
  providers.publicUrl,
  providers.random,
  providers.registry,
  providers.sessions,
];

/** The form that amends an issued decision: filled in, seen as a draft, sent to the chairman. */
export const amendDecision =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, viewer, params, method, form }: Asked): Promise<Reply> => {
    const { decision } = await findDecision(world)(viewer, params["id"]);
    const act = AmendingAct.safeParse(params["act"]);
    if (!act.success) throw new NotFound("act");
    const there = `/decisions/${decision.id}`;
    if (method === "GET") {
      if (whyNotAmend(decision) !== undefined) return seeOther(there);
      const view = await viewOf(world, frame, decision, act.data, form, world.random.id("d"));
      return show(AmendDecisionPage({ ...view, errors: [] }));
    }
    const formId = Id.safeParse(form.get("decision"));
    if (!formId.success || !formId.data.startsWith("d-")) throw new InvalidInput("decision");
    // Sent twice: what was drawn up by the first form is shown again.
    if (form.get("action") === "send" && (await world.decisions.find(formId.data))) {
      return seeOther(`/decisions/${formId.data}?said=drafted`);
    }
    if (whyNotAmend(decision) !== undefined) return seeOther(`${there}?said=changed`);
    const view = await viewOf(world, frame, decision, act.data, form, formId.data);
    const action = form.get("action");
    if (action === "more") {
      return show(AmendDecisionPage({ ...view, typed: withAnotherRow(view.typed), errors: [] }));
    }
    if (action === "edit") return show(AmendDecisionPage({ ...view, errors: [] }));
    const read = readAmendForm(act.data, view.typed, view.lines);
    if (read.outcome === "wrong") {
      return show(AmendDecisionPage({ ...view, errors: read.errors }), 422);
    }
    const wanted = { ...read, id: formId.data, original: decision.id, act: act.data };
    if (action === "preview") {
      const drawn = await drawnUp(world, wanted);
      if (drawn.outcome !== "drafted") return seeOther(`${there}?said=changed`);
      return show(AmendPreviewPage({ ...view, paper: await draftOf(world, drawn.decision) }));
    }
    if (action !== "send") throw new InvalidInput("action");
    return (await startAmendment(world)(wanted)) === "drafted"
      ? seeOther(`/decisions/${formId.data}?said=drafted`)
      : seeOther(`${there}?said=changed`);
  };

const viewOf = async (
  { registry, clock: { now } }: Pick<World, "clock" | "registry">,
  frame: Frame,
  decision: Decision,
  act: AmendingAct,
  form: URLSearchParams,
  formId: string,
): Promise<AmendView> => {
  const ids = decision.awardees.map(({ nominee }) => nominee.organisationId);
  const season = await registry.season(decision.seasonId);
  if (!season) throw new NotFound("season");
  return {
    frame,
    act,
    formId,
    decisionId: decision.id,
    number: decisionNumber(decision.number ?? 0),
    subject: decisionSubject(decision, season.kind),
    lines: currentLines(decision, await registry.organisations(ids)),
    count: counted(stillHonoured(decision), frame.language),
    provision: provisionFor(act, dayOf(now())) ?? "",
    typed: typedAmendment(form),
  };
};

/** The text as whoever holds the signing seat today would read it. */
const draftOf = async (
  world: Pick<World, "clock" | "publicUrl" | "registry" | "sessions">,
  decision: Decision,
): Promise<DecisionPaper> => {
  const day = dayOf(world.clock.now());
  const [holder] = await world.registry.holdersOf(signingSeat, day);
  const signer = { name: holder?.person.name ?? "…", signsAs: holder?.role.signsAs };
  return composeDecision(world)(decision, { signer, day, mode: "draft" });
};

/** The provision on which an amendment of a day usually rests, as it is cited; none that we know of. */
const provisionFor = (act: AmendingAct, day: LocalDate): string | undefined =>
  amendingProvisions.find((provision) => provision.acts.includes(act) && inForce(provision, day))
    ?.citation;

export const handler = page({
  name: "amend-decision",
  for: "signed-in",
  run: inject(dependencies, amendDecision),
});
