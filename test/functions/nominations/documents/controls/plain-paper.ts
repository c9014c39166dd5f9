/** Files that were chosen together. `names` has a hole for each that is missing. */
export type Version = {
  /** Counts the presses, so a larger number was chosen later. */
  readonly number: number;
  readonly replacesAll: boolean;
  readonly names: (string | undefined)[];
};

type Page = { readonly name: string; readonly chosen: number };

/** A paper as a plain list, on which each control does what its label says. False means that a file was not kept. */
export class PlainPaper {
  pages: Page[] = [];
  /** The latest comes first. */
  unfinished: Version[] = [];

  /** "Gửi thêm trang" and "Thay toàn bộ". */
  choose(version: Version) {
    if (version.names.every((name) => name === undefined)) return true;
    this.unfinished = version.replacesAll ? [version] : [version, ...this.unfinished];
    return version.names.includes(undefined) || this.accept(version.number);
  }

  /** "Gửi trang này". */
  fill(number: number, index: number, name: string): boolean {
    const version = this.unfinished.find((one) => one.number === number);
    if (!version || version.names[index] !== undefined) return false;
    version.names[index] = name;
    return version.names.includes(undefined) || this.accept(number);
  }

  /** "Thay". The page must still be there, and not about to leave. */
  swap(old: string, name: string): boolean {
    const page = this.pages.find((one) => one.name === old);
    if (!page || this.unfinished.some(({ number, replacesAll }) => replacesAll && number > page.chosen)) return false;
    this.pages = this.pages.map((one) => (one === page ? { ...page, name } : one));
    return true;
  }

  remove(name: string) {
    this.pages = this.pages.filter((page) => page.name !== name);
    return true;
  }

  accept(number: number) {
    const version = this.unfinished.find((one) => one.number === number);
    if (!version) return true;
    this.drop(number);
    this.pages = [
      ...this.pages.filter(({ chosen }) => chosen < number && !version.replacesAll),
      ...version.names.flatMap((name) => (name === undefined ? [] : [{ name, chosen: number }])),
      ...this.pages.filter(({ chosen }) => chosen > number),
    ];
    return true;
  }

  drop(number: number) {
    this.unfinished = this.unfinished.filter((one) => one.number !== number);
    return true;
  }

  /** What the paper's row shows. */
  read() {
    return { pages: this.pages.map(({ name }) => name), version: structuredClone(this.unfinished[0]) };
  }
}
