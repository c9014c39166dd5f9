import { existsSync, readdirSync } from "node:fs";
import { StartFailure } from "#infra/local/errors.ts";
import {
  type ExportEntry,
  ExportPage,
  type ExportPart,
  ExportPlan,
  type ExportRecordsInput,
  type ExportScope,
  maxSignedLinks,
  maxWorkbookRows,
  SignedLinks,
} from "#schemas/documents/export.ts";
import type { LocalDate } from "#schemas/primitives.ts";
import { withCount } from "#schemas/values/plural.ts";
import { type Bag, createBag } from "./bag.ts";
import { createRetry, type Retry, systemTimer, type Timer } from "./retry.ts";

export type ExportJob = {
  readonly folder: string;
  readonly scope: ExportScope;
  readonly day: LocalDate;
  /** Calls the function `ExportRecords`. */
  readonly invoke: (input: ExportRecordsInput) => Promise<unknown>;
  readonly onProgress: (line: string) => void;
};

/** `problems` name what is missing or altered in the system. The export holds everything else. */
export type ExportResult = Record<ExportPart["section"] | "bytes" | "files", number> & {
  readonly isEmpty: boolean;
  readonly problems: string[];
};

type StoredEntry = Extract<ExportEntry, { kind: "stored" }>;

const parallelDownloads = 4;
/** Allows for the largest file on a slow line that four downloads share. */
const downloadTimeoutMs = 15 * 60_000;

type Run = ExportJob & {
  readonly bag: Bag;
  readonly retry: Retry;
  readonly workbookRows: Extract<ExportEntry, { kind: "workbook-row" }>[];
};

export async function writeExport(job: ExportJob, timer: Timer = systemTimer): Promise<ExportResult> {
  const { folder, scope, invoke } = job;
  if (existsSync(folder) && readdirSync(folder).length > 0)
    throw new StartFailure(`${folder} is not empty: name a new folder`);

  const run: Run = { ...job, bag: createBag(folder), retry: createRetry(timer, job.onProgress), workbookRows: [] };
  // The plan fails for a wrong year or alliance, which a repeat does not mend.
  const plan = ExportPlan.parse(await run.retry(() => invoke({ action: "plan", scope }), 1));
  const { counts, problems, unwritten } = await writeParts(run, plan);

  const isEmpty = Object.values(counts).every((count) => count === 0);
  if (isEmpty && plan.successor) {
    const { id, province } = plan.successor;
    throw new StartFailure(
      `the alliance ${scope.allianceId ?? ""} has ended, and has no such records. Its successor is that of ${province}: use alliance=${id}`,
    );
  }

  await writeEntries(run, unwritten);
  await writeWorkbooks(run);
  await run.bag.finish(job.day);
  return { ...counts, ...run.bag.total, isEmpty, problems };
}

/** The plan's own entries are written with the first record, so that a refused export leaves no folder. */
async function writeParts(run: Run, plan: ExportPlan) {
  const counts = { decisions: 0, votes: 0, dossiers: 0, submissions: 0, earlierAwards: 0 };
  const problems: string[] = [];
  const unwritten = [...plan.entries];

  for (const [index, part] of plan.parts.entries()) {
    for await (const page of readPages(run, part)) {
      counts[part.section] += page.records;
      if (page.records > 0) {
        problems.push(...(await writeEntries(run, [...unwritten.splice(0), ...page.entries])));
        const done = `${withCount(counts.dossiers, "dossier")}, ${withCount(run.bag.total.files, "file")}`;
        run.onProgress(`Part ${index + 1} of ${plan.parts.length}, ${part.section} of ${part.id}: ${done} so far`);
      }
    }
  }
  return { counts, problems, unwritten };
}

async function* readPages({ scope, invoke, retry }: Run, part: ExportPart): AsyncGenerator<ExportPage> {
  let after: string | undefined;
  do {
    const input = { action: "read", scope, part, after } as const;
    const page = ExportPage.parse(await retry(() => invoke(input)));
    yield page;
    after = page.next;
  } while (after !== undefined);
}

async function writeWorkbooks(run: Run): Promise<void> {
  const remaining = run.workbookRows.toSorted((a, b) => (a.key < b.key ? -1 : 1)).map(({ cells }) => cells);
  for (let number = 1; number === 1 || remaining.length > 0; number += 1) {
    const input = { action: "workbook", number, rows: remaining.splice(0, maxWorkbookRows) } as const;
    await writeEntries(run, ExportPage.parse(await run.retry(() => run.invoke(input))).entries);
  }
}

/** Returns the problems. */
async function writeEntries(run: Run, entries: readonly ExportEntry[]): Promise<string[]> {
  const { bag } = run;
  const problems: string[] = [];
  for (const entry of entries) {
    if (entry.kind === "generated") bag.write(entry.path, Buffer.from(entry.base64, "base64"));
    if (entry.kind === "appended") bag.append(entry.path, entry.text);
    if (entry.kind === "sorted") bag.addSorted(entry.path, entry.key, entry.text);
    if (entry.kind === "workbook-row") run.workbookRows.push(entry);
    if (entry.kind === "fault") problems.push(entry.text);
  }

  const stored = entries.filter((entry) => entry.kind === "stored");
  for (let start = 0; start < stored.length; start += maxSignedLinks) {
    problems.push(...(await downloadBatch(run, stored.slice(start, start + maxSignedLinks))));
  }
  return problems;
}

/** Downloads as many files as one call can sign. Returns the problems. */
async function downloadBatch(run: Run, files: readonly StoredEntry[]): Promise<string[]> {
  const { bag, retry } = run;
  const urls = await retry(() => signLinks(run, files));
  const problems: string[] = [];

  const queue = files.entries();
  const work = async () => {
    for (const [index, file] of queue) {
      const written = await retry(async (isRepeat) => {
        // The link may have expired while the others were downloaded.
        const url = isRepeat ? (await signLinks(run, [file]))[0] : urls[index];
        return download(bag, file, url, isRepeat);
      });

      // The manifest gets the recorded hash, so that every later validation names the file too.
      bag.list(file.path, file.sha256, written?.size ?? 0);
      if (written?.sha256 !== file.sha256)
        problems.push(`${file.path} is ${written ? "altered" : "missing or unreadable"}`);
    }
  };
  await Promise.all(Array.from({ length: parallelDownloads }, work));
  return problems;
}

async function signLinks({ invoke }: ExportJob, files: readonly StoredEntry[]) {
  return SignedLinks.parse(await invoke({ action: "sign", sources: files.map(({ source }) => source) })).urls;
}

/** Returns undefined if the store does not have the file. */
async function download(bag: Bag, { path }: StoredEntry, url: string | null | undefined, isFreshLink: boolean) {
  if (!url) return undefined;
  const response = await fetch(url, { signal: AbortSignal.timeout(downloadTimeoutMs) });
  if (response.ok && response.body) return bag.stream(path, response.body);
  await response.body?.cancel();
  // S3 answers 403 for a missing object if the signer may not list the bucket.
  if (response.status === 404 || (response.status === 403 && isFreshLink)) return undefined;
  throw new StartFailure(`the file store answered ${response.status} for ${path}`);
}
