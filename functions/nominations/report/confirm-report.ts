import type { Nomination } from "../../../schemas/nomination.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type Visit } from "../../platform/page.ts";
import { readConsent } from "../../platform/pure/consent.ts";
import { NotFound } from "../../platform/pure/errors.ts";
import { pathOf } from "../../platform/pure/page-context.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { showDeadLink } from "../../auth/dead-link.ts";
import { mayEdit } from "../editing.rules.ts";
import { followLink } from "../../auth/follow-link.ts";
import { toOfficers } from "../tell-people.ts";
import { ConfirmReportPage } from "./confirm-report.page.tsx";
import { keepPapers } from "./keep-papers.ts";
import { readPaperFacts } from "./read-papers.ts";
import { missingInReport, openSlots, papersOf, textOf } from "./report-papers.rules.ts";
import { reportConfirmed } from "./report.mails.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.drawLetter,
  providers.files,
  providers.inspector,
  providers.links,
  providers.mailer,
  providers.mode,
  providers.nominations,
  providers.publicUrl,
  providers.random,
  providers.registry,
];

type Confirming = DepsFrom<typeof dependencies>;

/** The report and the letter by the link mailed to the head of the unit: read on GET, confirmed on POST. */
export const confirmReport =
  (world: Confirming) =>
  async ({
    frame,
    method,
    form,
    token,
  }: Pick<Visit, "frame" | "method" | "form"> & { readonly token: string }): Promise<Reply> => {
    const followed = await followLink(world)(token, "report");
    if (followed.outcome === "dead") return showDeadLink(world)(frame, followed.why);
    const { link } = followed;
    const nomination = await world.nominations.find(link.subjectId);
    if (!nomination?.head) throw new NotFound("report");
    if (nomination.state === "closed" || nomination.head.email !== link.email) {
      return showDeadLink(world)(frame, "superseded");
    }
    if (method === "GET") return showReport(world, frame, nomination);
    const facts = await readPaperFacts(world)(nomination);
    if (mayEdit(nomination) && missingInReport(facts).length === 0) {
      if (readConsent(form) === "missing") return showReport(world, frame, nomination, "unticked");
      const { name: by, email } = nomination.head;
      const done = await keepPapers(world)(nomination, {
        seen: form.get("seen") ?? "",
        actor: { kind: "body", name: by },
        confirmed: { by, email, at: world.clock.now() },
      });
      if (done.outcome === "changed") return showReport(world, frame, done.nomination, "changed");
      if (done.outcome === "kept") await tellOfficers(world, done.nomination, by);
    }
    return seeOther(pathOf(frame));
  };

/** The same word given twice is the same mail. */
const tellOfficers = async (
  world: Confirming,
  nomination: Nomination,
  by: string,
): Promise<void> => {
  const occasion = textOf(nomination, world.digester).slice(0, 16);
  const mails = await toOfficers(world)(nomination, (facts) =>
    reportConfirmed(facts, { by, occasion }),
  );
  await world.mailer.send(...mails);
};

const showReport = async (
  world: Confirming,
  frame: Visit["frame"],
  nomination: Nomination,
  refusal?: "changed" | "unticked",
): Promise<Reply> => {
  const [facts, all] = await Promise.all([
    readPaperFacts(world)(nomination),
    world.nominations.files(nomination.id),
  ]);
  const standing = !mayEdit(nomination)
    ? "sealed"
    : openSlots(all).length === 0
      ? "done"
      : missingInReport(facts).length > 0
        ? "unfinished"
        : "open";
  const changed = refusal === "changed";
  const unticked = refusal === "unticked" && standing === "open";
  return show(
    ConfirmReportPage({
      frame,
      standing,
      changed,
      papers: papersOf(facts),
      consent: unticked ? "missing" : "asked",
      unit: facts.owner.name,
      by: nomination.head?.askedBy ?? "",
      seen: textOf(nomination, world.digester),
    }),
    changed ? 409 : unticked ? 422 : 200,
  );
};

export const handler = page({
  name: "confirm-report",
  for: "link",
  run: inject(dependencies, confirmReport),
});
