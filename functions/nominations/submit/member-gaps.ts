import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import { mayHaveEvent } from "#schemas/rules/history-summary.rules.ts";
import { listUnfinishedPapers } from "../documents/pages/list.rules.ts";
import { mayHaveOwnPapers, type MemberGaps } from "./member-gaps.rules.ts";

/** Each costs one of the page's requests, and a list may have a thousand members. */
const maxCheckedMembers = 5;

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
