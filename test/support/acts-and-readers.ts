import { beforeAll, describe, expect, it } from "vitest";

/** What an act did to the one award that a table follows. */
export type Outcome = {
  /** The texts by which a reader may cite the act, such as its number. One is enough. */
  readonly citations: readonly string[];
  /** The facts that the act set or changed, such as `{ name: "Lê Văn Ân" }`. No value may contain a former one. */
  readonly facts?: Readonly<Record<string, string>>;
  /** The award no longer stands. */
  readonly ends?: boolean;
};

/** The first act grants the award, and sets every fact. */
export type Act<World> = { readonly name: string; readonly perform: (world: World) => Promise<Outcome> };

export type Reader<World> = {
  readonly name: string;
  /** The facts that this reader prints. It must print each as it stands, or cite the act that changed it. */
  readonly states: readonly string[];
  /** The facts that it prints only once a later act has changed them. */
  readonly statesIfChanged?: readonly string[];
  /** What it does with an award that has ended. A list to pay, post or print from omits it. */
  readonly ended: "cites" | "omits";
  /** The name of the act that brings this reader into being. By default, the first. */
  readonly since?: string;
  /** The name of the last act after which it is read. By default, the last. */
  readonly until?: string;
  readonly read: (world: World) => Promise<string>;
};

export type Total<World> = {
  readonly name: string;
  /** `held` is 1 while the table's award stands, and 0 afterwards. */
  readonly count: (world: World, held: number) => Promise<{ readonly actual: unknown; readonly expected: unknown }>;
};

type Table<World> = {
  readonly getWorld: () => World;
  readonly acts: readonly Act<World>[];
  readonly readers: readonly Reader<World>[];
  readonly totals: readonly Total<World>[];
};

/** Performs the acts in order. After each, one test per reader and per total checks that it is up to date. */
export function testActsAgainstReaders<World>({ getWorld, acts, readers, totals }: Table<World>): void {
  const outcomes: Outcome[] = [];

  describe("the acts, in order", { shuffle: false }, () => {
    for (const [index, act] of acts.entries()) {
      describe(`after ${act.name}`, { shuffle: false }, () => {
        beforeAll(async () => {
          outcomes.push(await act.perform(getWorld()));
        });

        for (const reader of readers.filter((candidate) => isReadAfter(candidate, acts, index))) {
          it(`${reader.name} is up to date`, async () => {
            const text = await reader.read(getWorld());
            expect(findOutdated(text, reader, outcomes), text).toEqual([]);
          });
        }

        for (const total of totals) {
          it(`${total.name} adds up`, async () => {
            const { actual, expected } = await total.count(getWorld(), outcomes.some(({ ends }) => ends) ? 0 : 1);
            expect(actual).toEqual(expected);
          });
        }
      });
    }
  });
}

function isReadAfter<World>(
  { name, since, until }: Reader<World>,
  acts: readonly Act<World>[],
  index: number,
): boolean {
  const first = since === undefined ? 0 : acts.findIndex((act) => act.name === since);
  const last = until === undefined ? acts.length - 1 : acts.findIndex((act) => act.name === until);
  if (first < 0 || last < first) throw new Error(`The reader "${name}" is read after no act`);
  return first <= index && index <= last;
}

type Expectation = Pick<Reader<unknown>, "ended" | "states" | "statesIfChanged">;

/** Lists what is wrong with a reader's text after these acts. */
function findOutdated(text: string, reader: Expectation, outcomes: readonly Outcome[]): string[] {
  const { ended, statesIfChanged = [] } = reader;
  const states = [...reader.states, ...statesIfChanged.filter((fact) => listVersions(fact, outcomes).length > 1)];
  const ending = outcomes.find(({ ends }) => ends);
  if (!ending) return states.flatMap((fact) => checkFact(text, fact, outcomes));
  if (ended === "cites")
    return cites(text, ending) ? [] : [`does not cite ${ending.citations[0]}, which ended the award`];

  return states
    .flatMap((fact) => listVersions(fact, outcomes))
    .filter(({ value }) => text.includes(value))
    .map(({ value }) => `still lists "${value}"`);
}

function checkFact(text: string, fact: string, outcomes: readonly Outcome[]): string[] {
  const versions = listVersions(fact, outcomes);
  const current = versions.at(-1);
  if (!current) return [`states "${fact}", which no act has set`];

  const isChanged = versions.length > 1;
  if (isChanged && cites(text, current.outcome)) return [];
  if (!text.includes(current.value)) return [`lacks the ${fact} "${current.value}"`];

  // A former value may stay, as history, beside the act that replaced it.
  return versions
    .slice(0, -1)
    .filter(({ value }, index) => text.includes(value) && !cites(text, versions[index + 1]!.outcome))
    .map(({ value }) => `states the former ${fact} "${value}" without the act that changed it`);
}

function listVersions(fact: string, outcomes: readonly Outcome[]): { value: string; outcome: Outcome }[] {
  return outcomes.flatMap((outcome) => {
    const value = outcome.facts?.[fact];
    return value === undefined ? [] : [{ value, outcome }];
  });
}

function cites(text: string, { citations }: Outcome): boolean {
  return citations.some((citation) => text.includes(citation));
}
