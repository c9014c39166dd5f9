import { type Form, signedInBrowser, pollUntil, createBrowser } from "#infra/scenarios/demo/browser.ts";
import { waitForEmailedLink } from "#infra/scenarios/demo/mailbox.ts";
import { readSampleDossier } from "#infra/scenarios/demo/sample-documents.ts";
import { pickAnswers, toBallotFields, type ChoicePicker } from "./ballots.ts";

type SessionRef = { readonly id: string; readonly title: string };

/** Names a deputy through the member's ballot link. Returns the member's ballot page afterwards. */
export const nameDeputy = async (
  home: string,
  member: string,
  { title }: SessionRef,
  deputy: { readonly name: string; readonly position: string; readonly email: string },
) => {
  const link = `${await waitForEmailedLink(home, member, "ballot", title)}/deputy`;
  const who = createBrowser(home);
  const isTargetForm = ({ action, fields }: Form) => action === home + link && fields.has("nonce");
  const review = await who.send(await who.open(link), isTargetForm, { step: "review", ...deputy });
  const named = await who.send(review, isTargetForm, { step: "name" });
  if (named.status !== 200) throw new Error(`no deputy was named: ${named.text}`);
  return who.open(link.replace(/\/deputy$/, ""));
};

type Member = { readonly id: string; readonly email: string };

/**
 * Enters an absent member's written opinion: the desk uploads the scan and types the choices, then
 * a second member types them too.
 */
export const enterWrittenOpinion = async (
  home: string,
  { desk, other }: { readonly desk: string; readonly other: string },
  member: Member,
  { id }: SessionRef,
  choose: ChoicePicker,
): Promise<void> => {
  const path = `/sessions/${id}/opinions/${member.id}`;
  const clerk = await signedInBrowser(home, desk);
  const upload = (await clerk.open(path)).forms.find(({ multipart }) => multipart);
  const [paper] = readSampleDossier("htx-nam-yang", "MERIT_CHAIR").filter(({ slot }) => slot === "minutes");
  if (!upload || !paper) throw new Error("nowhere to send a scan, or no scan");
  upload.fields.set("x-amz-meta-name", encodeURIComponent("Ý kiến đã ký.pdf"));
  upload.fields.set("success_action_redirect", "");
  await clerk.upload(upload, paper);
  await pollUntil("the check of the scan", async () =>
    (await clerk.open(path)).forms.some(({ fields }) => fields.has("scan")) ? true : undefined,
  );
  for (const reader of [desk, other]) {
    const who = await signedInBrowser(home, reader);
    const page = await who.open(path);
    const answers = pickAnswers(page, choose);
    const isTargetForm = ({ fields }: Form) => fields.has("scan");
    const read = await who.send(page, isTargetForm, { step: "record", ...toBallotFields(answers) });
    if (read.status !== 200) throw new Error(`not read: ${read.text}`);
  }
};
