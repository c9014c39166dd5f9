import { linkPlace, type Mail, type MailRecord } from "../../schemas/mail.ts";
import type { Instant, LocalDate } from "../../schemas/primitives.ts";
import type { Person } from "../../schemas/registry.ts";
import { type Block, letter, withOthers } from "../platform/mails/letter.ts";
import { after, dayOf, shortDate } from "../../schemas/values/dates.ts";
import { awardName, paragraph } from "./nomination.mails.ts";
import {
  dueOf,
  placeOfReview,
  type Errand,
  type News,
  rowsOf,
  type Waiting,
  type WaitingRow,
  type WaitsFor,
} from "./waiting/waiting.rules.ts";

/** The one mail that somebody gets on a day; a repeat has the same id. */
export const dailyId = (personId: string, day: LocalDate): string =>
  `daily-${personId}-${day.replaceAll("-", "")}`;

/** What the mail of a day is made from. */
type Daily = {
  readonly id: string;
  readonly to: Person;
  readonly publicUrl: string;
  readonly waiting: WaitsFor;
  readonly errands: readonly Errand[];
  readonly news: News;
};

/** How errands are called. */
export const errandWords = {
  openSession: (season: string) => `Mở phiên bỏ phiếu: ${season}`,
  setUpCluster: (year: number) =>
    `Xếp cụm thi đua năm ${year}: có hồ sơ của đơn vị chưa thuộc cụm nào`,
  draft: (season: string) => `Lập quyết định để trình ký: ${season}`,
  objections: (count: number) => `Trả lời ý kiến phản đối: ${count} hồ sơ tạm dừng vì thế`,
  overdue: (count: number, more: boolean) =>
    `Đôn đốc: ${more ? "hơn " : ""}${count} hồ sơ quá hạn ở nơi khác`,
};

/** What somebody is told today, and below it the mails that have waited for that; nothing where there is neither. */
export const ofToday = (facts: Daily, held: readonly MailRecord[]): Mail | undefined => {
  const { id, to, news } = facts;
  const mails = [
    ...(news.any ? [daily(facts)] : []),
    ...held.flatMap(({ waiting }) => waiting ?? []),
  ];
  const [first, ...others] = mails;
  if (!first) return undefined;
  const { mayWait: _has, subject, ...mail } = first;
  return {
    ...mail,
    ...withOthers(first, others),
    id,
    kind: "daily",
    about: [to.id],
    to: { personId: to.id, name: to.name, email: to.email },
    subject:
      others.length === 0 ? subject : `${subject.slice(0, 170)} (và ${others.length} tin khác)`,
  };
};

/** One link to all that waits for somebody, and what of it is late, due and new. */
const daily = (facts: Daily): Mail => {
  const { id, to, publicUrl, waiting, errands, news } = facts;
  const { reviews, returned, more } = waiting;
  const count = `${more ? "hơn " : ""}${reviews.length}`;
  return {
    id,
    kind: "daily",
    to: { personId: to.id, name: to.name, email: to.email },
    subject: subjectOf(facts, count).slice(0, 200),
    ...letter([
      paragraph(`Kính gửi ông/bà ${to.name},`),
      ...(reviews.length === 0
        ? []
        : [
            paragraph(
              `Có ${count} hồ sơ chờ ý kiến của ông/bà. Xin mở danh sách, đọc từng hồ sơ rồi chọn đồng ý, trả lại để bổ sung, hoặc không đồng ý. Ghi xong hồ sơ này thì hồ sơ tiếp theo mở ra.`,
            ),
          ]),
      ...(returned.length === 0
        ? []
        : [paragraph(`Có ${returned.length} hồ sơ chờ đơn vị của ông/bà bổ sung và nộp lại.`)]),
      ...named("Chậm, xin làm trước:", news.late),
      ...named("Hạn hôm nay hoặc ngày làm việc tới:", news.due),
      ...named("Mới:", news.fresh),
      ...(errands.length === 0
        ? []
        : [
            paragraph("Việc làm sau khi đăng nhập:"),
            { kind: "list", items: errands.map(({ title }) => title) } as const,
          ]),
      reviews.length > 0
        ? listButton(publicUrl)
        : signedInButton(publicUrl + (returned.length > 0 ? "/nominations" : placeOf(errands))),
      paragraph(
        `${reviews.length === 0 ? "" : onLink}Mỗi ngày làm việc chỉ có một thư như thế này; việc đến sau được báo vào sáng ngày làm việc tiếp theo. Khi ông/bà chưa làm, hồ sơ được giữ nguyên.`,
      ),
    ]),
    about: [to.id],
    ...linkTo(to, reviews),
  };
};

/** The ids that a reminder by hand may have on a day: the next one only when those before it came back. */
export const urgedIds = (personId: string, day: LocalDate): readonly string[] =>
  [1, 2, 3].map((time) => `reminder-${personId}-${day.replaceAll("-", "")}-${time}`);

/** The desk asks somebody again, by one mail for all that it asks for. */
export const urged = (
  { id, to, publicUrl }: Pick<Daily, "id" | "publicUrl" | "to">,
  waiting: readonly Waiting[],
): Mail => {
  const reviews = waiting.filter(({ stage }) => stage.kind === "review");
  const [first] = waiting;
  return {
    id,
    kind: "reminder",
    to: { personId: to.id, name: to.name, email: to.email },
    subject: urgedSubject(waiting).slice(0, 200),
    ...letter([
      paragraph(`Kính gửi ông/bà ${to.name},`),
      paragraph("Ban Tổ chức cán bộ nhắc ông/bà về hồ sơ dưới đây, đang chờ ông/bà."),
      ...named("", waiting),
      reviews.length > 0
        ? listButton(publicUrl)
        : signedInButton(publicUrl + placeOf(waiting.map((one) => ({ path: pathTo(one) })))),
      paragraph(`${reviews.length === 0 ? "" : onLink}Khi ông/bà chưa làm, hồ sơ được giữ nguyên.`),
    ]),
    about: [waiting.length === 1 && first ? first.nomination.id : to.id],
    ...linkTo(to, reviews),
  };
};

const urgedSubject = (waiting: readonly Waiting[]): string => {
  const [first] = waiting;
  if (!first) return "";
  const due = dueDay(dueOf(first));
  return waiting.length === 1
    ? `Nhắc, hạn ${due}: ${nameOf(first)}`
    : `Nhắc, hạn gần nhất ${due}: ${waiting.length} hồ sơ`;
};

/** Where somebody who is signed in goes on. */
const pathTo = ({ nomination: { id, seasonId }, stage }: Waiting): string =>
  stage.kind === "vote"
    ? `/sessions/new?season=${seasonId}&body=${stage.stage === "cluster-vote" ? "cluster" : "council"}`
    : `/nominations/${id}`;

const listButton = (publicUrl: string): Block => ({
  kind: "button",
  label: "Mở danh sách và cho ý kiến",
  url: `${publicUrl}/review/${linkPlace}`,
});

const signedInButton = (url: string): Block => ({ kind: "button", label: "Mở để làm tiếp", url });

/** Where one thing is done, or where several of them are found. */
const placeOf = ([first, ...more]: readonly Pick<Errand, "path">[]): string => {
  const [, room = ""] = first?.path.split(/[/?]/) ?? [];
  if (more.length === 0) return first?.path ?? "/";
  return more.every(({ path }) => path.startsWith(`/${room}`)) ? `/${room}` : "/desk";
};

const onLink =
  "Đường dẫn tới danh sách chỉ dành riêng cho ông/bà và không cần tài khoản; xin luôn dùng thư mới nhất. ";

/** Links outlive the last due date: whoever is late gets another with each working day. */
const graceSeconds = 14 * 86_400;

const linkTo = (to: Person, reviews: readonly Waiting[]): Pick<Mail, "link"> => {
  const [first] = reviews;
  const due = reviews
    .map(({ stage }) => stage.due)
    .toSorted()
    .at(-1);
  if (!first || due === undefined) return {};
  const { role, organisationId } = first.stage.holder;
  return {
    link: {
      purpose: "review",
      subjectId: to.id,
      occasion: 1,
      personId: to.id,
      email: to.email,
      role,
      organisationId,
      expires: after(due, graceSeconds),
      ...(reviews.length === 1 && { soleReview: placeOfReview(first.nomination) }),
    },
  };
};

const subjectOf = ({ waiting, errands }: Daily, count: string): string => {
  const { reviews, returned } = waiting;
  const [first] = [...reviews, ...returned];
  if (!first) return errands[0]?.title ?? "";
  const due = dueDay(dueOf(first));
  const act = reviews.length > 0 ? "Cần ý kiến" : "Cần bổ sung hồ sơ";
  return reviews.length + returned.length === 1
    ? `${act}, hạn ${due}: ${nameOf(first)}`
    : `${act}, hạn gần nhất ${due}: ${reviews.length > 0 ? count : returned.length} hồ sơ`;
};

const dueDay = (due: Instant) => shortDate(dayOf(due));

const nameOf = ({ nomination }: Waiting) => `${nomination.nominee.name}, ${awardName(nomination)}`;

const mostNamed = 10;

const named = (title: string, waiting: readonly Waiting[]): Block[] => {
  if (waiting.length === 0) return [];
  const rows = rowsOf(waiting);
  const items = rows.slice(0, mostNamed).map(lineOf);
  const left = rows.length - items.length;
  return [
    ...(title === "" ? [] : [paragraph(title)]),
    { kind: "list", items: left > 0 ? [...items, `và ${left} hồ sơ khác`] : items },
  ];
};

const lineOf = ({ first, people }: WaitingRow) =>
  `${nameOf(first)}${people > 1 ? `, cùng ${people - 1} người khác` : ""} – hạn ${dueDay(dueOf(first))}`;
