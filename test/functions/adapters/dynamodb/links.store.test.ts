import { afterAll, beforeAll, expect, it } from "vitest";
import { sha256Hex } from "#functions/adapters/dynamodb/keys.ts";
import { storeLink } from "#functions/adapters/dynamodb/messaging/dynamo-links.ts";
import { dynamoWorkTable } from "#functions/adapters/dynamodb/work-table.ts";
import { kmsRecordSigner } from "#functions/adapters/kms/kms-record-signing.ts";
import { localConfig } from "#infra/local/host/local-config.ts";
import { anId } from "#test/support/a-session.ts";
import { inProcessReadMeter } from "#test/support/read-meter.ts";
import { storedFixture, type StoredFixture } from "#test/support/stored-fixture.ts";

const meter = inProcessReadMeter();
let deps: StoredFixture;
beforeAll(async () => {
  deps = await storedFixture(undefined, meter.through);
});
afterAll(() => deps.close());

const table = () => dynamoWorkTable(localConfig.tables.work);
const issue = (subjectId: string, personId: string) =>
  storeLink(
    table(),
    { ...deps, sign: kmsRecordSigner(localConfig.keys.access) },
    {
      purpose: "ballot",
      subjectId,
      occasion: 1,
      personId,
      role: "council-member",
      organisationId: "lien-minh-htx-viet-nam",
      email: `${personId}@hoi-dong.example`,
      expires: "2022-11-10T03:00:00.000Z",
    },
  );
const voidReasonOf = async (token: string) => (await deps.links.find(token))?.void;

it("revokes one person's links without reading everyone else's", async () => {
  const session = anId("s", 1);
  const [own, ofLongerId] = await Promise.all([issue(session, "an"), issue(session, "an-2")]);
  await Promise.all(["binh", "chi", "dung", "giang"].map((person) => issue(session, person)));
  const { items } = await meter.measure(() =>
    deps.links.revoke(session, "resent", { purpose: "ballot", personId: "an" }),
  );
  // The two rows that start with "an", and the one link.
  expect(items).toBe(3);
  expect([await voidReasonOf(own), await voidReasonOf(ofLongerId)]).toEqual(["resent", undefined]);
});

it("revokes a link that is listed as in data format 1", async () => {
  const token = await issue(anId("s", 2), "an");
  const session = anId("s", 3);
  const row = { hash: sha256Hex(token), personId: "an", purpose: "ballot" };
  await table().write([{ put: { PK: `LINKS#${session}`, SK: "ballot#an", ...row } }]);
  await deps.links.revoke(session, "resent", { purpose: "ballot", personId: "an" });
  expect(await voidReasonOf(token)).toBe("resent");
});
