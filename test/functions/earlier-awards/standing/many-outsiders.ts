import { withRequestCache } from "#functions/platform/request-cache.ts";
import { spyOnNormalising } from "#test/support/count-normalisations.ts";
import type { DatabaseInterceptor } from "#test/support/embedded-stores.ts";
import { countItems } from "#test/support/read-meter.ts";
import { createProvinceWorld } from "./province-world.ts";

/** Files a decision on so many outsiders and confirms them all. Counts the items read and the texts normalised. */
export async function confirmOutsiders(count: number): Promise<{ items: number; normalisations: number }> {
  let itemCount = 0;
  const meter: DatabaseInterceptor = (database) => async (operation, input) => {
    const answer = await database(operation, input);
    itemCount += countItems(Buffer.from(JSON.stringify(answer.body)));
    return answer;
  };
  const { deps, fileList, findEntryId, answer } = await createProvinceWorld(meter);

  try {
    const lines = Array.from(
      { length: count },
      (_, index) => `Lê Ánh; Cá nhân ngoài danh bạ; Trưởng thôn ${index + 1}`,
    );
    const id = await findEntryId(await fileList(lines, "614"), 0);
    const press = () => withRequestCache(() => answer("desk", id, "confirm", { together: "yes" }));

    const before = itemCount;
    using normalise = spyOnNormalising();
    let reply = await press();
    while (reply.headers?.["location"]?.includes("said=more")) reply = await press();
    const cost = { items: itemCount - before, normalisations: normalise.mock.calls.length };

    const awards = await deps.registry.listPastAwards("lm-kon-tum");
    if (awards.length !== count) throw new Error(`${awards.length} of ${count} outsiders were confirmed`);
    return cost;
  } finally {
    await deps.close();
  }
}
