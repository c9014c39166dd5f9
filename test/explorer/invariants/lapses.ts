import type { Proposal } from "#schemas/registry/seat-change.ts";
import { hasEndedWithUnit } from "#schemas/rules/ended-unit.rules.ts";
import { lacksPlace } from "#schemas/rules/no-place.rules.ts";
import { readForms } from "../forms/page.ts";
import type { World } from "../world/world.ts";

/** Call this before a wait of the finishing phase, and its result afterwards. Work that lapses was not finished. */
export async function watchLapses(world: World): Promise<() => void> {
  const { records, host, fail } = world;
  const hasLapsed = ({ answer, expires, refuses }: Proposal) =>
    !answer && !refuses && Date.parse(expires) <= host.clock.now();
  // Nobody is asked to finish a returned dossier for which no place is left.
  const open = records
    .all("nomination")
    .filter((one) => one.state !== "draft" && one.state !== "closed" && !lacksPlace(one));
  const answerable: string[] = [];
  for (const proposal of records.all("proposal"))
    if (!proposal.answer && !hasLapsed(proposal) && (await isAnswerable(world, proposal))) answerable.push(proposal.id);
  return () => {
    for (const { id } of open) {
      const nomination = records.find("nomination", id)!;
      if (nomination.ending === "lapsed" && !hasEndedWithUnit(nomination))
        fail("everything finishes", "lapsed dossier", `The nomination ${id} has lapsed`);
    }
    for (const id of answerable)
      if (hasLapsed(records.find("proposal", id)!))
        fail("everything finishes", "lapsed proposal", `The proposal ${id} lapsed although somebody could answer it`);
  };
}

/** Several proposals can share a subject, so all emails with it must still offer the answer. */
async function isAnswerable({ browsers, emails, records, setbacks }: World, { id }: Proposal): Promise<boolean> {
  for (const { id: mailId, kind, personId, subject } of records.all("mail")) {
    if (kind !== "seat-proposed" || !mailId.includes(id) || personId === setbacks.gone?.id) continue;
    const address = records.find("person", personId)?.email;
    const links = emails
      .flatMap((email) => (email.to === address && email.subject === subject ? email.links : []))
      .filter(({ route }) => route === "/seat/{link}");
    const pages = [];
    for (const { path } of links) pages.push(await browsers.anonymous().open(path));
    if (pages.length > 0 && pages.every((page) => readForms(page).length > 0)) return true;
  }
  return false;
}
