import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { mayHaveEvent } from "#schemas/rules/history-summary.rules.ts";
import { listUnfinishedPapers } from "../documents/pages/list.rules.ts";

/** The drafts of a list that have papers of their own. A gap in one of those keeps its draft from being submitted. */
export type MemberGaps = Readonly<Record<"whole" | "withGap" | "unchecked", readonly Nomination[]>>;

/** Each costs one of the page's requests, and a list may have a thousand members. */
const maxCheckedMembers = 5;

export const mayHaveOwnPapers = (member: Nomination): boolean =>
  mayHaveEvent(member, ["file-accepted", "file-refused"]);

/** Looks for recorded gaps in the likeliest drafts: those that had a file refused, and then the latest changed. */
export async function loadMemberGaps(
  { nominations }: Pick<Deps, "nominations">,
  drafts: readonly Nomination[],
): Promise<MemberGaps> {
  const countRefusal = (member: Nomination) => Number(mayHaveEvent(member, ["file-refused"]));
  const candidates = drafts
    .filter(mayHaveOwnPapers)
    .toSorted((a, b) => countRefusal(b) - countRefusal(a) || b.updatedAt.localeCompare(a.updatedAt));

  const checked = candidates.slice(0, maxCheckedMembers);
  const files = await Promise.all(checked.map(({ id }) => nominations.listFiles(id)));
  const withGap = checked.filter((_, index) => listUnfinishedPapers(files[index] ?? []).length > 0);
  return {
    whole: checked.filter((member) => !withGap.includes(member)),
    withGap,
    unchecked: candidates.slice(maxCheckedMembers),
  };
}
