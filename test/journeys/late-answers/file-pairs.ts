import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { accepted } from "#test/rehearsal/cases.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { anId } from "#test/support/a-session.ts";
import { createDraftNomination } from "../support/create-nomination.ts";
import { opposite, type Pair, type Stage } from "./play-pair.ts";

type Page = { readonly as: string; readonly path: string };

/** Uploads the first of two photos of minutes, and never the second. Returns the forms that accept and drop it. */
async function cutUpload({ host, url }: Stage, { as, path }: Page) {
  const browser = await signedInBrowser(url, as);
  const form = (await browser.open(path)).forms.find(({ fields }) => fields.get("key")?.includes("/minutes/"))!;
  form.fields.set("key", `${form.fields.get("key")}/0/of/2/${anId("f", 1)}`);
  accepted(await browser.upload(form, { fileName: "trang-1.png", mediaType: "image/png", bytes: aSealPicture(210) }));
  await host.settled();

  const finish = (await browser.open(path)).forms.flatMap(({ fields }) => fields.getAll("finish"))[0]!;
  return { accepting: { finish }, dropping: { finish, keep: "old" } };
}

export const filePairs: readonly Pair[] = [
  {
    name: "a dossier's unfinished paper is accepted after it was dropped",
    routes: ["/nominations/{id}/files"],
    prepare: async (stage) => {
      const { id, officer } = await createDraftNomination(stage.host, { person: "Siu Tải Dở" });
      const page = { as: officer, path: `/nominations/${id}/files` };
      const { accepting, dropping } = await cutUpload(stage, page);
      return opposite(page, dropping, accepting);
    },
  },
  {
    name: "unfinished minutes are dropped after they were accepted",
    routes: ["/sessions/{id}/minutes"],
    prepare: async (stage) => {
      const page = { as: demoUsers.desk, path: `/sessions/${stage.sessions.announced}/minutes` };
      const { accepting, dropping } = await cutUpload(stage, page);
      return opposite(page, accepting, dropping);
    },
  },
];
