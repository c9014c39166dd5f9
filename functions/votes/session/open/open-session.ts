import * as providers from "#functions/adapters/providers.ts";
import { lacksConfirmedPrize } from "#functions/nominations/prize/prize.rules.ts";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { type Consent, readConsent } from "#functions/platform/pure/consent.ts";
import { Forbidden, IllegalMove, InvalidInput, NotFound } from "#functions/platform/pure/errors.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { buildLegalRegister } from "#schemas/law/legal-register.rules.ts";
import { Id, type Language } from "#schemas/primitives.ts";
import type { Season } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { roundQuorum } from "../../results/thresholds.rules.ts";
import { newMeetingPath } from "../bloc-paths.rules.ts";
import { meetingMessages } from "../meeting.messages.ts";
import { findOrganiserSeat, listOpenableBodies, type SessionBody } from "../session-body.rules.ts";
import {
  type WaitingList,
  loadPassedOnBodies,
  mayActForLeader,
  loadWaitingList,
  loadWaitingListWithHistory,
} from "../session-nominations.ts";
import { voteMessages } from "../votes.messages.ts";
import { checkSessionEligibility } from "./check-session-eligibility.ts";
import { openSessionForm, toSessionForm } from "./open-form.rules.ts";
import { OpenSessionPage } from "./open-session.page.tsx";
import { openingMessages } from "./opening.messages.ts";
import { type PrepareSessionResult, prepareSession } from "./prepare-session.ts";
import { PreviewSessionPage } from "./preview-session.page.tsx";
import {
  type SessionForm,
  type SessionFormError,
  suggestClosingDay,
  suggestSessionTitle,
} from "./session-form.rules.ts";
import { openSession } from "./start-session.ts";

type OpenSessionRequest = Pick<SignedInRequest, "method" | "query" | "form" | "pageContext" | "viewer">;
type FormContext = {
  readonly request: OpenSessionRequest;
  readonly season: Season;
  readonly body: SessionBody;
  readonly waiting: WaitingList;
};

const dependencies = [
  providers.clock,
  providers.earlierAwards,
  providers.executions,
  providers.nominations,
  providers.random,
  providers.registry,
  providers.seatChanges,
  providers.sessions,
];

/**
 * Handles the page for opening a session on the waiting nominations. GET shows the form; POST shows a preview, then
 * opens the session.
 */
export async function openSessionRoute(
  deps: DepsFrom<typeof dependencies>,
  request: OpenSessionRequest,
): Promise<Reply> {
  const { method, query, form, viewer } = request;
  const season = await deps.registry.findSeason(query.get("season") ?? "");
  if (!season) throw new NotFound("The requested season was not found");
  const clusters = await deps.registry.listClusters(season.year, season.allianceId);
  const clusterId = query.get("cluster");
  const isRequested = (body: SessionBody) =>
    body.kind === query.get("body") &&
    (body.kind === "council" ? season.allianceId === undefined : clusterId === null || body.cluster.id === clusterId);
  const body =
    listOpenableBodies(viewer, clusters).find(isRequested) ??
    (await loadPassedOnBodies(deps, viewer, season, clusters)).find(isRequested);
  // The desk got this form while the leader was silent, and the cluster has voted since.
  if (!body && method === "POST" && query.get("body") === "cluster" && mayActForLeader(viewer, season))
    throw new IllegalMove(`No cluster's vote in season ${season.id} is passed on to the desk any more`);
  if (!body) throw new Forbidden(`The viewer may not open a session of the requested body in season ${season.id}`);
  const { language } = request.pageContext;
  const definition = openSessionForm(language);
  // Only opening a session needs the earlier ones, so a GET reads less.
  if (method === "GET") {
    const waiting = await loadWaitingList(deps, season, body);
    const blank = definition.blank({
      title: suggestSessionTitle({ season, body: body.kind }),
      date: suggestClosingDay(deps.clock.now()),
      time: "17:00",
      nominations: waiting.nominations.map(({ id }) => id),
    });
    return showForm(deps, { request, season, body, waiting }, deps.random.id("s"), blank, 200);
  }
  const waiting = await loadWaitingListWithHistory(deps, season, body);
  const context = { request, season, body, waiting };
  const id = parseSessionId(form);
  const step = form.getAll("step").join();
  return serveForm(request, {
    form: definition,
    isGoingBack: step === "edit",
    show: (state, status) => showForm(deps, context, id, state, status),
    save: async (values, posted) => {
      const refuse = (errors: readonly SessionFormError[]) =>
        showForm(deps, context, id, { ...posted, errors: explainErrors(errors, language) }, 422);
      const opening = {
        id,
        season,
        body,
        waiting,
        openedBy: viewer.person.id,
        form: toSessionForm(values),
      };
      if (step !== "open" || readConsent(form) === "missing") {
        const prepared = await prepareSession(deps, opening);
        return prepared.outcome === "prepared"
          ? showPreview(deps, context, opening.form, prepared, step === "open" ? "missing" : "asked")
          : refuse(prepared.errors);
      }
      const result = await openSession(deps, opening);
      if (result.outcome === "refused") return refuse(result.errors);
      const noticeQuery = result.outcome === "elsewhere" ? "?said=elsewhere" : "";
      return `${routes.session(result.session.id)}${noticeQuery}`;
    },
  });
}

function parseSessionId(form: URLSearchParams): Id {
  const id = Id.safeParse(form.get("id"));
  if (!id.success || !id.data.startsWith("s-")) throw new InvalidInput("The form field id is not a valid session id");
  return id.data;
}

function explainErrors(errors: readonly SessionFormError[], language: Language): FormState["errors"] {
  const messages = {
    ...openingMessages[language].form.errors,
    ...meetingMessages[language].errors,
  };
  return errors.map(({ field, problem, names = [] }) => ({
    field,
    message: messages[problem](abridgeNames(names, language)),
  }));
}

const showPreview = async (
  { registry }: DepsFrom<typeof dependencies>,
  { request, season, body }: FormContext,
  form: SessionForm,
  { session, list }: Extract<PrepareSessionResult, { outcome: "prepared" }>,
  consent: Consent,
): Promise<Reply> =>
  htmlReply(
    request.pageContext,
    PreviewSessionPage,
    {
      session,
      form,
      consent: session.early ? consent : "not-asked",
      ineligible: list.ineligible,
      lacksPrize:
        body.kind === "council" &&
        lacksConfirmedPrize(
          session.candidates,
          toLocalDate(session.closesAt),
          buildLegalRegister(await registry.listLegalChanges()),
        ),
      seasonName: season.name,
      keptBack: list.eligible
        .filter(({ nominationId }) => !form.nominations.includes(nominationId))
        .map(({ name }) => name),
    },
    consent === "missing" ? 422 : 200,
  );

const bodyDisplayName = ({ request, body }: FormContext): string =>
  body.kind === "council" ? voteMessages[request.pageContext.language].council : body.cluster.name;

async function showForm(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  context: FormContext,
  formId: string,
  { input, errors }: FormState,
  status: number,
): Promise<Reply> {
  const { request, season, body, waiting } = context;
  const day = toLocalDate(deps.clock.now());
  const { eligible, ineligible, electorate, unrepresented, rules } = await checkSessionEligibility(
    deps,
    season,
    body,
    waiting,
    {
      day,
      selectedIds: errors.length > 0 ? input.getAll("nominations") : [],
    },
  );
  const props = {
    formId,
    bodyName: bodyDisplayName(context),
    seasonName: season.name,
    unrepresented,
    ...(body.kind === "cluster" &&
      findOrganiserSeat(request.viewer, body.cluster) && {
        meetingPath: newMeetingPath(season, body.cluster),
      }),
    eligible,
    ineligible,
    electorate,
    quorum: roundQuorum({ candidates: [...eligible], electorate: [...electorate], results: [], rules }, 1, day),
    form: {
      ...openSessionForm(request.pageContext.language, eligible, electorate).blank(),
      input,
      errors,
    },
  };
  return htmlReply(request.pageContext, OpenSessionPage, props, status);
}

export const handler = page({
  name: "open-session",
  for: audiences.sessionOrganisers,
  run: inject(dependencies, openSessionRoute),
});
