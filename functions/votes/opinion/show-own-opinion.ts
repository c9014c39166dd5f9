import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { followBallotLink } from "../ballot-link.ts";
import { OwnOpinionPage } from "./own-opinion.page.tsx";
import { bytesOf } from "./record-reading.ts";
import { requestedPage } from "./scan-pages.rules.ts";

type LinkVisit = Pick<Visit, "frame" | "path" | "query"> & { readonly token: string };

const dependencies = [
  providers.ballotBoxes,
  providers.clock,
  providers.files,
  providers.links,
  providers.readingSealer,
  providers.registry,
  providers.seating,
  providers.sessions,
];

/** What was typed in as a member's own opinion, for whoever holds that member's link: not for a deputy. */
export const showOwnOpinion =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ frame, path, query, token }: LinkVisit): Promise<Reply> => {
    const followed = await followBallotLink(world)(token);
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { outcome, session, voter, byDeputy, round } = followed;
    const ballot = `/ballot/${token}`;
    const opinion = await world.ballotBoxes.opinion(session.id, round, voter.personId);
    if (!opinion || byDeputy) return seeOther(ballot);
    const { scan, entered, compared, ready } = opinion;
    if (path.endsWith("/scan"))
      return seeOther(await world.files.viewUrl(requestedPage(scan, query)));
    const nameOf = async (id: string) => (await world.registry.person(id))?.name ?? id;
    return show(
      OwnOpinionPage({
        frame,
        session,
        round,
        ballot,
        scan,
        reading: world.readingSealer.open(entered.sealed, await bytesOf(world)(scan)),
        enteredBy: await nameOf(entered.by),
        comparedBy: ready !== undefined && compared ? await nameOf(compared.by) : undefined,
        open: outcome === "open",
        unticked: query.has("unticked"),
        counted: outcome === "compared",
      }),
    );
  };

export const handler = page({
  name: "show-own-opinion",
  for: "link",
  run: inject(dependencies, showOwnOpinion),
});
