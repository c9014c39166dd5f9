import type { Id } from "../../../schemas/primitives.ts";
import { CheckedFile, ReceivedFile } from "../../../schemas/received-file.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { step } from "../../platform/step.ts";
import type { Digester } from "../../ports/system.ts";
import { judgeUpload } from "./judge-upload.ts";
import { papersOf } from "./papers-of.ts";
import { receiveScan } from "./receive-scan.ts";

const dependencies = [
  providers.clock,
  providers.digester,
  providers.files,
  providers.inspector,
  providers.nominations,
  providers.opinionScans,
  providers.peopleLists,
  providers.sessions,
];

/**
 * Looks into an uploaded file and puts it into the dossier or list, or beside its session, or says why not.
 * The same event again finds what it did; the same form sent again with another file is another file.
 */
export const checkFile =
  (world: DepsFrom<typeof dependencies>) =>
  async (event: ReceivedFile): Promise<CheckedFile> => {
    const { clock, files } = world;
    const id = fileIdOf(world.digester, event);
    const unclean = uncleanOf(event.verdict);
    const opinion = files.opinionPlaceOf(event.key);
    if (opinion) return receiveScan(world)(opinion, id, event, unclean);

    const place = files.placeOf(event.key);
    const papers = place && (await papersOf(world)(place.nominationId));
    if (!papers) return { outcome: "ignored" };
    const earlier = papers.files.find((file) => file.id === id);
    if (earlier) return { outcome: earlier.state };

    const uploaded = unclean ?? (await files.receive(event.key, event.versionId));
    if (uploaded === undefined) return { outcome: "ignored" };
    const { nominationId, slot, formId, index, replaces } = place;
    const judged = await judgeUpload(world)(nominationId, id, uploaded);
    const received = { receivedAt: clock.now(), removed: false, batch: { formId, index } };
    return papers.put({ id, nominationId, slot, ...received, ...judged }, replaces);
  };

/** One upload is one version of one object, so its file has one id however often it is told. */
const fileIdOf = (digester: Digester, { key, versionId }: ReceivedFile): Id =>
  `f-${digester(`${key} ${versionId}`).slice(0, 16)}`;

/** Why a file is refused without being opened; undefined when nothing speaks against opening it. */
const uncleanOf = (verdict: ReceivedFile["verdict"]) => {
  if (verdict === undefined || verdict === "NO_THREATS_FOUND") return undefined;
  return verdict === "THREATS_FOUND" ? "malware" : "not-scanned";
};

export const handler = step({
  name: "check-file",
  input: ReceivedFile,
  output: CheckedFile,
  run: inject(dependencies, checkFile),
});
