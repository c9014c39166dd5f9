import { citeAsFiled, citeSubmission } from "#functions/nominations/dispatch/citations.rules.ts";
import { renumberingMessages } from "#functions/nominations/dispatch/renumbering.messages.ts";
import { toRenumberingKey } from "#functions/nominations/dispatch/waiting-renumbering.rules.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { Forbidden, NotFound } from "#functions/platform/pure/errors.ts";
import { mapInBatches } from "#functions/platform/pure/map-in-batches.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { findSecondPersons } from "#functions/who-may-act/second-persons.ts";
import { Id } from "#schemas/primitives.ts";
import { Account, type Person, type Seat } from "#schemas/registry/registry.ts";
import {
  getStandingNumber,
  type ProvinceSubmission,
  type Renumbering,
} from "#schemas/submissions/province-submission.ts";
import { isSamePaper } from "#schemas/submissions/submission-reference.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { startWriteBudget } from "../answers/apply-answer.ts";
import { findSenderSeat, selectSenderSeats, type SenderRequest, type SenderSeat } from "../sender.ts";
import { finishRenumbering } from "./apply-renumbering.ts";
import { findConfirmationProblem, findProposalProblem, loadLinkedSubmissions, saveSteps } from "./renumbering-steps.ts";
import { RenumberingPage, type RenumberingPageProps } from "./renumbering.page.tsx";
import {
  applyRenumbering,
  confirmationForm,
  dropForm,
  type LinkedRenumberings,
  mayConfirmRenumbering,
  proposalForm,
} from "./renumbering.rules.ts";

type RenumberDeps = Pick<
  Deps,
  "clock" | "files" | "hasher" | "mailer" | "nominations" | "publicUrl" | "registry" | "submissions"
>;

/** A filed paper, and who is looking at it. Only its alliance's senders may propose a correction. */
type Viewed = {
  readonly paper: ProvinceSubmission;
  readonly seat: SenderSeat;
  readonly person: Person;
  readonly isSender: boolean;
  /** Set while a correction waits. */
  readonly linked: LinkedRenumberings | undefined;
};

type Waiting = NonNullable<ProvinceSubmission["renumbering"]>;

/**
 * Corrects the number and date of a filed submission or proposal: opens its signed copy (`?file=`), or proposes
 * (`number`), drops (`drop`) or confirms a correction. A decision is corrected through one of its lines instead.
 */
export function renumberPaper(deps: RenumberDeps, request: SenderRequest): Promise<Reply> {
  const { method, query, form } = request;
  return retryOnConflict(async () => {
    const viewed = await loadViewed(deps, request);
    const { paper, isSender } = viewed;
    const { renumbering } = paper;

    if (method === "GET" && query.has("file")) return openSignedCopy(deps, paper, query.get("file"));
    if (method === "GET" && (renumbering || !isSender)) return show(request, viewed);
    if (method === "GET" || form.has("number")) return serveProposal(deps, request, viewed);
    if (renumbering) return (form.has("drop") ? drop : confirm)(deps, request, viewed, renumbering);

    // An answer that arrives again finishes what the first may have left.
    await finishRenumbering(deps, paper, startWriteBudget(deps));
    return compareWithSettled(deps, request, paper);
  });
}

/** Answers a confirmation or a refusal of a correction that no longer waits. */
function compareWithSettled(deps: RenumberDeps, request: SenderRequest, paper: ProvinceSubmission): Promise<Reply> {
  const { pageContext, form } = request;
  const { renumbered, droppedRenumbering } = paper;
  const key = form.get("drop") ?? form.get("compared") ?? "";
  const confirmed = renumbered && toRenumberingKey(renumbered) === key ? renumbered.confirmed : undefined;
  const dropping = dropForm(pageContext.language).parse(form);
  const repeatsDrop = droppedRenumbering === hashDrop(deps, key, dropping.values?.why ?? "");

  return answerSettled(pageContext, renumberingUrl(request), {
    isRepeat: form.has("drop") ? repeatsDrop : confirmed !== undefined,
    form: dropping,
    answered: confirmed && { name: confirmed.by.name, at: confirmed.at },
  });
}

const hashDrop = ({ hasher }: RenumberDeps, key: string, reason: string): string =>
  hasher(JSON.stringify([key, reason]));

const renumberingUrl = ({ pageContext }: SenderRequest): string => `${pagePathname(pageContext)}?renumber`;

const reloadPage = (request: SenderRequest): Reply => seeOther(renumberingUrl(request));

async function loadViewed(deps: RenumberDeps, { params, seats }: SenderRequest): Promise<Viewed> {
  const id = Id.safeParse(params.id).data;
  const paper = id === undefined ? undefined : await deps.submissions.find(id);
  if (paper?.state !== "issued" || paper.kind === "decision") throw new NotFound("The URL names no sent submission");

  const { seat, isSender } = await findViewingSeat(deps, seats, paper);
  const person = seat && (await deps.registry.findPerson(seat.personId));
  if (!seat || !person) throw new NotFound("The URL names no sent submission");
  const linked = paper.renumbering && (await loadLinkedSubmissions(deps, paper, paper.renumbering));
  return { paper, seat, person, isSender, linked };
}

/** The desk and the administrators may be any alliance's second person, so they open this page of its paper. */
async function findViewingSeat(deps: RenumberDeps, seats: readonly SenderSeat[], paper: ProvinceSubmission) {
  const senderSeat = await findSenderSeat(deps, seats, paper);
  return { seat: senderSeat ?? seats.find(({ role }) => role !== "reviewer"), isSender: senderSeat !== undefined };
}

async function openSignedCopy({ files }: RenumberDeps, paper: ProvinceSubmission, page: string | null): Promise<Reply> {
  const file = paper.issue?.signed[Number(page) - 1];
  if (!file) throw new NotFound(`The signed copy of submission ${paper.id} has no such page`);
  return seeOther(await files.createViewUrl(file));
}

function show(
  { pageContext }: SenderRequest,
  { paper, person, isSender, linked }: Viewed,
  feedback: Pick<RenumberingPageProps, "confirmation" | "dropping" | "problem" | "proposal"> = {},
  status = 200,
): Promise<Reply> {
  const mayConfirm = paper.renumbering !== undefined && mayConfirmRenumbering(paper.renumbering.proposed, person);
  return htmlReply(pageContext, RenumberingPage, { paper, isSender, mayConfirm, linked, ...feedback }, status);
}

function serveProposal(deps: RenumberDeps, request: SenderRequest, viewed: Viewed): Promise<Reply> {
  const { paper, seat, person, isSender } = viewed;
  if (!isSender) throw new Forbidden(`Only its alliance corrects the number of submission ${paper.id}`);

  const { language } = request.pageContext;
  const { problems } = renumberingMessages[language];
  const standing = getStandingNumber(paper);
  const at = deps.clock.now();

  return serveForm(request, {
    form: proposalForm(language, paper, toLocalDate(at)),
    defaults: { number: String(standing.number), date: standing.date },
    show: (proposal, status) => show(request, viewed, { proposal }, status),
    save: async ({ number, date, reason, swaps }) => {
      const corrected = { ...number, date };
      if (paper.renumbering)
        return toRenumberingKey(paper.renumbering) === toRenumberingKey(corrected) &&
          paper.renumbering.reason === reason
          ? reloadPage(request)
          : { errors: { number: problems.alreadyOpen }, status: 409 };
      if (isSamePaper(citeAsFiled({ ...paper, ...corrected }), citeSubmission(paper)))
        return { errors: { number: problems.unchanged } };

      const obstacle = await findProposalProblem(deps, paper, corrected, swaps);
      if (obstacle) return { errors: { [obstacle === "afterAnswer" ? "date" : "number"]: problems[obstacle] } };
      const second = await findSecondPersons(deps, toOverseer(seat), [person]);
      if (!second) return { errors: { number: problems.nobody } };

      const renumbering = { ...corrected, reason, proposed: { by: Account.parse(person), at }, asked: second.seat };
      const news = { step: "proposed", paper, corrected, byName: person.name, reason } as const;
      await saveSteps(deps, [{ after: { ...paper, renumbering }, news, recipients: second.people }]);
      return reloadPage(request);
    },
  });
}

const toOverseer = ({ role, organisationId }: SenderSeat): Seat =>
  role === "reviewer" ? { role, organisationId } : deskSeat;

/** Confirms a correction, with those of other papers that give up a number for it. */
async function confirm(deps: RenumberDeps, request: SenderRequest, viewed: Viewed, waiting: Waiting): Promise<Reply> {
  const { paper, seat, person, linked } = viewed;
  if (!mayConfirmRenumbering(waiting.proposed, person))
    throw new Forbidden(`The correction of submission ${paper.id} needs an independent second person`);

  const { others = [], blocker } = linked ?? {};
  if (blocker) return show(request, viewed, {}, 409);
  const confirmation = confirmationForm(request.pageContext.language, waiting, others).parse(request.form);
  if (!confirmation.values) return show(request, viewed, { confirmation }, 422);

  const corrections = [{ paper, renumbering: waiting }, ...others];
  const problem = await findConfirmationProblem(deps, corrections, person);
  if (problem) return show(request, viewed, { problem }, 409);

  const confirmed = { by: Account.parse(person), as: actorFromSeat(seat), at: deps.clock.now() };
  const steps = await mapInBatches(corrections, async ({ paper: before, renumbering }) => ({
    after: applyRenumbering(before, renumbering, confirmed),
    news: { step: "confirmed", paper: before, corrected: renumbering, byName: person.name } as const,
    recipients: await loadProposer(deps, viewed, renumbering),
  }));
  await saveSteps(deps, steps);

  const deadline = startWriteBudget(deps);
  for (const { after } of steps) await finishRenumbering(deps, after, deadline);
  return reloadPage(request);
}

/** Its proposer withdraws a correction, or somebody else refuses it. */
async function drop(deps: RenumberDeps, request: SenderRequest, viewed: Viewed, waiting: Waiting): Promise<Reply> {
  const { paper, person } = viewed;
  const key = toRenumberingKey(waiting);
  if (request.form.get("drop") !== key) return compareWithSettled(deps, request, paper);

  const dropping = dropForm(request.pageContext.language).parse(request.form);
  if (!dropping.values) return show(request, viewed, { dropping }, 422);

  const { renumbering: _dropped, ...rest } = paper;
  const after = { ...rest, droppedRenumbering: hashDrop(deps, key, dropping.values.why) };
  const news = {
    step: "dropped",
    paper,
    corrected: waiting,
    byName: person.name,
    reason: dropping.values.why,
  } as const;
  await saveSteps(deps, [{ after, news, recipients: await loadProposer(deps, viewed, waiting) }]);
  return reloadPage(request);
}

/** Loads the proposer as the recipient of an answer, unless it is her own or the paper's page is now closed to her. */
async function loadProposer(deps: RenumberDeps, viewed: Viewed, { proposed }: Renumbering): Promise<Person[]> {
  const { id } = proposed.by;
  if (id === viewed.person.id) return [];

  const [proposer, seats] = await Promise.all([
    deps.registry.findPerson(id),
    deps.registry.listSeatsByPerson(id, toLocalDate(deps.clock.now())),
  ]);
  const { seat } = await findViewingSeat(deps, selectSenderSeats(seats), viewed.paper);
  return proposer && seat ? [proposer] : [];
}
