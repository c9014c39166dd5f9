import { readFileSync } from "node:fs";
import { readSpreadsheet } from "#functions/adapters/spreadsheets/read-table.ts";
import { cooperativesTable } from "#functions/registry/import/cooperatives-table.rules.ts";
import { readSheetRows } from "#functions/registry/import/read-sheet.rules.ts";
import { readUploadedTable } from "#functions/serving/http/uploaded-table.ts";

/** Runs as a child process: reads one list of cooperatives and prints the CPU time and peak memory. */
const bytes = readFileSync(process.argv[2] ?? "");
const cpuAtStart = process.cpuUsage();
const table = await readUploadedTable(
  { readTable: readSpreadsheet },
  () => Promise.resolve({ outcome: "read", bytes, fields: new URLSearchParams() }),
  cooperativesTable,
);
const rows = table.outcome === "read" ? readSheetRows(table.rows).length : 0;
const { user, system } = process.cpuUsage(cpuAtStart);
// Reads VmHWM because the peak from `resourceUsage` inherits the parent process's peak.
const [, peak] = /VmHWM:\s+(\d+) kB/u.exec(readFileSync("/proc/self/status", "utf8")) ?? [];
process.stdout.write(JSON.stringify({ rows, milliseconds: (user + system) / 1000, megabytes: Number(peak) / 1024 }));
