import { Id } from "../../../schemas/primitives.ts";
import type { Season } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { Forbidden, InvalidInput, NotFound } from "../../platform/pure/errors.ts";
import { reasonNotAsked } from "../../platform/pure/reason-not-asked.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { bodiesOf, type SessionBody } from "../session-body.rules.ts";
import { type Listing, listingFor, waitingNominations } from "../session-nominations.ts";
import { quorumForAll } from "../thresholds.rules.ts";
import { voteWords } from "../votes.messages.ts";
import { checkList } from "./check-list.ts";
import { OpenSessionPage } from "./open-session.page.tsx";
import { PreviewSessionPage } from "./preview-session.page.tsx";
import {
  type SessionForm,
  type SessionFormError,
  suggestedClosing,
  suggestedTitle,
} from "./session-form.rules.ts";
import { openSession, type Prepared, prepareSession } from "./start-session.ts";

type OpenVisit = Pick<SignedInVisit, "method" | "query" | "form" | "frame" | "viewer">;
type Desk = {
  readonly visit: OpenVisit;
  readonly season: Season;
  readonly body: SessionBody;
  readonly waiting: Listing;
};

const dependencies = [
  providers.clock,
  providers.executions,
  providers.nominations,
  providers.random,
  providers.registry,
  providers.sessions,
];

/** Opens a session over the nominations that wait: the form on GET; on POST a last look, then the act. */
export const openSessionRoute =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: OpenVisit): Promise<Reply> => {
    const { method, query, form, viewer } = visit;
    const season = await world.registry.season(query.get("season") ?? "");
    if (!season) throw new NotFound("season");
    const bodies = bodiesOf(viewer, await world.registry.clusters(season.year));
    const body = bodies.find(({ kind }) => kind === query.get("body"));
    if (!body) throw new Forbidden("session");
    if (method === "GET") {
      const desk = { visit, season, body, waiting: await listingFor(world)(season, body) };
      return formPage(world, desk, world.random.id("s"), blank(world, desk), []);
    }
    const waiting = await waitingNominations(world)(season, body);
    const desk = { visit, season, body, waiting };
    const id = Id.safeParse(form.get("id"));
    if (!id.success || !id.data.startsWith("s-")) throw new InvalidInput("id");
    const typed = typedIn(form);
    const opening = {
      id: id.data,
      season,
      body,
      waiting,
      openedBy: viewer.person.id,
      form: typed,
    };
    switch (form.getAll("step").join()) {
      case "edit":
        return formPage(world, desk, id.data, typed, []);
      case "open": {
        const opened = await openSession(world)(opening);
        if (opened.outcome === "refused") {
          return formPage(world, desk, id.data, typed, opened.errors);
        }
        const said = opened.outcome === "elsewhere" ? "?said=elsewhere" : "";
        return seeOther(`/sessions/${opened.session.id}${said}`);
      }
      default: {
        const prepared = await prepareSession(world)(opening);
        return prepared.outcome === "prepared"
          ? preview(desk, typed, prepared)
          : formPage(world, desk, id.data, typed, prepared.errors);
      }
    }
  };

const preview = (
  { visit, season }: Desk,
  form: SessionForm,
  { session, list }: Extract<Prepared, { outcome: "prepared" }>,
): Promise<Reply> =>
  show(
    PreviewSessionPage({
      frame: visit.frame,
      session,
      form,
      leftOut: list.leftOut,
      seasonName: season.name,
      keptBack: list.fit
        .filter(({ nominationId }) => !form.nominations.includes(nominationId))
        .map(({ name }) => name),
    }),
  );

const typedIn = (form: URLSearchParams): SessionForm => {
  const text = (name: string) => form.get(name) ?? "";
  return {
    title: text("title"),
    note: text("note"),
    agenda: text("agenda"),
    opensDate: text("opensDate"),
    opensTime: text("opensTime"),
    date: text("date"),
    time: text("time"),
    nominations: form.getAll("nominations"),
    keptReason: form.get("keptReason") ?? reasonNotAsked,
  };
};

const nameOf = ({ visit, body }: Desk): string =>
  body.kind === "council" ? voteWords[visit.frame.language].council : body.cluster.name;

const blank = ({ clock }: Pick<World, "clock">, desk: Desk): SessionForm => ({
  title: suggestedTitle({ season: desk.season, body: desk.body.kind }, desk.visit.frame.language),
  note: "",
  agenda: "",
  opensDate: "",
  opensTime: "",
  date: suggestedClosing(clock.now()),
  time: "17:00",
  nominations: desk.waiting.nominations.map(({ id }) => id),
  keptReason: "",
});

const formPage = async (
  world: Pick<World, "clock" | "nominations" | "registry">,
  desk: Desk,
  formId: string,
  form: SessionForm,
  errors: readonly SessionFormError[],
): Promise<Reply> => {
  const { visit, season, body, waiting } = desk;
  const day = dayOf(world.clock.now());
  const { fit, leftOut, electorate, rules } = await checkList(world)(season, body, waiting, {
    day,
    ticked: errors.length > 0 ? form.nominations : [],
  });
  const markup = OpenSessionPage({
    frame: visit.frame,
    formId,
    bodyName: nameOf(desk),
    seasonName: season.name,
    fit,
    leftOut,
    electorate,
    quorum: quorumForAll(fit, electorate, day, { rules }),
    form,
    errors,
  });
  return show(markup, errors.length > 0 ? 422 : 200);
};

export const handler = page({
  name: "open-session",
  for: "signed-in",
  run: inject(dependencies, openSessionRoute),
});
