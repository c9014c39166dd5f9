import * as providers from "#functions/adapters/providers.ts";
import { loadDeskContact, showDeadLink } from "#functions/auth/dead-link.ts";
import type { StateOf, ValuesOf } from "#functions/platform/forms/form.rules.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { inject } from "#functions/platform/inject.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { seeOther, htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Mandate } from "#schemas/ballots/ballot-box.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { Session, Voter } from "#schemas/votes/session.ts";
import { absenceRuleFor } from "../../seats/seats.rules.ts";
import { loadMandates } from "../../seats/seats.ts";
import { resolveBallotLink } from "../ballot-link.ts";
import { BallotStatePage, type BallotStatus, type RefusedAct } from "../ballot-state.page.tsx";
import { deputyMessages } from "./deputy.messages.ts";
import { DeputyPage, DeputyReviewPage, NamedDeputyPage } from "./deputy.page.tsx";
import { deputyForm, type DeputyFormError, takeBackForm } from "./deputy.rules.ts";
import { withdrawDeputy, prepareMandate, nameDeputy } from "./give-mandate.ts";

type LinkRequest = Pick<PageRequest, "method" | "form" | "pageContext"> & {
  readonly token: string;
};
type DeputyContext = {
  readonly session: Session;
  readonly linkRound: number;
  readonly voter: Voter;
  readonly request: LinkRequest;
  readonly mandate: Mandate | undefined;
};

/**
 * Handles the page on which a member names, views or withdraws a deputy. Only the member's own ballot link gives
 * access.
 */
export async function nameDeputyRoute(deps: Parameters<typeof nameDeputy>[0], request: LinkRequest): Promise<Reply> {
  const resolved = await resolveBallotLink(deps, request);
  const { pageContext } = resolved;
  if (resolved.outcome === "dead") return showDeadLink(deps, pageContext, resolved.why);
  const { session, voter, mandate, byDeputy, outcome } = resolved;
  const context = { session, linkRound: resolved.round, voter, request: { ...request, pageContext }, mandate };
  const status = request.method === "POST" ? 409 : 200;
  if (outcome !== "open" && outcome !== "deputed" && outcome !== "not-yet") {
    return showBallotStatus(deps, context, outcome, status);
  }
  if (byDeputy || absenceRuleFor(session).deputies === "none") return seeOther(ballotPath(context));
  const step = request.form.getAll("step").join();
  if (step === "take-back") return takeBack(deps, context);
  if (!mandate) return serveDeputyForm(deps, context, step);
  const showNamed = (namedStatus: 200 | 422, form?: StateOf<typeof takeBackForm>) =>
    htmlReply(pageContext, NamedDeputyPage, { session, mandate, ...(form && { form }) }, namedStatus);
  if (request.method === "GET") return showNamed(200);
  if (step === "") return showNamed(422, takeBackForm(pageContext.language).parse(request.form));
  // Resubmitting the same deputy is idempotent. To name a different one, the member must withdraw the current one
  // first.
  const { values } = deputyForm(pageContext.language).parse(request.form);
  return step === "name" && namesDeputy(values, mandate) ? serveDeputyForm(deps, context, step) : refuseAsLate(context);
}

/** A registered deputy keeps her registered name, so the typed one is not compared. */
const namesDeputy = (values: ValuesOf<typeof deputyForm> | undefined, { position, email }: Mandate): boolean =>
  values?.email === email && values.position === position;

/** Another deputy stands than the one whom the form names or takes back. */
function refuseAsLate({ request: { pageContext, form } }: DeputyContext): Promise<Reply> {
  return notRecorded(pageContext, pagePathname(pageContext), { form: deputyForm(pageContext.language).parse(form) });
}

const ballotPath = ({ request }: DeputyContext): string => routes.ballot(request.token);

async function showBallotStatus(
  deps: Pick<Deps, "clock" | "registry">,
  context: DeputyContext,
  ballotStatus: BallotStatus,
  status: number,
): Promise<Reply> {
  const { request, session, linkRound, mandate } = context;
  const { pageContext } = request;
  const contact = await loadDeskContact(deps);
  const ballotContext = {
    ...pageContext,
    path: pagePathname(pageContext).replace(/\/deputy$/, ""),
  };
  const props = { session, status: ballotStatus, linkRound, mandate, contact, refused: findRefusedAct(context) };
  return htmlReply(ballotContext, BallotStatePage, props, status);
}

/** A form that only repeats what was done in time has not failed. */
function findRefusedAct({ request: { method, form, pageContext }, mandate }: DeputyContext): RefusedAct | undefined {
  if (method !== "POST") return undefined;
  const isTakingBack = form.has("mandate");
  if (isTakingBack) return mandate ? "take-back" : undefined;

  const { values } = deputyForm(pageContext.language).parse(form);
  return mandate && values?.email === mandate.email ? undefined : "deputy";
}

async function takeBack(deps: Parameters<typeof nameDeputy>[0], context: DeputyContext): Promise<Reply> {
  const { session, voter, mandate, request } = context;
  if (!mandate) return seeOther(ballotPath(context));
  // The mandate shown on the form may have been replaced since.
  if (request.form.get("mandate") !== mandate.id) return refuseAsLate(context);
  const outcome = await withdrawDeputy(deps, session, voter, mandate);
  if (outcome === "already-cast") return showBallotStatus(deps, context, "by-deputy", 409);
  if (outcome === "closed") return showBallotStatus(deps, context, "closed", 409);
  return seeOther(ballotPath(context));
}

function serveDeputyForm(deps: Parameters<typeof nameDeputy>[0], context: DeputyContext, step: string): Promise<Reply> {
  const { session, voter, request } = context;
  const { pageContext } = request;
  const definition = deputyForm(pageContext.language);
  const props = { session, rule: absenceRuleFor(session) };
  if (request.method === "POST" && !["edit", "review", "name"].includes(step)) {
    const form = { ...definition.blank(), input: request.form };
    return htmlReply(pageContext, DeputyPage, { ...props, form, notOffered: true }, 400);
  }
  const refuse = ({ field, problem }: DeputyFormError) => ({
    errors: { [field]: deputyMessages[pageContext.language].errors[problem] },
  });
  return serveForm(request, {
    form: definition,
    isGoingBack: step === "edit",
    render: (form) => DeputyPage({ ...props, form }),
    save: async (values) => {
      if (step === "review") {
        const mandates = await loadMandates(deps, session, session.round);
        const prepared = await prepareMandate(deps, { session, mandates }, voter, values);
        if (prepared.error) return refuse(prepared.error);
        const review = { session, member: voter, mandate: prepared.mandate, form: values };
        return htmlReply(pageContext, DeputyReviewPage, review);
      }
      const result = await nameDeputy(deps, session, voter, values);
      switch (result.outcome) {
        case "refused":
          return refuse(result.error);
        case "named":
          return namesDeputy(values, result.mandate) ? pagePathname(pageContext) : refuseAsLate(context);
        case "seat-passed":
          return showDeadLink(deps, pageContext, "role-passed");
        case "already-cast":
        case "closed":
          return showBallotStatus(deps, context, result.outcome, 409);
      }
    },
  });
}

export const handler = page({
  name: "name-deputy",
  for: "link",
  run: inject(
    [
      providers.ballotBoxes,
      providers.clock,
      providers.hasher,
      providers.links,
      providers.mailer,
      providers.publicUrl,
      providers.random,
      providers.registry,
      providers.seating,
      providers.sessions,
    ],
    nameDeputyRoute,
  ),
});
