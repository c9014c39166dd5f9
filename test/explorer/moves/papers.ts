import { PDFDocument } from "pdf-lib";
import { createSampleScan } from "#infra/scenarios/demo/steps/submission.ts";
import { officeFor } from "#test/journeys/decisions/office.ts";
import { byId } from "../chooser.ts";
import { administrator, desk } from "../plan/scenes.ts";
import { describePerson, findPerson } from "../world/directory.ts";
import type { World } from "../world/world.ts";
import type { Play } from "./play.ts";

/** The office has signed an approved decision on paper. Whatever has changed since, the desk can file it. */
export async function filePaper({ world, settle }: Play, id: string): Promise<void> {
  const decision = world.records.find("decision", id);
  const person = findPerson(world, desk) ?? findPerson(world, administrator);
  if (decision?.state !== "signing" || !person) return;
  // No other move enters a number with a letter.
  const position = world.records.all("decision").findIndex((one) => one.id === id);
  const { number = `${world.records.all("decision").length * 100 + position}a`, date = world.today() } =
    decision.external?.entry ?? {};
  const office = officeFor(world.host, `/decisions/${id}`, person.email);
  await office.startUpload((await createSampleScan("Quyết định")).bytes);
  await world.finishScans();
  const { status, text } = await office.send({ number: String(number), date });
  world.tell(`As ${describePerson(world, person)}, file a scan of ${id} as number ${number} of ${date} → ${status}`);
  await settle();
  // A world may have nobody who is independent of the desk.
  if (world.records.find("decision", id)?.external?.filing || text.includes("Chưa có ai độc lập")) return;
  world.fail("a signed paper can be filed", String(status), `The scan of ${id} was refused: “${text.slice(0, 400)}”`);
}

export const listFiledDecisions = ({ records }: World) =>
  records.all("decision").filter(({ state, signedCopy }) => state === "published" && signedCopy);

/** The desk finds that it has filed the wrong scan, and sends another for confirmation. */
export async function replacePaper({ world, chooser, settle }: Play): Promise<void> {
  const person = findPerson(world, desk) ?? findPerson(world, administrator);
  const waitingIds = world.records.all("replacement").flatMap(({ decisionId, filing }) => (filing ? decisionId : []));
  const filed = listFiledDecisions(world).filter(({ id }) => !waitingIds.includes(id));
  const id = chooser.pick("decision", filed, byId)?.id;
  if (id === undefined || !person) return;
  // All sample scans have the same bytes, and the file in force cannot replace itself.
  const scan = await PDFDocument.load((await createSampleScan("Quyết định")).bytes, { updateMetadata: false });
  scan.addPage([500, chooser.integer("scan", 500, 999)]);
  const office = officeFor(world.host, `/decisions/${id}`, person.email);
  await office.startUpload(await scan.save(), "replace");
  await world.finishScans();
  const { status } = await office.sendReplacement("Đã lưu nhầm tệp (mẫu)");
  world.tell(`As ${describePerson(world, person)}, send another scan of ${id} → ${status}`);
  await settle();
}
