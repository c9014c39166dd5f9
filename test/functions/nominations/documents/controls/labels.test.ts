// @module-tag premerge

import { isDeepStrictEqual } from "node:util";
import { expect, it } from "vitest";
import { createSeededRandom } from "#infra/scenarios/faults/seeded-random.ts";
import { anId } from "#test/support/a-session.ts";
import { PlainPaper, type Version } from "./plain-paper.ts";
import { pageEnding, StoredPaper, type Upload } from "./stored-paper.ts";

type Row = ReturnType<PlainPaper["read"]>;

type Press = {
  readonly label: string;
  /** The files that reach the bucket. */
  readonly uploads?: readonly Upload[];
  readonly form?: Record<string, string>;
  /** It names a page or a gap, so of two such presses the one that is checked first wins. */
  readonly namesPlace?: boolean;
  /** Changes the plain list. Returns false if she must be told that a file was not kept. */
  readonly apply: () => boolean;
};

/** Eight presses in two tabs, each of which offers the controls of the row that it last loaded. */
class Story {
  readonly plain = new PlainPaper();
  readonly stored = new StoredPaper();
  readonly log: string[] = [];
  readonly random: () => number;
  readonly tabs: Row[];
  readonly sent: Upload[] = [];
  presses = 0;
  /** The end of the next key, after a cut. */
  abandoned = "";

  constructor(seed: number) {
    this.random = createSeededRandom(seed);
    this.tabs = [this.plain.read(), this.plain.read()];
  }

  chance = (share: number) => this.random() < share;
  below = (count: number) => Math.floor(this.random() * count);
  pick = <Item>(items: readonly Item[]) => items[this.below(items.length)]!;
  nameFile = (index: number) => `${this.presses}.${index}${this.chance(0.12) ? "!" : ""}`;

  /** Returns the first difference between the two papers. */
  play(): string | undefined {
    while (this.presses < 8) {
      const tab = this.below(2);
      const first = this.choosePress(this.tabs[tab]!);
      const second = first.uploads && this.chance(0.3) ? this.choosePress(this.tabs[1 - tab]!) : undefined;
      const isKept = second?.uploads ? this.pressBoth(first, second) : this.press(first);

      const difference = this.compare(isKept);
      if (difference) return [...this.log, difference].join("\n");
      this.tabs[tab] = this.plain.read();
      if (this.chance(0.6)) this.tabs[1 - tab] = this.plain.read();
    }
    return undefined;
  }

  compare(isKept: boolean): string | undefined {
    const { pages, version } = this.plain.read();
    const { arrived, missing, gaps } = this.stored.unfinished ?? {};
    const expected = {
      pages,
      arrived: version?.names.filter((name) => name !== undefined),
      missing: version?.names.filter((name) => name === undefined).length,
      gaps: version && listGaps(version),
    };
    const actual = {
      pages: this.stored.pages,
      arrived: arrived?.map(({ name }) => name),
      missing,
      gaps: gaps?.map(({ first, last }) => ({ first, last })),
    };
    if (!isDeepStrictEqual(actual, expected)) return `${JSON.stringify(actual)} is not ${JSON.stringify(expected)}`;
    return isKept || this.stored.refusals.length > 0 ? undefined : "She was not told";
  }

  press({ label, uploads = [], form, apply }: Press): boolean {
    this.log.push(label);
    if (form) this.stored.post(form);
    this.checkInAnyOrder(this.send(uploads));
    return apply();
  }

  /** The second tab sends its files before any of the first is checked. */
  pressBoth(first: Press, second: Press): boolean {
    const [early, late] = [this.send(first.uploads!), this.send(second.uploads!)];
    const isOvertaken = second.namesPlace === true && this.chance(0.5);
    const turns = isOvertaken ? [late, early] : [early, late];
    this.log.push(`${first.label}, ${isOvertaken ? "overtaken by" : "with"} ${second.label}`);
    for (const sent of second.namesPlace ? turns : [turns.flat()]) this.checkInAnyOrder(sent);
    for (const { apply } of isOvertaken ? [second, first] : [first, second]) apply();
    return true;
  }

  send(uploads: readonly Upload[]) {
    this.sent.push(...uploads);
    return uploads.map((upload) => this.stored.send(upload));
  }

  checkInAnyOrder(sent: ReturnType<Story["send"]>) {
    const waiting = [...sent];
    while (waiting.length > 0) this.stored.check(waiting.splice(this.below(waiting.length), 1)[0]!);
  }

  choosePress({ pages, version }: Row): Press {
    this.presses += 1;
    if (this.sent.length > 0 && this.chance(0.1)) return this.deliverLateCopy();
    if (this.chance(0.3)) return this.chooseFiles(true);
    if (version) return this.chance(0.6) ? this.fillGap(version) : this.close(version, this.chance(0.5));
    if (pages.length === 0 || this.chance(0.5)) return this.chooseFiles(false);
    return this.chance(0.7) ? this.swap(this.pick(pages)) : this.remove(this.pick(pages));
  }

  deliverLateCopy(): Press {
    const upload = this.pick(this.sent);
    const isRecorded = this.stored.files.some(({ name }) => name === upload.name);
    const uploads = isRecorded && !upload.ending.startsWith("/replace/f-") ? [upload] : [];
    return { label: `late copy of ${upload.name}`, uploads, apply: () => true };
  }

  chooseFiles(replacesAll: boolean): Press {
    const number = this.presses;
    const size = 1 + this.below(4);
    const chosen = Array.from({ length: size }, (_, index) => this.nameFile(index));
    const arrived = this.chance(0.4) ? chosen.slice(0, 1 + this.below(size)) : chosen;
    const uploads = arrived.map((name, index) => ({
      name,
      ending: (replacesAll ? "/replace/all" : "") + pageEnding(number, index, size) + this.abandoned,
    }));
    this.abandoned = arrived.length < size ? `/not/${anId("f", number)}.${arrived.length}` : "";

    const names = chosen.map((name) => (arrived.includes(name) && !name.endsWith("!") ? name : undefined));
    const label = `${replacesAll ? "replace all by" : "add"} ${arrived.join(" ")} of ${size}`;
    return { label, uploads, apply: () => this.plain.choose({ number, replacesAll, names }) };
  }

  fillGap(version: Version): Press {
    const { number, names } = version;
    const { first, last } = this.pick(listGaps(version));
    const chosen = Array.from({ length: 1 + this.below(last - first + 1) }, (_, index) => this.nameFile(index));
    const uploads = chosen.map((name, at) => ({
      name,
      ending: pageEnding(number, first + at, names.length) + this.abandoned,
    }));
    const fill = (name: string, at: number) => name.endsWith("!") || this.plain.fill(number, first + at, name);
    const label = `fill ${number} from ${first} with ${chosen.join(" ")}`;
    return { label, uploads, namesPlace: true, apply: () => !chosen.map(fill).includes(false) };
  }

  close({ number, names }: Version, isDropped: boolean): Press {
    const finish = this.stored.idOf(names.find((name) => name !== undefined)!);
    if (isDropped)
      return { label: `drop ${number}`, form: { finish, keep: "old" }, apply: () => this.plain.drop(number) };
    return { label: `accept ${number}`, form: { finish }, apply: () => this.plain.accept(number) };
  }

  swap(old: string): Press {
    const name = this.nameFile(0);
    const uploads = [{ name, ending: `/replace/${this.stored.idOf(old)}${pageEnding(this.presses, 0, 1)}` }];
    const apply = () => name.endsWith("!") || this.plain.swap(old, name);
    return { label: `swap ${old} for ${name}`, uploads, namesPlace: true, apply };
  }

  remove(name: string): Press {
    return { label: `remove ${name}`, form: { remove: this.stored.idOf(name) }, apply: () => this.plain.remove(name) };
  }
}

function listGaps({ names }: Version) {
  const drawn = names.map((name) => (name === undefined ? "_" : "x")).join("");
  return Array.from(drawn.matchAll(/_+/gu), ({ index, 0: run }) => ({ first: index, last: index + run.length - 1 }));
}

it("stores the pages that the labels promise, after each press of 1,000 stories in two tabs", () => {
  const differences = Array.from({ length: 1000 }, (_, seed) => new Story(seed + 1).play() ?? []).flat();
  expect(differences.length, differences.toSorted((a, b) => a.length - b.length)[0]).toBe(0);
});
