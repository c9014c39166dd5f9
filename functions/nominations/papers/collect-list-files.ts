import { awardOf } from "../../../schemas/catalogue/awards.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { seeOther, type Reply } from "../../platform/reply.ts";
import { findPeopleList } from "../find-people-list.ts";
import { listPapers } from "../by-sheet/people-list.rules.ts";
import { afterEdit, editFiles } from "./files.rules.ts";
import { filesWords } from "./files.messages.ts";
import { showPapers } from "./show-papers.ts";

const dependencies = [providers.files, providers.peopleLists, providers.publicUrl];

/** The papers that are sent once for a whole list of people, until it is submitted. */
export const collectListFiles =
  (world: DepsFrom<typeof dependencies>) =>
  async (visit: SignedInVisit): Promise<Reply> => {
    const { list } = await findPeopleList(world)(visit.viewer, visit.params["list"]);
    const there = `/nominations/lists/${list.id}`;
    if (list.state === "submitted") return seeOther(there);
    const files = await world.peopleLists.files(list.id);
    if (visit.method === "POST") {
      const edit = editFiles(visit.form, files);
      if (edit) await world.peopleLists.save(list, edit.changed);
      return seeOther(`${there}/files${afterEdit(visit.form, files)}`);
    }
    const { language } = visit.frame;
    const words = filesWords[language];
    return showPapers(world)(visit, {
      id: list.id,
      files,
      slots: listPapers(list, files),
      of: {
        over: `${words.forAll(list.people)} · ${awardOf(list.award).name[language]}`,
        lead: words.leadForAll,
        here: `${there}/files`,
        back: { href: there, label: words.backToList },
      },
    });
  };

export const handler = page({
  name: "collect-list-files",
  for: "signed-in",
  run: inject(dependencies, collectListFiles),
});
