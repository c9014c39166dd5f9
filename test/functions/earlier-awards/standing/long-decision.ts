import { answerEntry } from "#functions/earlier-awards/answer-entry.handler.ts";
import { showEntry } from "#functions/earlier-awards/show-entry.handler.ts";
import { RegistryFile } from "#schemas/registry/registry-file.ts";
import { mapAnsweredLines } from "#schemas/submissions/submission-answer.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { parsePage } from "#test/support/page-reader.ts";
import { countItems } from "#test/support/read-meter.ts";
import { ask, createProvinceWorld } from "./province-world.ts";

/**
 * Files decision 614 with two names for each unit, and sends its correction to 641. Each transaction of the
 * confirmation takes `secondsPerWrite`, so that a short list can need many presses.
 */
export async function createLongDecision(nameCount: number, secondsPerWrite = 0) {
  let itemCount = 0;
  const writes: { onEach?: () => void } = {};
  const meter: DatabaseInterceptor = (database) => async (operation, input) => {
    const answer = await database(operation, input);
    itemCount += countItems(Buffer.from(JSON.stringify(answer.body)));
    if (operation === "TransactWriteItems") writes.onEach?.();
    return answer;
  };
  const world = await createProvinceWorld(meter);
  const { deps } = world;

  const organisations = Array.from({ length: nameCount / 2 - 1 }, (_, index) => ({
    id: `htx-mau-${index}`,
    kind: "cooperative",
    name: `HTX Xuân Lộc ${index}`,
    province: "Kon Tum",
    from: "2020-01-01",
  }));
  await deps.importRegistryFile(RegistryFile.parse({ organisations }));
  const units = ["HTX Pô Kô", ...organisations.map(({ name }) => name)];
  const paperId = await world.fileList(
    units.flatMap((unit) => [`Lê Ánh; ${unit}; Kế toán`, `Lê Bảy; ${unit}; Thủ kho`]),
    "614",
  );
  const { entries } = (await deps.submissions.find(paperId))!;
  const ownLine = entries.findIndex(({ nominee }) => nominee?.organisationId === "htx-po-ko");

  deps.setNow(addSeconds(deps.clock.now(), 60));
  const id = await world.sendCorrection(paperId, ownLine, { number: "641" });
  writes.onEach = () => {
    deps.setNow(addSeconds(deps.clock.now(), secondsPerWrite));
  };

  const show = (query = "") => showEntry(deps, ask("desk", query, { id }));

  /** Opens the correction's page and confirms. Returns the query of the page that follows, if it offers more. */
  async function press(query = ""): Promise<string | undefined> {
    const { body } = await show(query);
    const reached = /name="reached" value="(\d+)"/u.exec(String(body))?.[1];
    const fields = { action: "confirm", ...(reached && { reached }) };
    const { headers } = await answerEntry(deps, ask("desk", "", { id }, fields));
    return headers!["location"]!.split("?")[1];
  }

  return {
    world,
    paperId,
    open: async (query: string) => parsePage(await show(query)),
    press,
    /** Presses until nothing is left, and counts the items that all pages and presses read. */
    confirmAll: async (firstQuery = "") => {
      const before = itemCount;
      let presses = 0;
      for (let query: string | undefined = firstQuery; query !== undefined; presses += 1) query = await press(query);
      await show();
      return { items: itemCount - before, presses };
    },
    countCorrected: async () => {
      const lines = [...mapAnsweredLines(await deps.submissions.listAnswers(paperId)).values()];
      return lines.filter(({ answer }) => answer.number.startsWith("641/")).length;
    },
  };
}
