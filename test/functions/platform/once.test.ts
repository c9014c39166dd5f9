import { expect, it } from "vitest";
import { asOneVisit, lookAnew, onceAVisit } from "../../../functions/platform/once.ts";

it("a visit reads once, until it writes, and keeps no long list in mind", async () => {
  const once = onceAVisit<number[]>((rows) => rows.length);
  const read: string[] = [];
  const ask = (name: string, rows = 1) =>
    once(name, () => {
      read.push(name);
      return Promise.resolve(Array.from({ length: rows }, (_, at) => at));
    });
  await asOneVisit(async () => {
    for (const name of ["a", "b", "a"]) await ask(name);
    lookAnew();
    await Promise.all([ask("a"), ask("a")]);
    await ask("a country", 30_000);
    await ask("a");
    await ask("a country", 30_000);
  });
  expect(read).toEqual(["a", "b", "a", "a country", "a", "a country"]);
  read.length = 0;
  await ask("a");
  await ask("a");
  expect(read).toEqual(["a", "a"]);
});

it("a visit asks again who is who only when it has changed that", async () => {
  const once = onceAVisit<number>(undefined, "who");
  let read = 0;
  const ask = () => once("a person", () => Promise.resolve((read += 1)));
  await asOneVisit(async () => {
    await ask();
    lookAnew(false);
    expect(await ask()).toBe(1);
    lookAnew();
    expect(await ask()).toBe(2);
  });
});
