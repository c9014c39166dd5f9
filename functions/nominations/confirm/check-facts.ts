import type { Nomination } from "../../../schemas/nomination.ts";
import type { Person, PersonRole } from "../../../schemas/registry.ts";
import { FactName } from "../../../schemas/writing.ts";
import type { Visit } from "../../platform/page.ts";
import { Forbidden } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { maybeOnePerson } from "../../platform/pure/same-person.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import type { World } from "../../ports/deps.ts";
import { changeDraft } from "../change-draft.ts";
import { mayEdit } from "../editing.rules.ts";
import { toWriter } from "../tell-people.ts";
import { currentFiles } from "../file-order.rules.ts";
import { type Fact, factsOf } from "./writing.rules.ts";
import { writingWords } from "./writing.messages.ts";
import { factsAnswered } from "./confirm.mails.ts";
import { ConfirmPage } from "./confirm.page.tsx";
import { newlyChecked, readAnswers, unexplained } from "./confirm.rules.ts";

type Checking = Pick<
  World,
  "clock" | "digester" | "mailer" | "nominations" | "publicUrl" | "registry"
>;

/** An officer of the cooperative, and where the files open. */
type Checker = {
  readonly person: Person;
  readonly seat: Pick<PersonRole, "personId" | "role" | "organisationId">;
  readonly filesAt: string;
};

/** Shows what somebody wrote for a cooperative, fact by fact, and takes down what its officer says of each. */
export const checkFacts =
  (world: Checking) =>
  async (
    { frame, method, form, query }: Pick<Visit, "frame" | "method" | "form" | "query">,
    nomination: Nomination,
    { person, seat, filesAt }: Checker,
  ): Promise<Reply> => {
    const { nominations, registry, digester, clock } = world;
    const files = await nominations.files(nomination.id);
    const facts = factsOf(nomination, files, digester);
    const [unit, writer] = await Promise.all([
      registry.organisation(nomination.ownerId),
      registry.person(nomination.writing?.personId ?? ""),
    ]);
    // Nobody confirms what he or she wrote, by whatever account.
    if (!writer || maybeOnePerson(writer, person)) throw new Forbidden("own");
    const page = {
      frame,
      nomination,
      facts,
      filesAt,
      unit: unit?.name ?? "",
      writer: writer.name,
      files: currentFiles(files),
    };
    if (!mayEdit(nomination)) return show(ConfirmPage({ ...page, said: "sealed" }));
    if (method === "GET") {
      return show(ConfirmPage({ ...page, said: saidOf(facts, query.has("said")) }));
    }
    const answers = readAnswers(form);
    const errors = unexplained(answers);
    if (answers.length === 0) return show(ConfirmPage({ ...page, said: "choose" }), 422);
    if (errors.length > 0) return show(ConfirmPage({ ...page, answers, errors }), 422);

    const by = { personId: person.id, at: clock.now() };
    const changed = await changeDraft(world)(nomination.id, async (now) => {
      const current = factsOf(now, await nominations.files(now.id), digester);
      const checked = newlyChecked(answers, current, by);
      if (!now.writing || Object.keys(checked).length === 0) return undefined;
      const writing = { ...now.writing, checked: { ...now.writing.checked, ...checked } };
      const wrong = wrongIn(
        FactName.options.map((name) => ({ name, wrong: checked[name]?.wrong })),
      );
      return {
        after: { ...now, writing, updatedAt: by.at },
        events: [
          {
            kind: wrong.length > 0 ? "facts-disputed" : "facts-confirmed",
            at: by.at,
            actor: actorIn(seat),
            facts: {
              facts: FactName.options
                .filter((name) => checked[name] && checked[name].wrong === undefined)
                .join(" "),
              ...(wrong.length > 0 && { reason: wrong.join("; ") }),
            },
          },
        ],
      };
    });
    if (changed.outcome === "sealed") return seeOther(frame.path);
    await tellWriter(world, changed.nomination, person);
    const stale = answers.some(
      ({ name, seen }) => facts.find((fact) => fact.name === name)?.digest !== seen,
    );
    return stale
      ? show(ConfirmPage({ ...page, said: "changed" }), 409)
      : seeOther(`${frame.path.split("?")[0] ?? ""}?said=yes`);
  };

/** What is wrong, in the words of the officer, by fact. */
const wrongIn = (facts: readonly Pick<Fact, "name" | "wrong">[]): string[] =>
  facts.flatMap(({ name, wrong }) =>
    wrong === undefined ? [] : [`${writingWords.vi.facts[name]}: ${wrong}`],
  );

const saidOf = (facts: ReturnType<typeof factsOf>, answered: boolean) => {
  if (facts.every(({ state }) => state === "confirmed")) return "all";
  if (!answered) return undefined;
  return facts.some(({ state }) => state === "open") ? "part" : "told";
};

/** Once nothing is open any more, whoever wrote it learns what there is to do. */
const tellWriter = async (world: Checking, nomination: Nomination, by: Person): Promise<void> => {
  const files = await world.nominations.files(nomination.id);
  const facts = factsOf(nomination, files, world.digester);
  if (facts.some(({ state }) => state === "open")) return;
  const wrong = wrongIn(facts);
  await world.mailer.send(
    ...(await toWriter(world)(nomination, (told) => factsAnswered(told, { by: by.name, wrong }))),
  );
};
