import { filesMessages } from "#functions/nominations/documents/files.messages.ts";
import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { demoUsers } from "#infra/scenarios/demo/demo-users.ts";
import { accepted } from "#test/rehearsal/cases.ts";
import { aSealPicture } from "#test/support/a-picture.ts";
import { anId } from "#test/support/a-session.ts";
import { createDraftNomination } from "../support/create-nomination.ts";
import { opposite, type Pair, readValue, type Stage } from "./play-pair.ts";

type Page = { readonly as: string; readonly path: string };

/** Returns the steps of somebody who sends photos of minutes. */
async function openMinutes({ host, url }: Stage, { as, path }: Page) {
  const browser = await signedInBrowser(url, as);
  let photoCount = 0;

  /** Sends a photo through the first form of the minutes whose key has `part`. The script would add `ending`. */
  const sendPhoto = async (part: string, ending = "") => {
    const { forms } = await browser.open(path);
    const form = forms.find(({ fields }) => ["/minutes/", part].every((one) => fields.get("key")?.includes(one)))!;
    form.fields.set("key", `${form.fields.get("key")}${ending}`);
    photoCount += 1;
    const bytes = aSealPicture(210 + photoCount);
    accepted(await browser.upload(form, { fileName: `trang-${photoCount}.png`, mediaType: "image/png", bytes }));
    await host.settled();
  };
  const readGap = async () => {
    const { forms } = await browser.open(path);
    return { remove: forms.map(({ fields }) => fields.getAll("remove")).find(([id]) => id?.startsWith("g-"))! };
  };
  return { sendPhoto, readGap, open: () => browser.open(path) };
}

const firstOfThree = `/0/of/3/${anId("f", 1)}`;

/** The late form still names both missing pages, of which one has since arrived. */
async function dropFilledGap(stage: Stage, page: Page) {
  const { sendPhoto, readGap } = await openMinutes(stage, page);
  await sendPhoto("/minutes/", firstOfThree);
  const bothPages = await readGap();
  await sendPhoto("/1/of/3/");
  return opposite(page, await readGap(), bothPages);
}

async function startDossier({ host }: Stage, person: string): Promise<Page> {
  const { id, officer } = await createDraftNomination(host, { person });
  return { as: officer, path: `/nominations/${id}/files` };
}

export const filePairs: readonly Pair[] = [
  {
    name: "a cut replacement is changed after the old pages were brought back",
    routes: ["/nominations/{id}/files"],
    prepare: async (stage) => {
      const page = await startDossier(stage, "Siu Tải Dở");
      const { sendPhoto, readGap, open } = await openMinutes(stage, page);
      await sendPhoto("/minutes/");
      await sendPhoto("/replace/all", firstOfThree);

      const cut = await open();
      const newPageId = cut.links
        .find(({ text }) => text === "trang-2.png")!
        .href.split("/")
        .at(-1)!;
      return {
        first: { ...page, fields: { restore: readValue(cut, "restore") } },
        late: [await readGap(), { remove: newPageId }].map((fields) => ({ ...page, fields })),
      };
    },
  },
  {
    name: "a replacement is dropped after its check has ended",
    routes: ["/nominations/{id}/files"],
    prepare: async (stage) => {
      const page = await startDossier(stage, "Siu Bỏ Muộn");
      const { sendPhoto, open } = await openMinutes(stage, page);
      await sendPhoto("/minutes/");
      await sendPhoto("/replace/all");

      const id = readValue(await open(), "turn");
      return opposite(
        page,
        { turn: id, to: "90" },
        { waiting: "minutes", remove: id },
        { says: filesMessages.vi.lateDrop.replaced },
      );
    },
  },
  {
    name: "a dossier's gap is dropped after a page has filled it",
    routes: ["/nominations/{id}/files"],
    prepare: async (stage) => dropFilledGap(stage, await startDossier(stage, "Siu Gửi Nốt")),
  },
  {
    name: "a gap in signed minutes is dropped after a page has filled it",
    routes: ["/sessions/{id}/minutes"],
    prepare: (stage) =>
      dropFilledGap(stage, { as: demoUsers.desk, path: `/sessions/${stage.sessions.announced}/minutes` }),
  },
];
