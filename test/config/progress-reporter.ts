import type { Reporter, TestModule, TestSpecification } from "vitest/node";

const intervalMs = 10_000;

/** Prints a line on stderr at intervals. Vitest's own summary needs a terminal, and its other reporters are long. */
export class ProgressReporter implements Reporter {
  #finished = 0;
  #failed = 0;
  #timer: NodeJS.Timeout | undefined;

  onTestRunStart(files: readonly TestSpecification[]): void {
    const startedAt = Date.now();
    this.#finished = 0;
    this.#failed = 0;
    this.#timer = setInterval(() => {
      const seconds = Math.round((Date.now() - startedAt) / 1000);
      const failures = this.#failed > 0 ? `, ${this.#failed} with failures` : "";
      process.stderr.write(`${this.#finished} of ${files.length} test files after ${seconds} s${failures}\n`);
    }, intervalMs).unref();
  }

  onTestModuleEnd(file: TestModule): void {
    this.#finished += 1;
    if (!file.ok()) this.#failed += 1;
  }

  onTestRunEnd(): void {
    clearInterval(this.#timer);
  }
}
