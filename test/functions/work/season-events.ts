import type { StageName } from "#schemas/catalogue/stages.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { addSeconds, dayBefore, toLocalDate } from "#schemas/values/dates.ts";
import { dueAfterWorkingDays } from "#schemas/values/working-days.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import type { homeFixture } from "#test/functions/home/home-fixture.ts";
import { aDraft, stageRecordFor } from "#test/support/a-nomination.ts";
import { anId } from "#test/support/a-session.ts";
import { sampleRegistry, signedInAs } from "#test/support/sample-registry.ts";

type Fixture = Awaited<ReturnType<typeof homeFixture>>;

/** One thing that happens in a season. Nobody answers anything, so that work grows late and passes on. */
export type SeasonEvent =
  | { act: "arrive"; stage: StageName }
  | { act: "return" | "draft" | "join" | "ownAward" | "sign" | "appraise" | "merge" | "endUnit" }
  | { act: "leave"; personId: Parameters<typeof signedInAs>[0] }
  | { act: "wait"; days: number };

/** Makes an event happen. Whatever it creates has `number` in its name. */
export async function play(deps: Fixture, event: SeasonEvent, number: number): Promise<void> {
  const now = deps.clock.now();
  const yesterday = dayBefore(toLocalDate(now));
  const due = dueAfterWorkingDays(now, 5);
  const nominee = {
    kind: "collective",
    name: `HTX Số ${number}.`,
    organisationId: "htx-po-ko",
  } as const;
  const arrive = (stage: StageName, overrides: Partial<Nomination> = {}) =>
    deps.waitAt(number, stage, { due, nominee, dossierHash: "a".repeat(64), ...overrides });
  const edit = (file: object) => deps.importRegistryFile(RegistryFile.parse(file));
  const enterAward = (by: string, organisationId: string) =>
    deps.enterEarlierAward(number, {
      nominee: nominee.name,
      organisationId,
      entered: { by: signedInAs(by).person, at: now },
    });
  switch (event.act) {
    case "arrive":
      await arrive(event.stage);
      return;
    case "return":
      await arrive("province-review", {
        state: "returned",
        holder: { role: "officer", organisationId: "htx-po-ko" },
      });
      return;
    case "appraise": {
      const before = await arrive("province-review");
      const route = [...before.route, { name: "appraisal", secondsToAnswer: 1000 } as const];
      const answeredBy = {
        kind: "person",
        personId: "lan",
        role: "reviewer",
        organisationId: "lm-kon-tum",
      } as const;
      const stage = {
        ...stageRecordFor(before, "review"),
        version: 1,
        answer: { outcome: "advanced" },
        answeredAt: now,
        answeredBy,
      } as const;
      const answered = await deps.nominations.save({
        before,
        after: { ...before, route },
        events: [],
        stage,
      });
      const after = { ...answered, current: 1, visit: 2, holder: deskSeat };
      await deps.nominations.save({
        before: answered,
        after,
        events: [],
        stage: stageRecordFor(after, "review"),
      });
      return;
    }
    case "draft":
      await deps.nominations.save({
        after: aDraft({ id: anId("n", number), nominee, createdAt: now }),
        events: [],
      });
      return;
    case "join":
      await deps.applyToJoin(number, { name: nominee.name, due });
      return;
    case "ownAward":
      await enterAward("an-kon-tum", "lm-kon-tum");
      return;
    case "sign":
      await arrive("decision", { decisionId: anId("d", number), award: "MERIT_CHAIR" });
      await deps.awaitSignature(number, nominee.name);
      return;
    case "leave":
      await edit({
        roles: signedInAs(event.personId).seats.map((seat) => ({ ...seat, until: yesterday })),
      });
      return;
    case "endUnit":
      await edit({
        organisations: sampleRegistry.organisations
          .filter(({ id }) => id === "htx-po-ko")
          .map((unit) => ({ ...unit, until: yesterday })),
      });
      return;
    case "merge": {
      if (await deps.registry.findOrganisation("lm-moi")) return;
      const merged = sampleRegistry.organisations.filter(({ id }) => id === "lm-kon-tum" || id === "lm-gia-lai");
      const successor = {
        id: "lm-moi",
        kind: "provincial-alliance",
        name: "Liên minh HTX mới",
        province: "Gia Lai",
        from: toLocalDate(now),
        predecessors: merged.map(({ id }) => id),
      };
      await edit({
        organisations: [...merged.map((one) => ({ ...one, until: yesterday })), successor],
      });
      return;
    }
    case "wait":
      deps.setNow(addSeconds(now, event.days * 86_400));
  }
}
