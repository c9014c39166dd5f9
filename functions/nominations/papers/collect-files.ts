import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { DossierFile } from "../../../schemas/dossier.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { PersonRole } from "../../../schemas/registry.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { changeDraft } from "../change-draft.ts";
import { slotEntries } from "../checklist.rules.ts";
import { mayEdit } from "../editing.rules.ts";
import { findEditable } from "../find-nomination.ts";
import { reportHint } from "../report/report.messages.ts";
import { scaleFor } from "../scale-for.ts";
import { afterEdit, editFiles } from "./files.rules.ts";
import { filesWords } from "./files.messages.ts";
import { showPapers } from "./show-papers.ts";

const dependencies = [
  providers.clock,
  providers.files,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

/** The papers of a dossier: one form for each, posting straight to the store; a POST removes or moves a file. */
export const collectFiles =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { nomination, seat } = await findEditable(world)(visit.viewer, visit.params["id"]);
    if (!mayEdit(nomination)) return seeOther(`/nominations/${nomination.id}?said=sealed`);
    return visit.method === "POST"
      ? applyEdit(world, visit, nomination, seat)
      : showFiles(world, visit, nomination);
  };

const applyEdit = async (
  { nominations, clock }: Pick<World, "clock" | "nominations">,
  { form }: SignedInVisit,
  { id }: Nomination,
  seat: PersonRole,
): Promise<Reply> => {
  let files: readonly DossierFile[] = [];
  const at = clock.now();
  await changeDraft({ nominations })(id, async (nomination) => {
    files = await nominations.files(id);
    const edit = editFiles(form, files);
    if (!edit) return undefined;
    const { kind, file, changed } = edit;
    const facts = { slot: file.slot, name: file.name, file: file.id };
    return {
      after: { ...nomination, updatedAt: at },
      files: changed,
      events: [{ kind, at, actor: actorIn(seat), facts }],
    };
  });
  return seeOther(`/nominations/${id}/files${afterEdit(form, files)}`);
};

const showFiles = async (
  world: Pick<World, "files" | "nominations" | "publicUrl" | "registry">,
  visit: SignedInVisit,
  nomination: Nomination,
): Promise<Reply> => {
  const { language } = visit.frame;
  const [files, scale] = await Promise.all([
    world.nominations.files(nomination.id),
    scaleFor(world)(nomination),
  ]);
  const there = `/nominations/${nomination.id}`;
  return showPapers(world)(visit, {
    id: nomination.id,
    files,
    slots: slotEntries(nomination, files, scale),
    of: {
      over: `${nomination.nominee.name} · ${awardOf(nomination.award).name[language]}`,
      lead: filesWords[language].lead,
      here: `${there}/files`,
      back: { href: there, label: filesWords[language].done },
      report: { href: `${there}/report`, label: reportHint(nomination, language) },
    },
  });
};

export const handler = page({
  name: "collect-files",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, collectFiles),
});
