import { Button, ButtonLink } from "../../platform/components/button.tsx";
import { HiddenNonce } from "../../platform/components/field.tsx";
import { type Task, TaskList } from "../../platform/components/task-list.tsx";
import type { Fact } from "../confirm/writing.rules.ts";
import { writingWords } from "../confirm/writing.messages.ts";
import { nominationWords } from "./nomination.messages.ts";
import type { NominationView } from "./standing.rules.ts";

const states = { open: "waiting", confirmed: "done", wrong: "fix" } as const satisfies Record<
  Fact["state"],
  Task["state"]
>;

/** What a cooperative says to what was written for it, and the button that asks for it, or leads to it. */
export const WrittenFacts = ({ frame, nomination, facts, is }: NominationView) => {
  const { language } = frame;
  const words = nominationWords[language].writing;
  const there = `/nominations/${nomination.id}/confirm`;
  const open = facts.some(({ state }) => state !== "confirmed");
  if (facts.length === 0) return null;
  return (
    <section aria-labelledby="written">
      <h2 id="written">{words.title}</h2>
      <p>{is.writer ? words.forWriter : words.forOfficer}</p>
      <TaskList
        language={language}
        items={facts.map(({ name, state, wrong }) => ({
          title: writingWords[language].facts[name],
          hint: wrong,
          state: states[state],
          stateLabel: words.states[state],
        }))}
      />
      {open && !is.writer && <ButtonLink href={there}>{words.confirm}</ButtonLink>}
      {open && is.writer && (
        <form method="post" action={there}>
          <HiddenNonce frame={frame} />
          <Button kind="secondary">{words.ask}</Button>
        </form>
      )}
    </section>
  );
};
