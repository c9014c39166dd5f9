import type { MailRecord } from "../../schemas/mail.ts";
import type { Language } from "../../schemas/primitives.ts";
import { Notice } from "../platform/components/notice.tsx";
import { dateAndTime } from "../../schemas/values/dates.ts";
import { remindedWords } from "./reminded.messages.ts";

type Props = { readonly language: Language; readonly mails: readonly MailRecord[] };

/** That whoever was to be reminded has been today: who, and when. */
export const RemindedToday = ({ language, mails }: Props) => {
  const words = remindedWords[language];
  return (
    <Notice kind="info" title={words.title}>
      {mails.map(({ name, sentAt, at }) => (
        <p>{words.mail(name, dateAndTime(sentAt ?? at, language))}</p>
      ))}
      <p>{words.next}</p>
    </Notice>
  );
};
