import type { Language } from "../../schemas/primitives.ts";
import type { Organisation } from "../../schemas/registry.ts";
import { Notice } from "../platform/components/notice.tsx";
import { dayOf, shortDate } from "../../schemas/values/dates.ts";
import { isListed } from "../platform/pure/listed.ts";
import { unlistedWords } from "./unlisted.messages.ts";

type Props = { readonly language: Language; readonly unit: Organisation };

/** Why nothing can be submitted for a cooperative yet, and who has to act; nothing for one on record. */
export const UnlistedNotice = ({ language, unit }: Props) => {
  const { name, province, joining } = unit;
  if (!joining || isListed(unit)) return null;
  const words = unlistedWords[language];
  const { answer, at, due } = joining;
  const day = (instant: string) => shortDate(dayOf(instant));
  return answer?.given === "refused" ? (
    <Notice kind="warning" title={words.refused(name)}>
      <p>{words.why(answer.by.name, answer.reason ?? "")}</p>
      <p>{words.kept}</p>
      <p>
        <a href="/join">{words.again}</a>
      </p>
    </Notice>
  ) : (
    <Notice kind="info" title={words.waiting(name)}>
      <p>{words.who(province, day(at), day(due))}</p>
      <p>{words.meanwhile}</p>
      <p>
        <a href="/join">{words.change}</a>
      </p>
    </Notice>
  );
};
