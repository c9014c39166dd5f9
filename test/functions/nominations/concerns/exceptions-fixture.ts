import { requestSignature } from "#functions/decisions/sign/request-signature.handler.ts";
import { refreshConcerns } from "#functions/nominations/concerns/refresh-concerns.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { concernsFixture, person, stages } from "./concerns-fixture.ts";

export const names = {
  dismissed: "Đỗ Thúy Mơ",
  namesake: "Hà Văn Xoan",
  held: "Lương Diệu Trúc",
  upheld: "Mai Kim Hạnh",
  figure: "Vũ Bá Khôi",
};

const route = (["province-review", ...stages] as const).map((name) => ({ name, secondsToAnswer: 1000 }));
const named = (name: string, position = "Kế toán") => ({ nominee: { ...person, name, position } });

/** The planted nominees are numbered from 1, in the alphabet's order and so not by gravity. */
const planted: readonly Partial<Nomination>[] = [
  named(names.dismissed),
  named(names.namesake),
  { nominee: { ...named(names.namesake, "Thủ quỹ").nominee, namesake: "Thủ quỹ" } },
  named(names.held),
  named(names.upheld),
  { ...named(names.figure), achievements: "Có lãi trong năm 20210." },
];

/** A long list at one stage, without the province's submission, with one nominee of each kind of exception. */
export async function exceptionsFixture(stage: (typeof stages)[number], others: readonly Partial<Nomination>[]) {
  const deps = await concernsFixture();
  const change = async (number: number, fields: Partial<Nomination>, finding?: string) => {
    const before = (await deps.nominations.find(anId("n", number)))!;
    const answer = { kind: "objection-answered", at: deps.clock.now(), actor: { kind: "system" } } as const;
    const events = finding === undefined ? [] : [{ ...answer, facts: { to: "1", finding } }];
    await refreshConcerns(deps, [await deps.nominations.save({ before, after: { ...before, ...fields }, events })]);
  };
  for (const [index, fields] of [...planted, ...others].entries())
    await deps.nominateAt(stage, { id: anId("n", index + 1), route, ...fields });
  for (const number of [2, 3]) await change(number, {});
  const published = { from: "2022-09-20T01:00:00.000Z", until: "2022-09-21T01:00:00.000Z" };
  await change(1, { published }, "unfounded");
  await change(5, { published }, "founded");
  if (stage === "council-vote") await deps.openVote();
  await change(4, { objected: deps.clock.now() });
  return Object.assign(deps, {
    /** The council agrees to all but the nominee of the upheld objection. */
    finishVote: async () => {
      const sessionId = anId("s", 1);
      const own = [1, 2, 3, 4, 5].map((one) => [`choice-${anId("n", one)}`, one === 5 ? "disagree" : "agree"] as const);
      for (const member of [1, 2, 3, 4, 5])
        await deps.cast(`council-${member}`, { "group-MERIT_CHAIR": "agree", ...Object.fromEntries(own) });
      await deps.steps.tally({ sessionId, round: 1 });
      await deps.steps.announce({ sessionId });
      const { decisionIds } = await deps.steps.draft({ sessionId });
      await requestSignature(deps, { decisionId: decisionIds[0]!, taskToken: "sign" });
      return decisionIds[0]!;
    },
  });
}
