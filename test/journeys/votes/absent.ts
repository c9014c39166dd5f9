import { ballotId } from "../../../functions/adapters/crypto/seal-ballot.ts";
import { linkMailedTo } from "../../../infra/local/demo/mailbox.ts";
import { readDossier } from "../../../infra/local/demo/papers.ts";
import { type Form, signedIn, until, visitor } from "../../../infra/local/demo/visitor.ts";
import { answersOn, fieldsOf, type KnownBallot, type Will } from "./ballots.ts";

type About = { readonly id: string; readonly title: string };

/** Names a deputy by the member's own link, and sees that it takes no ballot any more. */
export const nameDeputy = async (
  home: string,
  member: string,
  { title }: About,
  deputy: { readonly name: string; readonly position: string; readonly email: string },
) => {
  const link = `${await linkMailedTo(home, member, "ballot", title)}/deputy`;
  const who = visitor(home);
  const asked = ({ action, fields }: Form) => action === home + link && fields.has("nonce");
  const review = await who.send(await who.open(link), asked, { step: "review", ...deputy });
  const named = await who.send(review, asked, { step: "name" });
  if (named.status !== 200) throw new Error(`no deputy was named: ${named.text}`);
  return who.open(link.replace(/\/deputy$/, ""));
};

type Member = { readonly id: string; readonly email: string };

/** The desk sends the scan of an absent member's paper and types what it says; another member reads it too. */
export const readPaper = async (
  home: string,
  { desk, other }: { readonly desk: string; readonly other: string },
  member: Member,
  { id }: About,
  will: Will,
): Promise<KnownBallot["choices"]> => {
  const path = `/sessions/${id}/opinions/${member.id}`;
  const clerk = await signedIn(home, desk);
  const upload = (await clerk.open(path)).forms.find(({ multipart }) => multipart);
  const [paper] = readDossier("htx-nam-yang", "MERIT_CHAIR").filter(
    ({ slot }) => slot === "minutes",
  );
  if (!upload || !paper) throw new Error("nowhere to send a scan, or no scan");
  upload.fields.set("x-amz-meta-name", encodeURIComponent("Ý kiến đã ký.pdf"));
  upload.fields.set("success_action_redirect", "");
  await clerk.upload(upload, paper);
  await until("the check of the scan", async () =>
    (await clerk.open(path)).forms.some(({ fields }) => fields.has("scan")) ? true : undefined,
  );
  let choices: KnownBallot["choices"] = {};
  for (const reader of [desk, other]) {
    const who = await signedIn(home, reader);
    const page = await who.open(path);
    const answers = answersOn(page, will);
    const asked = ({ fields }: Form) => fields.has("scan");
    const read = await who.send(page, asked, { step: "record", ...fieldsOf(answers) });
    if (read.status !== 200) throw new Error(`not read: ${read.text}`);
    choices = Object.fromEntries(answers.map((one) => [one.id, one.choice]));
  }
  return choices;
};

/** The ballot that a paper became at the closing, with the receipt that its member finds by the own link. */
export const opinionOf = async (
  home: string,
  { email }: Member,
  { id, title }: About,
  choices: KnownBallot["choices"],
): Promise<KnownBallot> => {
  const link = await linkMailedTo(home, email, "ballot", title);
  const { text } = await visitor(home).open(`${link}/opinion`);
  const [receipt = ""] = /\b[0-9A-Z]{16}\b/.exec(text) ?? [];
  return { voter: email, receipt, id: ballotId(id, 1, receipt), choices };
};
