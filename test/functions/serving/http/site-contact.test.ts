import { expect, it } from "vitest";
import * as providers from "#functions/adapters/providers.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { page } from "#functions/serving/page.ts";
import { anHttpEvent, lambdaContext } from "#test/functions/platform/an-http-event.ts";
import { usePageTable } from "#test/functions/platform/page-table.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";

const meter = inProcessReadMeter();
usePageTable(meter.through);

const token = "a".repeat(43);
const refuse = () => Promise.reject(new NotFound("Nothing is here"));

it.each([
  ["session", page({ name: "own", for: "everyone", run: refuse })],
  ["link", page({ name: "own", for: "link", run: refuse })],
])("a page with a %s names the chosen province on its error page, after one request for it", async (_, handler) => {
  const alliance = { name: "Liên minh HTX tỉnh Mẫu", province: "Mẫu", helpLine: "0262 123 4567" };
  await providers.ownAlliance.get().save(alliance);
  const event = {
    ...anHttpEvent("GET", "/"),
    cookies: [`session=${token}.lan`],
    pathParameters: { link: token },
  };
  const { requests } = await meter.measure(async () => {
    const { statusCode, body } = await handler(event, lambdaContext);
    expect(statusCode).toBe(404);
    expect(body).toMatch(/Liên minh HTX tỉnh Mẫu.*0262 123 4567/u);
  });
  // The second asks whether a restore may have lost the record.
  expect(requests).toBe(2);
});
