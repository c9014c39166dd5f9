import * as z from "zod";
import { matchesDeskFilter, type DeskFilter } from "#functions/desk/board/desk-filter.rules.ts";
import type { DeskRow } from "#functions/desk/board/desk.rules.ts";
import { listDesk } from "#functions/desk/board/list-desk.ts";
import { isFrozen } from "#functions/nominations/eligibility/freeze.rules.ts";
import { loadNominationsToReview, loadOwnNominations } from "#functions/nominations/list/own-nominations.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import { findDeskSeat, findViewerSeat } from "#functions/platform/pure/permissions.ts";
import type { Page } from "#functions/ports/paging.ts";
import type { WaitDeps } from "#functions/work/stalls/load-waits.ts";
import { NationalStageNameSchema } from "#schemas/catalogue-codes.ts";
import { isNationalAward } from "#schemas/catalogue/awards.ts";
import { Id, Slug } from "#schemas/primitives.ts";
import { assertNationalSeason } from "./list-decisions.ts";
import { toNominationListItem, NominationsResponse } from "./nomination-response.ts";
import { defineOperation, UnknownCursor } from "./operation.ts";
import { readNonEmptyPage } from "./read-non-empty-page.ts";

type ListName = NominationsResponse["list"];
type Row = Pick<DeskRow, "nomination"> & Partial<Pick<DeskRow, "holder" | "unreached">>;

/**
 * API operation that returns a page of nominations: the caller's own, those awaiting the caller's alliance, all open
 * ones, or all of a season.
 */
export const listNominations = (deps: WaitDeps) =>
  defineOperation({
    name: "listNominations",
    method: "GET",
    path: "/nominations",
    summary: {
      vi: "Hồ sơ đề nghị: của mình (own), đang chờ liên minh của mình (waiting), hoặc, dành cho Ban TCCB, mọi hồ sơ đang mở (open) hay mọi hồ sơ đã nộp của đợt season, kể cả đã kết thúc (all). Gửi lại next trong after cho tới khi hết next: trang có lọc có thể rỗng",
      en: "Lists the caller’s own nominations (`own`), those awaiting the caller’s alliance (`waiting`) or, for the desk, all open ones (`open`) or all that were submitted in `season`, also closed ones (`all`). Pass `next` as `after` until it is absent: a filtered page can be empty",
    },
    for: "signed-in",
    params: z
      .strictObject({
        list: NominationsResponse.shape.list.optional(),
        season: Slug.optional(),
        stage: z.union([z.literal("returned"), NationalStageNameSchema]).optional(),
        name: z.string().max(80).optional(),
        province: z.string().max(80).optional(),
        overdue: z.literal("yes").optional(),
        frozen: z.literal("yes").optional(),
        after: z.string().max(2000).optional(),
      })
      .refine(({ list, season }) => list !== "all" || season !== undefined, {
        path: ["season"],
        error: "The list `all` needs a season",
      }),
    answer: NominationsResponse,
    act: async ({ after, ...params }, viewer) => {
      const list = resolveList(viewer, params.list);
      const filter = {
        season: params.season ?? "",
        stage: params.stage ?? "",
        name: params.name ?? "",
        province: params.province ?? "",
        overdueOnly: params.overdue === "yes",
        frozenOnly: params.frozen === "yes",
      } satisfies DeskFilter;
      if (list === "all") await assertNationalSeason(deps, filter.season);
      if (list === "all" && after && !(await isInSeason(deps, after, filter.season))) throw new UnknownCursor();
      const [{ items, next }, seasons] = await Promise.all([
        readNonEmptyPage(after, async (cursor) => {
          const page = await loadPage(deps, viewer, list, filter, cursor);
          // The board's filter also finds duplicates, which the API does not disclose.
          const listed = page.items.filter(
            ({ nomination }) => isNationalAward(nomination.award) && (!filter.frozenOnly || isFrozen(nomination)),
          );
          return { ...page, items: listed };
        }),
        deps.registry.listSeasons(),
      ]);
      const ids = items.flatMap(({ nomination: { ownerId, holder } }) =>
        holder ? [ownerId, holder.organisationId] : [ownerId],
      );
      const organisations = await deps.registry.findOrganisations([...new Set(ids)]);
      const toRow = toNominationListItem({ seasons, organisations, now: deps.clock.now() });
      return {
        list,
        items: items.map(({ nomination, holder, unreached }) => ({
          ...toRow(nomination, holder?.people),
          ...(unreached && { unreached: unreached.map(({ name }) => name) }),
        })),
        ...(next !== undefined && { next }),
      };
    },
  });

/** The list `all` continues after a nomination's id. */
const isInSeason = async ({ nominations }: WaitDeps, id: string, seasonId: string): Promise<boolean> =>
  Id.safeParse(id).success && (await nominations.find(id))?.seasonId === seasonId;

/**
 * Returns the requested list, or the caller's default list if none was requested. Throws `Forbidden` if the caller has
 * no role for it.
 */
function resolveList(viewer: Viewer, requested: ListName | undefined): ListName {
  const allowed: ListName[] = [
    ...(findViewerSeat(viewer, ["officer"]) ? (["own"] as const) : []),
    ...(findViewerSeat(viewer, ["reviewer"]) ? (["waiting"] as const) : []),
    ...(findDeskSeat(viewer) ? (["open", "all"] as const) : []),
  ];
  const list = requested === undefined ? allowed[0] : allowed.find((name) => name === requested);
  if (list === undefined) throw new Forbidden("The caller has no role that may read this list of nominations");
  return list;
}

async function loadPage(
  deps: WaitDeps,
  viewer: Viewer,
  list: ListName,
  filter: DeskFilter,
  after: string | undefined,
): Promise<Page<Row>> {
  if (list === "open") return listDesk(deps, filter, after);
  const { items, ...paging } = await (list === "all"
    ? deps.nominations.listSubmitted(filter.season, after)
    : (list === "own" ? loadOwnNominations : loadNominationsToReview)(deps, viewer, after));
  const now = deps.clock.now();
  const matching = items.filter((nomination) => matchesDeskFilter(nomination, filter, now));
  return { items: matching.map((nomination) => ({ nomination })), ...paging };
}
