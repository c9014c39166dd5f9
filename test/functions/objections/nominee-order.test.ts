// @module-tag premerge

import { expect, it, onTestFinished } from "vitest";
import { encodeCursor } from "#functions/adapters/dynamodb/list-cursor.ts";
import { showNominees } from "#functions/objections/nominees/show-nominees.handler.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";
import { aPageRequest } from "#test/support/a-request.ts";
import { anId } from "#test/support/a-session.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { storedFixture } from "#test/support/stored-fixture.ts";

/** Publishes the names in reverse, and returns the names that the list's pages show. */
async function publishAndRead(names: readonly string[]) {
  const deps = await storedFixture();
  onTestFinished(() => deps.close());
  const published = { from: deps.clock.now(), until: "2022-10-20T16:59:59.999Z" };
  for (const [index, name] of names.toReversed().entries()) {
    const nominee = { kind: "collective", name, organisationId: "htx-po-ko" } as const;
    const facts = { id: anId("n", index + 1), nominee, published };
    const after = aNominationInStage(deps.clock.now(), ["appraisal"], facts);
    await deps.nominations.save({ after, events: [] });
  }
  const open = async (search: string) => {
    const request = { path: `/nominees${search}`, query: new URLSearchParams(search) };
    return parsePage(await showNominees(deps, aPageRequest(request))).html;
  };
  const namesOn = (html: string) => [...html.matchAll(/<th scope="row"><div>([^<]+)/gu)].map(([, name]) => name);
  const shown = [];
  for (let search: string | undefined = ""; search !== undefined;) {
    const html = await open(search);
    shown.push(...namesOn(html));
    search = /href="\/nominees(\?[^"]+)" rel="next"/u.exec(html)?.[1];
  }
  return { shown, open, read: async (search: string) => namesOn(await open(search)) };
}

it("lists the published nominees in Vietnamese order across its pages", async () => {
  const names = ["An", "Ân", "Dung", "Đông"].flatMap((word) =>
    Array.from({ length: 13 }, (_, index) => `HTX ${word} ${index + 1}`),
  );
  const { shown, read } = await publishAndRead(names);
  expect(shown).toEqual(names);
  const cursorAt = (SK: string) => `0.${encodeCursor({ PK: "PUBLISHED", SK })}`;
  for (const cursor of ["x", "0.x", cursorAt("2001-01-01T00:00:00.000Z#n-a"), cursorAt("z")])
    expect(await read(`?after=${encodeURIComponent(cursor)}`)).toEqual(names.slice(0, 50));
});

it("keeps one alphabet for hundreds of nominees, and gives their total", async () => {
  const names = Array.from({ length: 403 }, (_, index) => `HTX ${index + 1}`);
  const { shown, open } = await publishAndRead(names);
  expect(shown).toEqual(names);
  expect(await open("")).toContain("Có 403 đề nghị");
});
