import { drawnSlots } from "../../../schemas/catalogue/slots.ts";
import type { Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { after } from "../../../schemas/values/dates.ts";
import { actorIn, ownerSeat } from "../../platform/pure/permissions.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { changeDraft } from "../change-draft.ts";
import { mayEdit } from "../editing.rules.ts";
import { findEditable } from "../find-nomination.ts";
import { scaleFor } from "../scale-for.ts";
import { totalOf } from "../scores/scores.rules.ts";
import { AskHeadPage } from "./ask-head.page.tsx";
import { keepPapers } from "./keep-papers.ts";
import { printPaper } from "./print-paper.ts";
import { type HeadError, headErrors, type TypedHead, typedHead } from "./read-head.rules.ts";
import { readPaperFacts } from "./read-papers.ts";
import {
  cameBack,
  confirmedPapers,
  isReopened,
  missingInReport,
  openSlots,
  papersOf,
  textOf,
} from "./report-papers.rules.ts";
import { reportAsked } from "./report.mails.ts";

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

type Asking = DepsFrom<typeof dependencies>;

/**
 * The report and the letter as they will be, and who answers for them: the officer, who confirms them here, or the
 * head of the unit, who is mailed a link.
 */
export const askHead =
  (world: Asking) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { viewer, params, method, form, query } = visit;
    const { nomination, seat } = await findEditable(world)(viewer, params["id"]);
    const there = `/nominations/${nomination.id}`;
    if (!mayEdit(nomination)) return seeOther(`${there}?said=sealed`);
    const toPrint = drawnSlots.find((slot) => slot === query.get("print"));
    if (toPrint) return printPaper(world)(nomination, toPrint);
    const mayConfirm = ownerSeat(viewer, nomination) !== undefined;
    if (method === "GET") return showPapers(world, visit, nomination, { mayConfirm });

    const typed = typedHead(form);
    const facts = await readPaperFacts(world)(nomination);
    const errors = headErrors(typed, viewer.person, facts.owner);
    const missing = missingInReport(facts);
    const unfinished = missing.length > 0 || (await isUnscored(world, nomination));
    if (errors.length > 0 || unfinished || (typed.who === "me" && !mayConfirm)) {
      return showPapers(world, visit, nomination, { mayConfirm, typed, errors });
    }
    if (typed.who === "other") {
      const head = { name: typed.name, email: typed.email, askedBy: viewer.person.name };
      await askOther(world, nomination, seat, { head, shown: shownIn(form) });
      return seeOther(`${there}?said=headAsked`);
    }
    const { name: by, email } = viewer.person;
    const done = await keepPapers(world)(nomination, {
      seen: form.get("seen") ?? "",
      actor: actorIn(seat),
      confirmed: { by, email, at: world.clock.now() },
    });
    return done.outcome === "changed"
      ? showPapers(world, visit, done.nomination, { mayConfirm, typed, changed: true })
      : seeOther(`${there}?said=${done.outcome === "kept" ? "confirmed" : "sealed"}`);
  };

/** Whether a unit has yet to give itself points that its cluster's scale asks for. */
const isUnscored = async (
  world: Pick<World, "registry">,
  nomination: Nomination,
): Promise<boolean> =>
  totalOf(nomination.scoreSheet?.lines ?? [], "self") === undefined &&
  (await scaleFor(world)(nomination)) !== undefined;

/** The version of the nomination that the form was shown for. */
const shownIn = (form: URLSearchParams): number =>
  Number(/^\d{1,9}$/u.exec(form.get("shown") ?? "")?.[0] ?? 0);

const secondsToConfirm = 60 * 86_400;

type Head = NonNullable<Nomination["head"]>;

/**
 * Remembers who is asked, ends the link of whoever was asked before, and mails a new one. The same form sent twice,
 * which showed the nomination in one version, is one asking.
 */
const askOther = async (
  world: Asking,
  { id, head: before }: Nomination,
  seat: PersonRole,
  { head, shown }: { readonly head: Head; readonly shown: number },
): Promise<void> => {
  const at = world.clock.now();
  const { name, email } = head;
  const changed = await changeDraft(world)(id, (now) =>
    Promise.resolve(
      now.version !== shown && now.head?.email === email
        ? undefined
        : {
            after: { ...now, head, updatedAt: at },
            events: [{ kind: "report-asked", at, actor: actorIn(seat), facts: { head: name } }],
          },
    ),
  );
  if (changed.outcome === "sealed") return;
  if (before && before.email !== email) {
    await world.links.void(id, "superseded", { purpose: "report" });
  }
  await world.mailer.send(await askingMail(world, changed.nomination, head, shown));
};

const askingMail = async (
  world: Asking,
  nomination: Nomination,
  head: Head,
  shown: number,
): Promise<Mail> => {
  const { season, owner } = await readPaperFacts(world)(nomination);
  const { name, email, askedBy: by } = head;
  const personId = `head-${world.digester(email.toLowerCase()).slice(0, 16)}`;
  const mail = reportAsked(
    {
      nomination,
      publicUrl: world.publicUrl,
      to: { id: personId, name, email },
      season: { name: season.name },
    },
    { by, unit: owner.name, occasion: String(shown) },
  );
  return {
    ...mail,
    link: {
      purpose: "report",
      subjectId: nomination.id,
      occasion: nomination.version,
      role: "officer",
      organisationId: nomination.ownerId,
      personId,
      email,
      expires: after(world.clock.now(), secondsToConfirm),
    },
  };
};

type Shown = {
  /** Whoever writes for another unit asks its head. */
  readonly mayConfirm: boolean;
  readonly typed?: TypedHead;
  readonly errors?: readonly HeadError[];
  readonly changed?: boolean;
};

const showPapers = async (
  world: Asking,
  { frame }: SignedInVisit,
  nomination: Nomination,
  { mayConfirm, typed, errors = [], changed = false }: Shown,
): Promise<Reply> => {
  const [facts, unscored, all, events, { items }] = await Promise.all([
    readPaperFacts(world)(nomination),
    isUnscored(world, nomination),
    world.nominations.files(nomination.id),
    world.nominations.events(nomination.id),
    world.nominations.ofOwner(nomination.ownerId),
  ]);
  const known = nomination.head ?? items.find(({ head }) => head)?.head;
  return show(
    AskHeadPage({
      frame,
      nomination,
      mayConfirm,
      errors,
      changed,
      owner: facts.owner,
      missing: missingInReport(facts),
      unscored,
      papers: papersOf(facts),
      seen: textOf(nomination, world.digester),
      open: openSlots(all),
      confirmed: confirmedPapers(all)[0]?.confirmed,
      reopened: isReopened(all),
      cameBack: cameBack(events),
      typed: typed ?? { who: known && "other", name: known?.name ?? "", email: known?.email ?? "" },
    }),
    changed ? 409 : errors.length > 0 ? 422 : 200,
  );
};

export const handler = page({
  name: "ask-head",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, askHead),
});
