import type { Reporter, TestModule, TestSpecification } from "vitest/node";

const intervalMs = 10_000;
const slowestFileCount = 20;

type FileTime = { readonly project: string; readonly path: string; readonly seconds: number };

/**
 * Prints a line on stderr at intervals, and where the time went at the end of a run of many files. Vitest's own summary
 * needs a terminal, and its other reporters are long.
 */
export class ProgressReporter implements Reporter {
  #finished: FileTime[] = [];
  #failed = 0;
  #timer: NodeJS.Timeout | undefined;

  onTestRunStart(files: readonly TestSpecification[]): void {
    const startedAt = Date.now();
    this.#finished = [];
    this.#failed = 0;
    this.#timer = setInterval(() => {
      const seconds = Math.round((Date.now() - startedAt) / 1000);
      const failures = this.#failed > 0 ? `, ${this.#failed} with failures` : "";
      process.stderr.write(`${this.#finished.length} of ${files.length} test files after ${seconds} s${failures}\n`);
    }, intervalMs).unref();
  }

  onTestModuleEnd(file: TestModule): void {
    const { prepareDuration, setupDuration, collectDuration, duration } = file.diagnostic();
    const seconds = (prepareDuration + setupDuration + collectDuration + duration) / 1000;
    this.#finished.push({ project: file.project.name, path: file.relativeModuleId, seconds });
    if (!file.ok()) this.#failed += 1;
  }

  onTestRunEnd(): void {
    clearInterval(this.#timer);
    if (this.#finished.length > slowestFileCount) process.stderr.write(formatTimes(this.#finished));
  }
}

/** Workers run side by side, so the times add up to more than the run took. */
function formatTimes(files: readonly FileTime[]): string {
  const projects = [...Map.groupBy(files, ({ project }) => project)].map(([project, own]) => ({
    name: `${project} (${own.length} files)`,
    seconds: own.reduce((sum, { seconds }) => sum + seconds, 0),
  }));
  const singles = files.map(({ project, path, seconds }) => ({ name: `${path} (${project})`, seconds }));
  return [
    "\nTime of each project, summed over its files:",
    ...listSlowestFirst(projects),
    "\nThe slowest files:",
    ...listSlowestFirst(singles).slice(0, slowestFileCount),
    "",
  ].join("\n");
}

const listSlowestFirst = (rows: readonly { readonly name: string; readonly seconds: number }[]): string[] =>
  rows
    .toSorted((one, other) => other.seconds - one.seconds)
    .map(({ name, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${name}`);
