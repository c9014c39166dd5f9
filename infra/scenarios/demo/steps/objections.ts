import { postsTo, signedInBrowser, pollUntil, createBrowser } from "../browser.ts";
import { fetchEmailsTo } from "../mailbox.ts";
import { refusalError } from "../refusals.ts";

/** The objection form's fields: who objects, and on what grounds. */
type ObjectionInput = {
  readonly name: string;
  readonly email: string;
  readonly what: string;
  readonly evidence?: string;
};

/** Files a public objection to a published nominee and confirms it with the emailed code. Idempotent. */
export async function fileObjection(baseUrl: string, id: string, objection: ObjectionInput): Promise<void> {
  const browser = createBrowser(baseUrl);
  const path = `/nominees/${id}`;
  const form = await pollUntil("the published nominee", async () => {
    const page = await browser.open(path);
    return page.status === 200 ? page : undefined;
  });
  const codeCount = (await fetchEmailedCodes(baseUrl, objection.email)).length;
  const codePage = await browser.send(form, postsTo(path), objection);
  if (codePage.status >= 400) throw refusalError(`Filing the objection to ${id}`, codePage);
  const code = await pollUntil("the code", async () => {
    const codes = await fetchEmailedCodes(baseUrl, objection.email);
    return codes.length > codeCount ? codes[0] : undefined;
  });
  const sent = await browser.send(codePage, ({ fields }) => fields.has("code"), { code });
  if (sent.status >= 400) throw new Error(`Filing the objection to ${id} failed: ${sent.text}`);
}

/** Answers the oldest open objection to a nominee, as the desk. Does nothing if there is none. */
export async function answerObjection(
  baseUrl: string,
  desk: string,
  id: string,
  answer: { readonly finding: "founded" | "unfounded"; readonly answer: string },
): Promise<void> {
  const path = `/desk/nominations/${id}/objections`;
  const browser = await signedInBrowser(baseUrl, desk);
  const page = await browser.open(path);
  if (!page.forms.some(postsTo(path))) return;
  const answered = await browser.send(page, postsTo(path), answer);
  if (answered.status >= 400) throw new Error(`Answering the objection to ${id} failed: ${answered.text}`);
}

const fetchEmailedCodes = async (baseUrl: string, address: string): Promise<string[]> =>
  (await fetchEmailsTo(baseUrl, address)).flatMap(({ text }) => /\d{4}-\d{4}/.exec(text)?.[0] ?? []);
