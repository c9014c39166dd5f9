import type { Child } from "hono/jsx";
import { BulletList } from "#functions/platform/components/bullet-list.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import type { PrintedLine } from "./printed-lines.rules.ts";
import { submitMessages } from "./submit.messages.ts";

type Props = {
  readonly lines: readonly PrintedLine[];
  readonly owner: Pick<Organisation, "kind">;
  /** The links that change the lines. */
  readonly children?: Child;
};

/** Shows the officer how certificates will name her nominees, while she can still change it. */
export function PrintedLines({ lines, owner, children }: Props) {
  const { title, hint, allianceHint } = submitMessages[usePageContext().language].printed;
  return (
    <section aria-labelledby="printed">
      <h2 id="printed">{title}</h2>
      <FoldedList
        items={lines}
        render={(part) => (
          <BulletList
            items={part.map((line) => (
              <Line {...line} />
            ))}
          />
        )}
      />
      {children}
      <p class="muted">{owner.kind === "provincial-alliance" ? allianceHint : hint}</p>
    </section>
  );
}

const Line = ({ name, about, merit }: PrintedLine) => (
  <div lang="vi">
    <strong>{name}</strong>
    {about !== "" && <div>{about}</div>}
    {merit !== undefined && <div>{merit}</div>}
  </div>
);
