import { maxOpinionFiles, type OpinionScan } from "../../../schemas/ballots/opinion.ts";
import type { Id } from "../../../schemas/primitives.ts";
import type { CheckedFile } from "../../../schemas/received-file.ts";
import { asHeld } from "../../../schemas/rules/current-voters.rules.ts";
import type { World } from "../../ports/deps.ts";
import type { DossierFiles } from "../../ports/files.ts";
import { type Judged, judgeUpload, type Unopened } from "./judge-upload.ts";

type Place = NonNullable<ReturnType<DossierFiles["opinionPlaceOf"]>>;

/** Checks a scan and keeps it for its member, while the session is open. The same again changes nothing. */
export const receiveScan =
  (world: Pick<World, "clock" | "files" | "inspector" | "opinionScans" | "sessions">) =>
  async (
    { sessionId, personId, adds }: Place,
    id: Id,
    event: { readonly key: string; readonly versionId: string },
    unclean?: Unopened,
  ): Promise<CheckedFile> => {
    const session = await world.sessions.find(sessionId);
    const voter = session && asHeld(session).electorate.find((one) => one.personId === personId);
    if (session?.state !== "open" || !voter) return { outcome: "ignored" };
    const scans = await world.opinionScans.of(sessionId, personId);
    const earlier = scans.find((one) => one.id === id);
    if (earlier) return { outcome: earlier.state };
    const uploaded = unclean ?? (await world.files.receive(event.key, event.versionId));
    if (uploaded === undefined) return { outcome: "ignored" };
    const judged = onlyScans(await judgeUpload(world)(sessionId, id, uploaded));
    const received: OpinionScan = {
      sessionId,
      personId,
      receivedAt: world.clock.now(),
      id,
      ...judged,
    };
    const scan = adds ? asFurtherPage(received, scans) : received;
    await world.opinionScans.keep(scan);
    return { outcome: scan.state };
  };

/** The newest scan with one more page. It takes the page's id, so earlier readings no longer count. */
const asFurtherPage = (page: OpinionScan, scans: readonly OpinionScan[]): OpinionScan => {
  const current = scans.findLast((scan) => scan.state === "accepted");
  if (page.state === "refused" || !current) return page;
  const { sessionId, personId, receivedAt, state: _state, ...file } = page;
  const laterPages = [...(current.laterPages ?? []), file];
  const { id, name } = file;
  return laterPages.length < maxOpinionFiles
    ? { ...current, id, receivedAt, laterPages }
    : { sessionId, personId, receivedAt, id, name, state: "refused", reason: "too-many-pages" };
};

/** A signed paper is scanned or photographed; a text that anyone can change is no opinion. */
const onlyScans = (judged: Judged): Judged =>
  judged.state === "accepted" && judged.type === "docx"
    ? { name: judged.name, size: judged.size, state: "refused", reason: "not-a-scan", details: [] }
    : judged;
