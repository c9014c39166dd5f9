import { createInterface } from "node:readline";
import { type Readable, Writable } from "node:stream";

export type Terminal = {
  readonly ask: (question: string) => Promise<string>;
  /** Neither shows nor trims the answer. */
  readonly askSecret: (question: string) => Promise<string>;
};

export function openTerminal(input: Readable, output: Writable & { readonly columns?: number }): Terminal & Disposable {
  let isEchoing = false;
  const echo = new Writable({
    write: (chunk: Buffer, _encoding, done) => {
      if (isEchoing) output.write(chunk);
      done();
    },
  });
  Object.assign(echo, { columns: output.columns });
  // With a history, the up arrow would show the password.
  const reader = createInterface({ input, output: echo, terminal: true, historySize: 0 });
  // In raw mode, Ctrl-C is only a key.
  reader.on("SIGINT", () => process.kill(process.pid, "SIGINT"));
  // Pasted lines arrive before their questions, and one may be the password.
  reader.on("line", () => {
    isEchoing = false;
  });
  const lines = reader[Symbol.asyncIterator]();

  const readLine = async () => {
    const line = await lines.next();
    if (line.done) throw new Error("the input ended, and nothing was changed");
    return line.value;
  };

  return {
    ask: async (question) => {
      output.write(`\n${question}\n`);
      isEchoing = true;
      reader.prompt(true);
      return (await readLine()).trim();
    },
    askSecret: async (question) => {
      output.write(`\n${question}\n> `);
      isEchoing = false;
      const secret = await readLine();
      output.write("\n");
      return secret;
    },
    [Symbol.dispose]: () => {
      reader.close();
    },
  };
}

/** Has no default, so that a stray Enter decides nothing. */
export async function askYesOrNo(terminal: Terminal, question: string): Promise<boolean> {
  for (;;) {
    const answer = await terminal.ask(`${question} (yes/no)`);
    if (/^y(?:es)?$/iu.test(answer)) return true;
    if (/^no?$/iu.test(answer)) return false;
  }
}
