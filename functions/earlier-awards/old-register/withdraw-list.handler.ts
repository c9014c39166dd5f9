import * as providers from "#functions/adapters/providers.ts";
import { findSuccessorSeat } from "#functions/nominations/eligibility/load-lineages.ts";
import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { selectListPage } from "#functions/platform/numbered-pages/paging.rules.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { actorFromSeat, findAllianceManagerSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply, seeOther } from "#functions/platform/reply.ts";
import { retryOnConflict } from "#functions/platform/retry-on-conflict.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import { loadPeopleWho } from "#functions/who-may-act/load-people-who.ts";
import { loadJudge } from "#functions/who-may-act/own-case.ts";
import { rowsPerPart } from "#schemas/earlier-awards/award-list.rules.ts";
import type { AwardList } from "#schemas/earlier-awards/award-list.ts";
import { Id } from "#schemas/primitives.ts";
import type { PersonRole } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { listEntryActions } from "../earlier-award.rules.ts";
import { reasonForm } from "../entry-form.rules.ts";
import { loadUnitScopes } from "../load-entries.ts";
import { loadListedEntries } from "../paper-lines.ts";
import { listWithdrawnMail } from "./award-list.mails.ts";
import { AwardListPage, type ListRow } from "./award-list.page.tsx";
import { finishAwardList, requestBudgetSeconds } from "./finish-list.ts";

const dependencies = [
  providers.clock,
  providers.earlierAwards,
  providers.hasher,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
  providers.stalls,
];

type ListDeps = DepsFrom<typeof dependencies>;
type ListRequest = SignedInRequest<{ id: string }>;

/** Shows a loaded list, and takes all of it back. A post to a list whose writes were cut off continues them. */
export function withdrawList(deps: ListDeps, request: ListRequest): Promise<Reply> {
  return retryOnConflict(async () => {
    const { pageContext, method, form } = request;
    const { list, seat } = await loadOwnList(deps, request);
    const path = routes.oldAwardList(list.id);
    if (method === "POST" && (list.state !== "loaded" || form.has("continue"))) {
      await finishAwardList(deps, list.id, requestBudgetSeconds);
      return form.has("continue") ? seeOther(path) : compareWithRecorded(request, list);
    }

    const part = selectListPage(list.entries, request.query, rowsPerPart);
    const shown = { list, part, rows: await loadRows(deps, request, part.items) };
    return serveForm(request, {
      form: reasonForm(pageContext.language),
      render: (state) =>
        AwardListPage({ ...shown, barred: shown.rows.filter(({ isBarred }) => isBarred), form: state }),
      save: async ({ reason }, posted) => {
        const barred = (await loadRows(deps, request, list.entries)).filter(({ isBarred }) => isBarred);
        if (barred.length > 0) return htmlReply(pageContext, AwardListPage, { ...shown, barred, form: posted }, 409);
        await recordWithdrawal(deps, request, list, { seat, reason });
        return path;
      },
    });
  });
}

function compareWithRecorded({ pageContext, form: posted }: ListRequest, { id, withdrawn }: AwardList): Promise<Reply> {
  const form = reasonForm(pageContext.language).parse(posted);
  return answerSettled(pageContext, routes.oldAwardList(id), {
    isRepeat: withdrawn !== undefined && withdrawn.reason === form.values?.reason,
    form,
    answered: withdrawn && { name: withdrawn.by.name, at: withdrawn.at },
  });
}

async function loadOwnList(deps: ListDeps, { viewer, params }: ListRequest) {
  const { data: id } = Id.safeParse(params.id);
  const list = id === undefined ? undefined : await deps.earlierAwards.findList(id);
  const reviewerSeats = viewer.seats.filter(({ role }) => role === "reviewer");
  const seat =
    list &&
    (findAllianceManagerSeat(viewer, list.allianceId) ??
      (await findSuccessorSeat(deps, reviewerSeats, list.allianceId)));
  if (!list || !seat) throw new NotFound("The viewer's alliance has no such list of awards");
  return { list, seat };
}

/** Taking back a list must not remove a confirmed row that the viewer could not withdraw by itself. */
async function loadRows(
  deps: ListDeps,
  { viewer }: ListRequest,
  rows: Readonly<AwardList["entries"]>,
): Promise<ListRow[]> {
  const entries = await loadListedEntries(deps, rows);
  const [scopes, judge] = await Promise.all([loadUnitScopes(deps, entries), loadJudge(deps, viewer)]);
  return entries.flatMap((entry) => {
    const scope = scopes.get(entry.organisationId);
    if (!scope) return [];
    const actions = listEntryActions(judge, scope, entry);
    const isBarred = entry.state === "confirmed" && !actions.includes("withdraw");
    return { entry, unit: scope.unit, isBarred, mayConfirm: actions.includes("confirm") };
  });
}

async function recordWithdrawal(
  deps: ListDeps,
  { viewer }: ListRequest,
  list: AwardList,
  { seat, reason }: { readonly seat: PersonRole; readonly reason: string },
): Promise<void> {
  const withdrawn = { by: viewer.person, at: deps.clock.now(), reason, actor: actorFromSeat(seat) };
  const next = { ...list, state: "withdrawing", withdrawn } as const;
  const authorIds = [list.entered.by.id].filter((id) => id !== viewer.person.id);
  const authors = await loadPeopleWho(
    deps,
    authorIds,
    (one) => findAllianceManagerSeat(one, list.allianceId) !== undefined,
  );

  await deps.earlierAwards.saveList(
    next,
    authors.map((to) => listWithdrawnMail(next, to, deps.publicUrl)),
  );
  await finishAwardList(deps, list.id, requestBudgetSeconds);
}

export const handler = page({
  name: "withdraw-list",
  for: audiences.provinceManagers,
  run: inject(dependencies, withdrawList),
});
