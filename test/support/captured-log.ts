import { onTestFinished, vi } from "vitest";

/** One line of JSON that a function wrote: a log entry or an embedded metric. */
export type LogLine = Readonly<Record<string, unknown>>;

/** Collects what functions write to stdout and stderr until the current test ends. */
export const captureLog = (): readonly LogLine[] => {
  const lines: LogLine[] = [];
  for (const stream of [process.stdout, process.stderr]) {
    const spy = vi.spyOn(stream, "write").mockImplementation((chunk) => {
      const text = String(chunk);
      if (text.startsWith("{")) lines.push(JSON.parse(text) as LogLine);
      return true;
    });
    onTestFinished(() => {
      spy.mockRestore();
    });
  }
  return lines;
};
