import { degrees, PDFDocument, rgb } from "pdf-lib";
import { type BrowserPage, createBrowser, pollUntil, type SimulatedBrowser, type Wait } from "../browser.ts";
import { waitForEmailedLink } from "../mailbox.ts";
import { refusalError } from "../refusals.ts";

/** What a reviewer types, and how many appraised dossiers the list must hold. */
type SubmissionInput = {
  readonly number: string;
  readonly signer: string;
  readonly dossiers: number;
  /** Needed if the province has dossiers in several seasons. */
  readonly list?: { readonly alliance: string; readonly season: string };
};

/** Draws the submission at `listPath` once its dossiers are appraised, and returns its page. */
export const drawSubmission = async (
  reviewer: SimulatedBrowser,
  listPath: string,
  { number, signer, dossiers }: SubmissionInput,
): Promise<BrowserPage> =>
  pollUntil(`${dossiers} dossiers for submission ${number}`, async () => {
    const list = await reviewer.open(listPath);
    const drawn = list.links.find(({ text }) => text.includes(` ${number}/TTr`));
    if (drawn) return reviewer.open(drawn.href);
    const form = list.forms.find(({ fields }) => fields.getAll("listed").length === dossiers);
    return form && reviewer.send(list, (one) => one === form, { number, signer });
  });

/** Uploads a file for a drawn submission or a meeting, and returns the page once the file has been checked. */
export async function uploadForSubmission(
  reviewer: SimulatedBrowser,
  page: BrowserPage,
  slot: "submission-letter" | "minutes" | "evidence",
  file: Parameters<SimulatedBrowser["upload"]>[1],
  { intervalMs, timeoutMs }: Wait = {},
): Promise<BrowserPage> {
  const form = page.forms.find(({ fields }) => fields.get("key")?.includes(`/${slot}/`));
  if (!form) throw new Error(`No upload form for ${slot} on “${page.title}”: ${page.text}`);
  const { url } = await reviewer.upload(form, file);
  return pollUntil(
    `the check of ${file.fileName}`,
    async () => {
      const checked = await reviewer.open(url);
      return checked.html.includes('http-equiv="refresh"') ? undefined : checked;
    },
    intervalMs,
    timeoutMs,
  );
}

/** Sends a drawn submission, saying how it was signed. */
export const sendSubmission = (
  reviewer: SimulatedBrowser,
  page: BrowserPage,
  how: "digital" | "scan",
): Promise<BrowserPage> =>
  reviewer.send(page, ({ action, multipart }) => !multipart && /\/t-\w+$/u.test(action), { how });

/** Issues a province's submission as a scan, starting from the reviewer's emailed link. */
export async function issueSubmissionByMail(baseUrl: string, address: string, input: SubmissionInput): Promise<void> {
  const reviewer = createBrowser(baseUrl);
  const reviews = await reviewer.open(await waitForEmailedLink(baseUrl, address, "review", ""));
  const listUrl = reviews.links.find(({ href }) => href.endsWith("/submissions"))?.href ?? "";
  const page = await drawSubmission(
    reviewer,
    input.list === undefined ? listUrl : `${listUrl}?${new URLSearchParams(input.list).toString()}`,
    input,
  );
  await sendAsScan(reviewer, page);
}

/** Uploads a sample scan of a drawn submission or decision, sends it, and returns its page. */
export async function sendAsScan(reviewer: SimulatedBrowser, page: BrowserPage, scanWait?: Wait): Promise<BrowserPage> {
  if (page.status >= 400) throw refusalError(`Drawing “${page.title}”`, page);
  const drawn = page.links.find(({ href }) => href.endsWith("?file=drawn"));
  // A scenario that starts again finds it already sent.
  if (!drawn) return page;
  const uploaded = await uploadForSubmission(
    reviewer,
    page,
    "submission-letter",
    {
      fileName: `${/^\D*\d+/u.exec(page.title)?.[0]} - bản quét mẫu.pdf`,
      mediaType: "application/pdf",
      bytes: await stampAsSample(await copyPages(await reviewer.download(drawn.href))),
    },
    scanWait,
  );
  const sent = await sendSubmission(reviewer, uploaded, "scan");
  if (sent.status !== 200) throw new Error(`Sending the submission failed: ${sent.text}`);
  return sent;
}

/** Packs the parts of a sent proposal's bundle that are still missing, and returns all their URLs. */
export async function packBundle(reviewer: SimulatedBrowser, page: BrowserPage): Promise<string[]> {
  const form = page.forms.find(({ fields }) => fields.has("part"));
  if (!form) return page.links.map(({ href }) => href).filter((url) => url.includes("=bundle-"));
  const packed = await reviewer.send(page, (one) => one === form);
  if (packed.status !== 200) throw new Error(`Packing the bundle failed: ${packed.text}`);
  return packBundle(reviewer, packed);
}

/**
 * `granted` and `refused` hold nomination ids, and `award-{id}` another award than proposed. A State award needs its
 * `issuer`.
 */
type AnswerInput = Readonly<Record<string, string | readonly string[]>> & Readonly<Record<"date" | "number", string>>;

/** Uploads a sample scan of a grantor's answer to a sent proposal, and records the answer. */
export async function recordAnswer(
  reviewer: SimulatedBrowser,
  page: BrowserPage,
  answer: AnswerInput,
): Promise<BrowserPage> {
  const scan = await createSampleScan("Văn bản trả lời");
  const uploaded = await uploadForSubmission(reviewer, page, "evidence", scan);
  return reviewer.send(uploaded, ({ fields }) => fields.has("issuer"), answer);
}

/** An empty page that is marked as a sample. Scans of different titles differ, as those of different papers do. */
export async function createSampleScan(title: string) {
  const blank = await PDFDocument.create({ updateMetadata: false });
  blank.setTitle(title);
  blank.addPage();
  return {
    fileName: `${title} - bản quét mẫu.pdf`,
    mediaType: "application/pdf",
    bytes: await stampAsSample(await blank.save()),
  };
}

/** A scan has only the pages. With its embedded list, the file would be refused as the unsigned original. */
async function copyPages(drawn: Uint8Array): Promise<Uint8Array> {
  const original = await PDFDocument.load(drawn, { updateMetadata: false });
  const copy = await PDFDocument.create({ updateMetadata: false });
  for (const page of await copy.copyPages(original, original.getPageIndices())) copy.addPage(page);
  return copy.save();
}

/** Stands in for printing, signing and scanning: marks the first page as a sample. */
async function stampAsSample(drawn: Uint8Array): Promise<Uint8Array> {
  const document = await PDFDocument.load(drawn, { updateMetadata: false });
  const stamp = { x: 330, y: 90, size: 22, color: rgb(0.8, 0.1, 0.1), rotate: degrees(8) };
  document.getPage(0).drawText("DEMO - SAMPLE", stamp);
  return document.save();
}
