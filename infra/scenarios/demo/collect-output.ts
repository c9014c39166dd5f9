import * as z from "zod";
import { signedInBrowser, pollUntil } from "./browser.ts";
import { fetchWithRetry } from "./fetch-with-retry.ts";
import { fetchEmailsTo } from "./mailbox.ts";

/** The records to collect, and the desk user who may view them. */
type OutputQuery = {
  readonly desk: string;
  readonly season: string;
  readonly sessions: readonly string[];
  readonly nominations: readonly string[];
};

/** The result of a demo run: documents to save, the awardees' names, the decision number and a timeline. */
export type DemoOutput = {
  readonly files: readonly { readonly name: string; readonly bytes: Uint8Array }[];
  readonly awardeeNames: readonly string[];
  readonly number: string;
  readonly timeline: object;
};

const PublishedDecision = z.object({
  number: z.string(),
  state: z.string(),
  awardees: z.array(z.object({ name: z.string() })),
});

/** Waits until a season's decision is published. Returns the path of its public page and its data. */
export async function waitForPublishedDecision(baseUrl: string, address: string, season: string) {
  const desk = await signedInBrowser(baseUrl, address);
  const { path, decisionPath } = await pollUntil("an issued decision", async () => {
    const { links } = await desk.open(`/decisions?season=${season}`);
    for (const { href } of links.filter((link) => /\/decisions\/d-\w+$/.test(link.href))) {
      const { links: decisionLinks } = await desk.open(new URL(href).pathname);
      const issued = decisionLinks.find((link) => /\/verify\/\d+\/\d{4}$/.test(link.href));
      if (issued) return { path: new URL(issued.href).pathname, decisionPath: new URL(href).pathname };
    }
    return undefined;
  });
  return { path, decisionPath, published: await waitForPublication(baseUrl, path) };
}

/**
 * Waits until the first decision that `signer` signed is published. It polls the mailbox, because polling the pages
 * would slow the workflow that it waits for.
 */
export async function waitForAnnouncedDecision(baseUrl: string, signer: string): Promise<void> {
  const path = await pollUntil(`the announcement to ${signer}`, async () => {
    const mails = await fetchEmailsTo(baseUrl, signer);
    return mails.flatMap(({ text }) => /\/verify\/\d+\/\d{4}/u.exec(text)?.[0] ?? []).at(-1);
  });
  await waitForPublication(baseUrl, path);
}

const waitForPublication = (baseUrl: string, path: string) =>
  pollUntil(`the publication of ${path}`, async () => {
    const response = await fetchWithRetry(baseUrl + path, {
      headers: { accept: "application/json" },
    });
    const parsed = PublishedDecision.safeParse(await response.json());
    return parsed.success && parsed.data.state === "published" ? parsed.data : undefined;
  });

/** Downloads the issued decision, its certificates, the minutes, a submission and the timelines, signed in as the desk. */
export async function collectDemoOutput(baseUrl: string, query: OutputQuery): Promise<DemoOutput> {
  const { path, decisionPath, published } = await waitForPublishedDecision(baseUrl, query.desk, query.season);
  const desk = await signedInBrowser(baseUrl, query.desk);

  const download = async (name: string, url: string) => ({ name, bytes: Buffer.from(await desk.download(url)) });

  const decision = await download("decision.pdf", `${path}/decision.pdf`);
  const certificates = await download("certificate.pdf", `${decisionPath}/certificates.pdf`);
  const minutes = await Promise.all(
    query.sessions.map((id, position) =>
      download(position === 0 ? "minutes-cluster.pdf" : "minutes-council.pdf", `/sessions/${id}/minutes.pdf`),
    ),
  );
  const files = [decision, certificates, ...minutes];

  const pages = await Promise.all(
    query.nominations.map(async (id) => ({ id, page: await desk.open(`/nominations/${id}`) })),
  );
  const nominations = pages.map(({ id, page }) => ({
    id,
    title: page.title,
    told: page.text.split("\n").map((line) => line.trim()),
  }));

  const submission = pages
    .flatMap(({ page }) => page.links)
    .find(({ href }) => href.endsWith("/files/submission-signed-1"));
  if (submission) files.push(await download("submission.pdf", submission.href));

  const mails = await fetchEmailsTo(baseUrl, "");
  return {
    files,
    awardeeNames: published.awardees.map(({ name }) => name),
    number: published.number,
    timeline: {
      decision: published,
      nominations,
      mails: mails.map(({ at, to, subject }) => ({ at, to, subject })).toReversed(),
    },
  };
}
