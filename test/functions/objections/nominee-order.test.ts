import { expect, it, onTestFinished } from "vitest";
import { showNominees } from "../../../functions/objections/nominees/show-nominees.ts";
import { aNominationInStage } from "../../support/a-nomination.ts";
import { aPageRequest } from "../../support/a-request.ts";
import { anId } from "../../support/a-session.ts";
import { parsePage } from "../../support/page-reader.ts";
import { storedFixture } from "../../support/stored-fixture.ts";

it("lists the published nominees in Vietnamese order across its pages", async () => {
  const deps = await storedFixture();
  onTestFinished(() => deps.close());
  const names = ["An", "Ân", "Dung", "Đông"].flatMap((word) =>
    Array.from({ length: 13 }, (_, index) => `HTX ${word} ${index + 1}`),
  );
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
  const first = await open("");
  const second = await open(/href="\/nominees(\?[^"]+)"/u.exec(first)?.[1] ?? "");
  const shown = [...(first + second).matchAll(/<th scope="row"><div>([^<]+)/gu)];
  expect(shown.map(([, name]) => name)).toEqual(names);
});
