import { AsyncLocalStorage } from "node:async_hooks";

/** Makes a thing on first use and keeps it for the life of the instance. */
export const once = <Thing>(make: () => Thing): (() => Thing) => {
  let made: { readonly thing: Thing } | undefined;
  return () => (made ??= { thing: make() }).thing;
};

/** One request or step; `seen` is replaced whenever something was written, `who` when that was who is who. */
const visits = new AsyncLocalStorage<{ seen: object; who: object }>();

/** Runs a visit: what it reads by `onceAVisit` a second time is not asked for again until it writes. */
export const asOneVisit = <Answer>(visit: () => Promise<Answer>): Promise<Answer> =>
  visits.run({ seen: {}, who: {} }, visit);

/** Rows that a visit remembers: a sweep reads on and on, and a list may hold the whole country. */
const mostKnown = 5_000;

/** Reads things by their names, each once in a visit for as long as that writes nothing of the kind. */
export const onceAVisit = <Answer>(
  rowsIn: (answer: Answer) => number = () => 1,
  kind: "seen" | "who" = "seen",
) => {
  const known = new WeakMap<object, { answers: Map<string, Promise<Answer>>; rows: number }>();
  return (name: string, read: () => Promise<Answer>): Promise<Answer> => {
    const visit = visits.getStore();
    if (!visit) return read();
    const memory = known.get(visit[kind]) ?? {
      answers: new Map<string, Promise<Answer>>(),
      rows: 0,
    };
    known.set(visit[kind], memory);
    const before = memory.answers.get(name);
    if (before) return before;
    const answer = read();
    memory.answers.set(name, answer);
    answer.then(
      (found) => {
        memory.rows += rowsIn(found);
        if (memory.rows <= mostKnown) return;
        memory.answers.clear();
        memory.rows = 0;
      },
      // Whoever asks again after a failure gets another answer.
      () => memory.answers.delete(name),
    );
    return answer;
  };
};

/** After a write nothing that was read before is taken for true, but who is who where that was not written. */
export const lookAnew = (atWho = true): void => {
  const visit = visits.getStore();
  if (!visit) return;
  visit.seen = {};
  if (atWho) visit.who = {};
};
