import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { page, type Visit } from "../../platform/page.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { followReviews } from "../follow-review-link.ts";
import {
  isSingleDossierLink,
  placeAfter,
  placeOfReview,
  readPlace,
  reviewPathOfLink,
} from "./waiting.rules.ts";
import { WaitingPage } from "./waiting.page.tsx";
import { reviewingSeats, waitsFor } from "../waits-for.ts";

type LinkVisit = Pick<Visit, "frame" | "query"> & { readonly token: string };

const dependencies = [
  providers.clock,
  providers.links,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** All reviews that wait for whoever has the link, as they stand now. A single-dossier link redirects to its review. */
export const showWaiting =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, token, query }: LinkVisit): Promise<Reply> => {
    const reviewPath = await linkedReviewPath(world, token);
    const followed = await followReviews(world)(token, reviewPath);
    if (reviewPath !== undefined && isSingleDossierLink(followed.link)) {
      const { subjectId, occasion } = followed.link;
      // A link that can no longer act still shows the answer that was recorded for its review.
      const hasPage =
        followed.outcome === "live" || (await world.nominations.stage(subjectId, occasion))?.answer;
      if (hasPage) return seeOther(`${pathOf(frame)}/${reviewPath}`);
    }
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { registry, clock } = world;
    const seats = await reviewingSeats(world)(followed.link.personId);
    const bodies = seats.map(({ organisationId }) => organisationId);
    const { reviews, more } = await waitsFor(world)(seats);
    const past = reviews.find(({ nomination }) => nomination.id === query.get("past"));
    const next = past && placeAfter(reviews, past.nomination);
    if (next !== undefined) return seeOther(`${pathOf(frame)}/${next}`);
    const ids = reviews.map(({ nomination }) => nomination.ownerId);
    const [person, organisations] = await Promise.all([
      registry.person(followed.link.personId),
      registry.organisations([...ids, ...bodies]),
    ]);
    const names = new Map(organisations.map(({ id, name }) => [id, name]));
    const done = query.get("after") ?? "";
    return show(
      WaitingPage({
        frame,
        reviews,
        more,
        now: clock.now(),
        owners: names,
        reader: [person?.name, ...new Set(bodies.map((id) => names.get(id)))]
          .filter((name) => name !== undefined)
          .join(", "),
        desk: seats.some(({ role }) => role === "desk"),
        done: readPlace(...done.split("/")) && `${pathOf(frame)}/${done}`,
        acceptsAnswer: reviews.some(({ nomination }) => placeOfReview(nomination) === reviewPath),
      }),
    );
  };

/** Undefined for a single-dossier link whose dossier has a newer version, so that it is replaced by a link to the list. */
const linkedReviewPath = async (
  { links, nominations }: Pick<World, "links" | "nominations">,
  token: string,
): Promise<string | undefined> => {
  const link = await links.find(token);
  if (link?.purpose !== "review") return undefined;
  if (!isSingleDossierLink(link)) return reviewPathOfLink(link);
  const nomination = await nominations.find(link.subjectId);
  return nomination && nomination.dossierHash === link.dossierHash
    ? reviewPathOfLink(link)
    : undefined;
};

export const handler = page({
  name: "show-waiting",
  for: "link",
  run: inject(dependencies, showWaiting),
});
