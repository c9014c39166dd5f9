import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { PutCommand } from "@aws-sdk/lib-dynamodb";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { filesOfVersion } from "#functions/nominations/documents/file-order.rules.ts";
import { hashDossier } from "#functions/nominations/submit/dossier-version.rules.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { DossierFile, DossierVersion } from "#schemas/files/dossier.ts";
import { createSubmittedNomination } from "#test/journeys/support/create-nomination.ts";
import { connectToTables, startSeasonHost, type TableItem } from "#test/journeys/support/season-host.ts";
import { createTempFolder } from "#test/local/host/test-host.ts";
import { minimalEnv } from "#test/support/child-env.ts";
import { unscheduledFunctions } from "#test/support/unscheduled-functions.ts";
import type { Figure } from "./support/figure.ts";
import { processGroupPeakMegabytes } from "./support/process-group-memory.ts";

/** Exports a stopped folder, and one with ten times its dossiers. Both figures include the function and the database. */
export async function measureExport(dossiers = 200): Promise<Figure[]> {
  const [few, many] = [await measureFolder(dossiers), await measureFolder(10 * dossiers)];
  const subject = "export";
  const isHeadline = true;
  return [
    ...[few, many].flatMap(({ count, seconds, megabytes }): Figure[] => [
      { subject, figure: `${count} dossiers`, value: seconds, unit: "s" },
      { subject, figure: `${count} dossiers, memory`, value: megabytes, unit: "MB" },
    ]),
    {
      subject,
      figure: "time, 10 times the dossiers",
      value: many.seconds / few.seconds,
      unit: "×",
      aim: 12,
      isHeadline,
    },
    {
      subject,
      figure: "memory, 10 times the dossiers",
      value: many.megabytes / few.megabytes,
      unit: "×",
      aim: 1.5,
      isHeadline,
    },
  ];
}

async function measureFolder(count: number) {
  await using host = await startSeasonHost({ functions: unscheduledFunctions });
  const { id } = await createSubmittedNomination(host, {});
  const rows = (await host.items("work")).filter(({ PK, SK }) => PK === `NOMINATION#${id}` || SK === `NOMINATED#${id}`);
  const client = connectToTables(host);
  for (let number = 2; number <= count; number += 1) {
    const copies = copyDossier(rows, id, number);
    await Promise.all(copies.map((Item) => client.send(new PutCommand({ TableName: localConfig.tables.work, Item }))));
  }
  client.destroy();
  await host.close();
  // The first run may have to bundle the function.
  await runExport(host.folder, ["year=1999"]);
  const { stdout, stderr, code, ...measured } = await runExport(host.folder, []);
  if (code !== 0 || !stdout.includes(`Exported ${count} dossiers`)) throw new Error(`The export failed: ${stderr}`);
  return { count, ...measured };
}

/** The copy shares the original's stored files. */
function copyDossier(rows: readonly TableItem[], id: string, number: number): TableItem[] {
  const copyId = `n-${String(number).padStart(16, "0")}`;
  const copied = JSON.stringify(rows).replaceAll(new RegExp(`(?<!dossiers/)${id}`, "gu"), copyId);
  const copies = JSON.parse(copied) as TableItem[];
  const files = copies.filter(({ SK }) => SK.startsWith("FILE#")).map((row) => DossierFile.parse(row));
  return copies.map((row) => {
    if (row.SK === "NOMINATION") return { ...row, reference: `22-${String(number).padStart(4, "0")}` };
    if (!row.SK.startsWith("DOSSIER#")) return row;
    const version = DossierVersion.parse(row);
    return { ...row, hash: hashDossier({ ...version, files: filesOfVersion(version, files) }, sha256Hex) };
  });
}

async function runExport(dataDir: string, args: readonly string[]) {
  await using folder = await createTempFolder();
  const script = join(import.meta.dirname, "../../infra/cli/export.ts");
  const begun = performance.now();
  const options = { env: { ...minimalEnv, DATA_DIR: dataDir }, detached: true };
  const child = spawn(process.execPath, [script, folder.path, ...args], options);
  let megabytes = 0;
  const watching = setInterval(() => {
    megabytes = Math.max(megabytes, processGroupPeakMegabytes(child.pid ?? 0));
  }, 100);
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  clearInterval(watching);
  return { stdout, stderr, code: child.exitCode, seconds: (performance.now() - begun) / 1000, megabytes };
}
