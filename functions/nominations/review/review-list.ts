import type { Link } from "../../../schemas/link.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { readConsent } from "../../platform/pure/consent.ts";
import { after } from "../../../schemas/values/dates.ts";
import { fewAtOnce } from "../../platform/pure/few-at-once.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followReviews, linkToOne } from "../follow-review-link.ts";
import { listOf, listPapers } from "../by-sheet/people-list.rules.ts";
import { recusals } from "../recusals.ts";
import { listAbove, readPlace } from "../waiting/waiting.rules.ts";
import { isHeldBy, openList } from "./open-list.ts";
import type { ReviewWork } from "./follow-review.ts";
import { recordReview } from "./record-review.ts";
import { ReviewListPage } from "./review-list.page.tsx";
import { readReview, type Review } from "./review.rules.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.peopleLists,
  providers.publicUrl,
  providers.registry,
];

type Reviewing = DepsFrom<typeof dependencies>;

type LinkVisit = Pick<Visit, "method" | "form" | "frame" | "params" | "query"> & {
  readonly token: string;
};

/** A page answers within that long; whoever is left then stays ticked. */
const secondsOfWork = 20;

/** Everybody on a list of people together: shown on GET; a POST approves those who are ticked, each once. */
export const reviewList =
  (world: Reviewing) =>
  async ({ frame, method, token, params, form, query }: LinkVisit): Promise<Reply> => {
    const followed = await followReviews(world)(token);
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const matter = await readMatter(world, followed.link, params["nomination"]);
    const { works, answered } = matter;
    const ids = works.map(({ nomination }) => nomination.id);
    if (method === "GET") {
      const ticked = query.get("ticked") === "all" ? ids : [];
      const consent = ticked.length > 0 ? "asked" : "not-asked";
      const after = query.get("after") ?? "";
      const done = readPlace(...after.split("/")) && `${listAbove(frame)}/${after}`;
      return show(ReviewListPage({ frame, matter, ticked, done, consent }));
    }
    const ticked = ids.filter((id) => form.getAll("approve").includes(id));
    const [first] = works;
    if (!first) return seeOther(pathOf(frame));
    const score = form.get("score");
    const read = readReview(first.stage.stage, first.nomination.award, [
      ["answer", "approve"],
      ...(score === null ? [] : [["score", score] as const]),
    ]);
    const consent = readConsent(form);
    if (read.outcome !== "complete" || ticked.length === 0) {
      const problem = ticked.length === 0 ? "nobody" : "score";
      return show(
        ReviewListPage({ frame, matter, ticked, problem, consent, score: score ?? "" }),
        422,
      );
    }
    if (consent === "missing") {
      return show(ReviewListPage({ frame, matter, ticked, consent, score: score ?? "" }), 422);
    }
    const chosen = works.filter(({ nomination }) => ticked.includes(nomination.id));
    const { left, refused } = await approveAll(world, chosen, read.review);
    if (left.length + refused.length === 0) return seeOther(pathOf(frame));
    const gone = new Set(ticked.filter((id) => ![...left, ...refused].includes(id)));
    const rest = works.filter(({ nomination }) => !gone.has(nomination.id));
    return show(
      ReviewListPage({
        frame,
        ticked: left,
        refused,
        score: score ?? "",
        consent,
        matter: { ...matter, works: rest, answered: answered + gone.size },
      }),
      refused.length > 0 ? 409 : 200,
    );
  };

const readMatter = async (world: Reviewing, link: Link, listId: string | undefined) => {
  const { registry, peopleLists } = world;
  const { list, all, seats } = await openList(world)(link, listId);
  const here = all.filter(
    (one) => one.state === "in-stage" && listOf(one) !== undefined && isHeldBy(seats, one),
  );
  const [stages, files, season, owner, person, body] = await Promise.all([
    world.nominations.stagesOf(here),
    peopleLists.files(list.id),
    registry.season(list.seasonId),
    registry.organisation(list.ownerId),
    registry.person(link.personId),
    registry.organisation(link.organisationId),
  ]);
  const works = openAmong(link, here, stages);
  const visit = works[0]?.nomination.visit ?? 0;
  return {
    award: list.award,
    works,
    answered: all.filter((one) => one.visit >= visit).length - works.length,
    papers: listPapers(list, files).flatMap((entry) => entry.files),
    seasonName: season?.name ?? list.seasonId,
    ownerName: owner?.name ?? list.ownerId,
    reviewer: { name: person?.name ?? "", body: body?.name ?? "" },
  };
};

const openAmong = (
  link: Link,
  here: readonly Nomination[],
  stages: readonly StageRecord[],
): ReviewWork[] => {
  const open = new Map(
    stages.flatMap((stage) =>
      stage.kind !== "review" || stage.answer || stage.recused?.includes(link.personId)
        ? []
        : [[stage.nominationId, stage] as const],
    ),
  );
  return here.flatMap((nomination) => {
    const stage = open.get(nomination.id);
    return stage ? [{ link: linkToOne(link, nomination), nomination, stage }] : [];
  });
};

/** Approves one after the other until time is up: who is left then, and who could not be approved. */
const approveAll = async (world: Reviewing, works: readonly ReviewWork[], review: Review) => {
  const ends = after(world.clock.now(), secondsOfWork);
  const left: string[] = [];
  const refused: string[] = [];
  await fewAtOnce(works, async (work) => {
    const { id } = work.nomination;
    if (world.clock.now() > ends) left.push(id);
    else if (!(await approve(world, work, review))) refused.push(id);
  });
  return { left, refused };
};

const approve = async (world: Reviewing, work: ReviewWork, review: Review): Promise<boolean> => {
  const person = await world.registry.person(work.link.personId);
  const isRecused = await recusals(world)(work.nomination, work.stage.stage);
  return person !== undefined && !isRecused(person) && recordReview(world, work, review);
};

export const handler = page({
  name: "review-list",
  for: "link",
  run: inject(dependencies, reviewList),
});
