import type { Nomination } from "../../../schemas/nomination.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { IllegalMove, NotFound } from "../../platform/pure/errors.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { resumeAnswered } from "../answer-stage.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { openedBy } from "../follow-review-link.ts";
import { isFrozen } from "../freeze.rules.ts";
import {
  isSingleDossierLink,
  listAbove,
  openAmong,
  placeAfter,
  placeOfReview,
  readPlace,
} from "../waiting/waiting.rules.ts";
import { waitsFor } from "../waits-for.ts";
import { checkReviewAccess, loadReviewWork, type ReviewWork } from "./follow-review.ts";
import { isSame, recordReview } from "./record-review.ts";
import { readReviewMatter } from "./review-matter.ts";
import { ReviewStandingPage } from "./review-standing.page.tsx";
import { ReviewPage } from "./review.page.tsx";
import { readReview, type Review, type TypedReview } from "./review.rules.ts";

type LinkVisit = Pick<Visit, "method" | "form" | "frame" | "params" | "query"> & {
  readonly token: string;
};

const dependencies = [
  providers.clock,
  providers.executions,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** The review of one dossier by mailed link: shown on GET, recorded on POST, once. */
export const reviewDossier =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: LinkVisit): Promise<Reply> => {
    const { frame, method, token, params, form, query } = visit;
    const opened = openedBy(token, params);
    const unchecked = await loadReviewWork(world, opened);
    const showsDossier = method === "GET" && !unchecked.stage.answer;
    const [followed, loadedMatter] = await Promise.all([
      checkReviewAccess(world, opened, unchecked),
      showsDossier ? readReviewMatter(world)(unchecked) : undefined,
    ]);
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { link, nomination, stage } = followed;
    const work = { link, nomination, stage };
    const { award, scoreSheet } = nomination;
    const read = readReview(stage.stage, award, [...form.entries()], scoreSheet);
    if (followed.outcome === "answered") {
      // Whoever comes back heals what was recorded and not passed on.
      if (method === "POST") await resumeAnswered(world)(stage);
      const late = method === "POST" && !isSame(work, read.outcome === "complete" && read.review);
      return stands(world, frame, work, late);
    }
    const refused =
      read.outcome === "complete" && read.review.answer === "approve" && isFrozen(nomination);
    if (method === "POST" && read.outcome === "complete" && !refused) {
      const emailed = await world.links.find(token);
      // Where something else stands by now, the page is asked again: it says what, and loses nothing.
      if (!(await recordReview(world, work, read.review))) return reviewDossier(world)(visit);
      // A single-dossier link opens no next review, so it leads to the recorded answer.
      if (emailed && isSingleDossierLink(emailed)) return seeOther(pathOf(frame));
      return seeOther(await nextPlace(world, visit, nomination, link));
    }
    const matter = showsDossier ? loadedMatter : await readReviewMatter(world)(work);
    if (!matter) throw new NotFound("dossier");
    if (method === "GET") {
      const done = doneBefore(query.get("after") ?? "");
      const left = /^\d{1,4}\+?$/.exec(query.get("left") ?? "")?.[0];
      return show(ReviewPage({ frame, matter, left, done: done && `${listAbove(frame)}/${done}` }));
    }
    switch (read.outcome) {
      case "complete":
        return show(ReviewPage({ frame, matter, typed: approvalTyped(read.review), refused }), 409);
      case "not-offered":
        return show(ReviewPage({ frame, matter, typed: read.typed, notOffered: true }), 400);
      case "incomplete":
        return show(ReviewPage({ frame, matter, typed: read.typed, errors: read.errors }), 422);
    }
  };

/** After an answer the next review of that seat opens, and says that the one before was recorded; else the list does. */
const nextPlace = async (
  world: Pick<World, "nominations">,
  { frame }: LinkVisit,
  done: Nomination,
  seat: ReviewWork["link"],
): Promise<string> => {
  const { reviews, more } = await waitsFor(world)([seat]);
  const next = placeAfter(reviews, done);
  const left = openAmong(reviews).filter(({ nomination }) => nomination.id !== done.id).length;
  const after = new URLSearchParams({
    after: placeOfReview(done),
    ...(next !== undefined && { left: `${left}${more ? "+" : ""}` }),
  });
  return `${listAbove(frame)}${next === undefined ? "" : `/${next}`}?${after.toString()}`;
};

/** The review that was answered before this one, as the address names it. */
const doneBefore = (place: string): string | undefined =>
  readPlace(...place.split("/")) ? place : undefined;

/** An approval that was not taken, as it came in. */
const approvalTyped = (review: Review): TypedReview => ({
  answer: "approve",
  score: review.answer === "approve" ? String(review.score ?? "") : "",
});

const stands = async (
  { registry }: Pick<World, "registry">,
  frame: Frame,
  { link, nomination, stage }: ReviewWork,
  tooLate: boolean,
): Promise<Reply> => {
  const { answer, answeredBy: by } = stage;
  if (!answer || answer.outcome === "withdrawn" || answer.outcome === "lapsed") {
    throw new IllegalMove("nothing stands");
  }
  const [person, season] = await Promise.all([
    by?.kind === "person" ? registry.person(by.personId) : undefined,
    registry.season(nomination.seasonId),
  ]);
  const standing = {
    nomination,
    stage,
    answer,
    seasonName: season?.name ?? nomination.seasonId,
    by: {
      name: by?.kind === "body" ? by.name : person?.name,
      isReader: by?.kind === "person" && by.personId === link.personId,
    },
    newVersion: link.dossierHash !== nomination.dossierHash,
  };
  const list = listAbove(frame);
  return show(ReviewStandingPage({ frame, standing, tooLate, list }), tooLate ? 409 : 200);
};

export const handler = page({
  name: "review-dossier",
  for: "link",
  run: inject(dependencies, reviewDossier),
});
