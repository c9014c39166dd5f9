import { buildNoticeMail, type Notice } from "#functions/platform/mails/notice.mails.ts";
import { longListMessages } from "#functions/platform/messages/long-list.messages.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { registryMessages } from "#functions/registry/registry.messages.ts";
import { dailyDigestId } from "#functions/work/digest/daily-digest.mails.ts";
import { needsAdministrator } from "#functions/work/stalls/remedies.rules.ts";
import type { FoundStall } from "#functions/work/stalls/scan-stalls.ts";
import { formatStallReason } from "#functions/work/stalls/stalls.messages.ts";
import { routes } from "#schemas/routes/routes.ts";
import { labelNominee } from "#schemas/rules/registry/namesakes.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { isVoteObstacle } from "#schemas/values/wait.ts";
import { isWorkingHour } from "#schemas/values/working-days.ts";
import { administratorSeat, deskSeat, seatKey } from "#schemas/work/obligation.ts";
import { sendNewMails } from "./send-new-mails.ts";

type TellDeps = Pick<Deps, "clock" | "hasher" | "mailer" | "mailRecords" | "publicUrl" | "registry">;

const maxNamedDossiers = 3;

/**
 * Queues one notice for each kind and seat of the stalls that need an administrator. An administrator who has had
 * today's digest is skipped until tomorrow, so that no notice grows stale overnight. The id names the oldest stall, so
 * a notice is sent again only if that one ends and others remain. Idempotent.
 */
export async function tellAdministrators(deps: TellDeps, found: readonly FoundStall[]): Promise<void> {
  const { clock, mailRecords, registry } = deps;
  const now = clock.now();
  if (!isWorkingHour(now) || !found.some((one) => needsAdministrator(one, { hasDesk: false, now }))) return;
  const today = toLocalDate(now);
  const [administrators, desk] = await Promise.all([
    registry.listSeatHolders(administratorSeat, today),
    registry.listSeatHolders(deskSeat, today),
  ]);
  const digests = await mailRecords.findMany(administrators.map(({ person }) => dailyDigestId(person.id, today)));
  const readers = administrators.filter(({ person }) => !digests.some(({ personId }) => personId === person.id));
  if (readers.length === 0) return;
  const oldestFirst = found
    .filter((one) => needsAdministrator(one, { hasDesk: desk.length > 0, now }))
    .toSorted(({ stall: a }, { stall: b }) => (a.since + a.nominationId).localeCompare(b.since + b.nominationId));
  const groups = Map.groupBy(oldestFirst, ({ stall, wait: { seat } }) => `${stall.kind} ${seat ? seatKey(seat) : ""}`);
  const notices = await Promise.all([...groups].map(([key, group]) => buildNotices(deps, key, group)));
  await sendNewMails(
    deps,
    notices.flat().flatMap((notice) => readers.map(({ person }) => buildNoticeMail(person, notice))),
  );
}

async function buildNotices(deps: TellDeps, key: string, group: readonly FoundStall[]): Promise<Notice[]> {
  const [oldest] = group;
  if (!oldest) return [];
  const { stall, wait } = oldest;
  const { nomination } = wait;
  const place = await loadPlace(deps, oldest);
  const names = group.slice(0, maxNamedDossiers).map((one) => labelNominee(one.wait.nomination.nominee));
  const rest = group.length > names.length ? ` ${longListMessages.vi.others(group.length - names.length)}` : "";
  const since = formatShortDate(toLocalDate(stall.since));
  const notice = {
    id: `stalled-${deps.hasher(`${key} ${stall.nominationId} ${stall.since}`).slice(0, 24)}`,
    subject: `Hồ sơ vướng, cần người quản trị: ${place?.title ?? labelNominee(nomination.nominee)}`,
    rowName: group.length > 1 ? `${group.length} hồ sơ đang vướng` : labelNominee(nomination.nominee),
    summary: `Cần gỡ vướng${place?.name === undefined ? "" : ` ở ${place.name}`}. ${formatStallReason(stall, wait, "vi")}.`,
    names,
    taskSubjectId: nomination.id,
    body: `${formatStallReason(stall, wait, "vi")}. Hồ sơ đang chờ, sớm nhất từ ${since}: ${names.join("; ")}${rest}.`,
    button: { label: "Mở hồ sơ để gỡ vướng", url: deps.publicUrl + routes.nomination(nomination.id) },
  };
  return [notice];
}

type Place = { readonly name: string | undefined; readonly title: string };

/** Names where a stall must be mended. A cluster that cannot vote lacks nothing at its leader's seat. */
async function loadPlace({ registry }: TellDeps, { stall, wait }: FoundStall): Promise<Place | undefined> {
  const { seat, vote } = wait;
  if (vote?.cluster && isVoteObstacle(stall.kind)) return { name: vote.cluster.name, title: vote.cluster.name };
  if (!seat) return undefined;

  const name = (await registry.findOrganisation(seat.organisationId))?.name;
  return { name, title: [registryMessages.vi.roleNames[seat.role], name].filter(Boolean).join(", ") };
}
