import type { linkedTaskKinds } from "../../../schemas/link.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { Instant } from "../../../schemas/primitives.ts";

/** Every kind of work that can wait for a person. */
export type TaskKind =
  | (typeof linkedTaskKinds)[number]
  | "review"
  | "revision"
  | "draft"
  | "missedDraft"
  | "missedSeason"
  | "pledge"
  | "submission"
  | "join"
  | "refusedJoin"
  | "earlierAward"
  | "clusterSession"
  | "councilSession"
  | "sessionForLeader"
  | "cluster"
  | "decision"
  | "objection"
  | "overdue"
  | "stalled"
  | "takeOver"
  | "sign"
  | "vacancy"
  | "setup";

/** A role without whose holder some dossier cannot reach a decision. */
export type RequiredRole = "chairman" | "cluster-voter" | "council-chair" | "desk" | "reviewer";

/** One thing that waits for a person. */
export type TaskItem = {
  readonly kind: TaskKind;
  /** The id of the nomination, session or other record. */
  readonly subjectId: string;
  readonly name: string;
  readonly award?: Nomination["award"] | undefined;
  /** Shown below the heading of a row with only this item. */
  readonly detail?: string | undefined;
  /** The vacant role. */
  readonly role?: RequiredRole | undefined;
  /** The route that emails a signed-in person the link, if it is not `/resend`. */
  readonly resendPath?: string | undefined;
  /** The page for this item. Absent if only an emailed link opens the work. */
  readonly href?: string | undefined;
  /** The page for several items of this kind, if it differs from `href`. */
  readonly listHref?: string | undefined;
  /** Separates items of one kind that no single page covers, such as two seasons' votes. */
  readonly group?: string | undefined;
  readonly due?: Instant | undefined;
  /** Since when a dossier cannot move until this is done. */
  readonly stalledSince?: Instant | undefined;
  /** It came to this person because its holder stayed silent. */
  readonly isPassedOn?: boolean | undefined;
  /** The query that found it was truncated. */
  readonly hasMore?: boolean | undefined;
};

/** A row of the home page: work of one kind, most urgent item first. */
export type Task = TaskItem & { readonly items: readonly TaskItem[] };

/** Groups items into rows. What stands still comes first, longest first; then by deadline. */
export const groupTasks = (items: readonly TaskItem[], now: Instant): readonly Task[] => {
  // The sweep and the vote queue can both report a dossier as stalled.
  const unique = new Map(
    items.map((item, index) => [item.kind === "stalled" ? item.subjectId : index, item]),
  );
  const sorted = [...unique.values()].toSorted((a, b) =>
    urgencyKey(a, now).localeCompare(urgencyKey(b, now)),
  );
  const groups = Map.groupBy(sorted, ({ kind, group = "" }) => `${kind} ${group}`);
  return [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (!first) return [];
    return {
      ...first,
      items: group,
      href: group.length > 1 ? (first.listHref ?? first.href) : first.href,
      isPassedOn: group.some(({ isPassedOn }) => isPassedOn),
      hasMore: group.some(({ hasMore }) => hasMore),
    };
  });
};

const urgencyKey = ({ kind, due, stalledSince }: TaskItem, now: Instant): string => {
  // A missed season may rightly stay closed, so it must not push other work down.
  if (kind === "missedDraft" || kind === "missedSeason") return "3";
  const blockedSince = stalledSince ?? (due !== undefined && due < now ? due : undefined);
  if (blockedSince !== undefined) return `0 ${blockedSince}`;
  return due === undefined ? "2" : `1 ${due}`;
};

/** The results of asking for a new link. `queued`: the mail service did not accept the email yet. */
export const resendOutcomes = ["sent", "queued", "gone", "tooOften"] as const;
/** The result of asking for a new link. */
export type ResendOutcome = (typeof resendOutcomes)[number];
